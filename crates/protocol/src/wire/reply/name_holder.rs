//! What kind of thing has a name that a request wanted.

use crate::log::{Name, NameKind};
use crate::operation::{Field, Operation};
use crate::wire::request::Body;

/// Defines the holders: each with its word on the wire, and what people call it.
macro_rules! holders {
    ($($Holder:ident, $word:literal, $portuguese:literal, $english:literal;)*) => {
        /// What has a name. It is no part of a [`Refusal`](crate::Refusal), because it depends on who asks, and is never logged.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum NameHolder {
            $(#[doc = concat!("The name belongs to ", $english, ".")] $Holder,)*
        }

        impl NameHolder {
            /// All of them.
            pub const ALL: &[Self] = &[$(Self::$Holder),*];

            /// The word for it on the wire (`data.taken_by`).
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$Holder => $word,)* }
            }

            /// What people call it, in Portuguese.
            pub const fn portuguese(self) -> &'static str {
                match self { $(Self::$Holder => $portuguese,)* }
            }

            /// What people call it, in English.
            pub const fn english(self) -> &'static str {
                match self { $(Self::$Holder => $english,)* }
            }
        }
    };
}

holders! {
    Person, "person", "uma pessoa", "a person";
    DeactivatedPerson, "deactivated_person", "uma pessoa cuja conta está desativada", "a person whose account is deactivated";
    InvitedPerson, "invited_person", "uma pessoa convidada que ainda não entrou", "an invited person who has not joined yet";
    Bot, "bot", "um bot", "a bot";
    Webhook, "webhook", "um webhook", "a webhook";
    RevokedWebhook, "revoked_webhook", "um webhook revogado, cujas mensagens o mantêm", "a revoked webhook, whose messages keep it";
    Handle, "handle", "um canal, que o usa para menções", "a channel, as its handle for mentions";
    Channel, "channel", "um canal", "a channel";
    ArchivedChannel, "archived_channel", "um canal arquivado", "an archived channel";
    RenamedChannel, "renamed_channel", "um canal renomeado, que mantém os nomes antigos", "a renamed channel, which keeps its former names";
    Group, "group", "uma conversa em grupo", "a group conversation";
}

impl NameHolder {
    /// Returns the holder with that word, or `None` if this release does not know it.
    pub fn parse(word: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|holder| holder.as_str() == word)
    }
}

impl Body {
    /// The name that the request gives to something new, or for which it invites somebody.
    pub fn wanted_name(&self) -> Option<(NameKind, Name)> {
        let mut operation = match self {
            Self::Invitation { user, .. } => return Some((NameKind::User, user.clone()?)),
            Self::Write(Operation::MailInvitation(mail)) => {
                return Some((NameKind::User, mail.user.as_ref()?.name()?.clone()));
            }
            Self::Write(operation) => operation.clone(),
            _ => return None,
        };
        operation.fields_mut().into_iter().find_map(|field| match field {
            Field::NewName(kind, _, name) => Some((kind, name.name()?.clone())),
            _ => None,
        })
    }
}
