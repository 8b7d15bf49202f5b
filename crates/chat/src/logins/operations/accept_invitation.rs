use papo_protocol::Refusal;
use papo_protocol::operation::AcceptInvitation;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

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
