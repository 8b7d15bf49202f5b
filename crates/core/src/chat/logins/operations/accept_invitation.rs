use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Ruling, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Lets a guest into the channels of a link for guests, which the request has as its `invitation`. The guest's end date stays.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct AcceptInvitation {
    /// The id of the link. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub id: u64,
    /// The entry that has mailed the invitation, if one has. Set by the servidor; a client's value is ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub mail: Option<Index>,
}

impl OperationHandler for AcceptInvitation {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .also(Ruling::Set, Matter::GuestLinkUse.of_key(&self.id))
            .requires(Matter::Activation.of_user(author))
            .allowed_by(Matter::InvitationLink.of_key(&self.id))
            .confidential()
    }
}

impl Rule for AcceptInvitation {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        context.require(chat.is_guest(user))?;
        let Some(link) = chat.logins.invitation_links.get(&self.id) else {
            return if context.is_restored { Ok(()) } else { Err(Refusal::InvitationUsed) };
        };
        let lacking = chat.channels_of_link(link).filter(|channel| !chat.is_member(user, *channel));
        let (banned, open): (Vec<_>, Vec<_>) = lacking.partition(|channel| chat.is_banned(user, *channel));
        // Each accepted entry counts as a use, because a backup lacks the deleted channels that it has opened.
        if open.is_empty() && !banned.is_empty() && !context.is_restored {
            return Err(Refusal::Banned);
        }
        if !context.is_restored && !link.is_open(chat.wall_time()) {
            return Err(Refusal::InvitationUsed);
        }
        if let Some(mail) = self.mail.filter(|_| !context.is_restored) {
            if !chat.may_accept_mail(mail, user) {
                return Err(Refusal::InvitationUsed);
            }
            chat.accept_mail(mail, user, false);
        }
        chat.logins
            .invitation_links
            .entry(self.id)
            .and_modify(|link| link.used = link.used.saturating_add(1));
        if self.mail.is_none() {
            chat.note_link_holder(self.id, user);
        }
        for channel in open {
            chat.join(user, channel);
            chat.admit(user, channel, context.index);
        }
        Ok(())
    }
}

impl Consequences for AcceptInvitation {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let link = scene.chat.logins.invitation_links.get(&self.id)?;
        link.uses.map(|_| format!("{} used up a place of the invitation link {}", scene.author(), self.id))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
