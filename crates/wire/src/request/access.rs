use papo_core::chat::operation::Field;
use papo_core::chat::{ChatState, Operation, RestoreStep};
use papo_core::log::{Name, NameRef};
use strum::{EnumString, IntoStaticStr, VariantNames};

use super::{Body, Request};

/// How far a servidor trusts the sender of a request, and who may register. Clients do not set it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Access {
    /// Who sends the request.
    pub sender: Sender,
    /// Who may register a new name.
    pub registration: Registration,
}

/// Who sends a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sender {
    /// A client that can only log in until it has a session.
    Client,
    /// A client of an open system, where names need no password.
    OpenClient,
    /// An operator or a service, connected to a broker.
    #[default]
    Trusted,
    /// Someone with an operator's key, connected directly to the servidor.
    Operator,
}

/// Who may register a new name.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, EnumString, IntoStaticStr, VariantNames)]
#[strum(serialize_all = "snake_case")]
pub enum Registration {
    /// Anyone who can reach the chat.
    #[default]
    Open,
    /// People with an invitation from an administrator or an operator.
    Invite,
    /// People with an invitation from an operator.
    Closed,
}

impl Request {
    /// Whether it restores a deletion or an expulsion, with which a stranger could remove what is here. A restore may
    /// delete the accounts that it has made for deleted ones.
    fn restores_a_removal(&self) -> bool {
        let Body::Restore(RestoreStep::Record { operation, .. }) = &self.body else { return false };
        match operation {
            Operation::DeleteAccount(deletion) => {
                let user = deletion.user.as_ref().map_or(self.author.as_ref(), NameRef::name);
                !user.is_some_and(|user| user.display.starts_with(Name::DELETED_USER))
            }
            Operation::Ban(ban) => ban.channel.is_none(),
            operation => operation.handler().target_entry().is_some(),
        }
    }

    /// Whether this is an export or import that needs an operator's key, and the sender has none.
    pub fn lacks_key(&self, chat: &ChatState) -> bool {
        self.body.needs_trust()
            && match self.access.sender {
                Sender::Client => true,
                Sender::OpenClient => {
                    chat.has_had_private_data()
                        || self.body.imports_private_data()
                        || self.restores_a_removal()
                }
                Sender::Trusted | Sender::Operator => false,
            }
    }
}

impl Body {
    /// Whether it imports a password, a role or a private channel. That needs an operator's key even in an empty chat.
    pub fn imports_private_data(&self) -> bool {
        let (Self::Import { operation, .. } | Self::Restore(RestoreStep::Record { operation, .. })) = self
        else {
            return false;
        };
        let is_private =
            |field: &Field<'_>| matches!(field, Field::Hash(Some(_)) | Field::InvitationGrant(Some(_)));
        matches!(operation, Operation::CreateChannel(channel) if channel.private)
            || operation.clone().fields_mut().iter().any(is_private)
    }
}
