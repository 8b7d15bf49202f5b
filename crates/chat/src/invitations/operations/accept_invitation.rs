use papo_protocol::Refusal;
use papo_protocol::operation::AcceptInvitation;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels, invitations, timekeeping};

impl Rule for AcceptInvitation {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        context.require(chat.channels.is_guest(user))?;
        let Some(link) = chat.invitations.links.get(&self.id) else {
            return if context.is_restored { Ok(()) } else { Err(Refusal::InvitationUsed) };
        };
        let lacking = invitations::channels_of_link(chat, link)
            .filter(|channel| !chat.channels.is_member(user, *channel));
        let (banned, open): (Vec<_>, Vec<_>) =
            lacking.partition(|channel| channels::is_banned(chat, user, *channel));
        // Each accepted entry counts as a use, because a backup lacks the deleted channels that it has opened.
        if open.is_empty() && !banned.is_empty() && !context.is_restored {
            return Err(Refusal::Banned);
        }
        if !context.is_restored && !link.is_open(timekeeping::wall_time(chat)) {
            return Err(Refusal::InvitationUsed);
        }
        if let Some(mail) = self.mail.filter(|_| !context.is_restored) {
            if !invitations::may_accept_mail(chat, mail, user) {
                return Err(Refusal::InvitationUsed);
            }
            invitations::accept_mail(chat, mail, user, false);
        }
        chat.invitations.links.entry(self.id).and_modify(|link| link.used = link.used.saturating_add(1));
        if self.mail.is_none() {
            chat.invitations.note_link_holder(self.id, user);
        }
        for channel in open {
            channels::join(chat, user, channel);
            channels::admit(chat, user, channel, context.index);
        }
        Ok(())
    }
}

impl Consequences for AcceptInvitation {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let link = context.chat.invitations.links.get(&self.id)?;
        link.uses.map(|_| format!("{} used up a place of the invitation link {}", context.author(), self.id))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
