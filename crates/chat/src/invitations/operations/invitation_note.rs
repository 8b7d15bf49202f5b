use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::NoteInvitation;
use papo_protocol::{INVITATION_LIFETIME, Refusal};

use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::invitations::named::InvitationNote;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, invitations, timekeeping};

impl Rule for NoteInvitation {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let user = self.user.as_ref().map(|user| user.id(context.index));
        let until = timekeeping::wall_time(chat).plus(INVITATION_LIFETIME);
        let outgoing = match user {
            Some(user) => invitations::attach_note(chat, user, self.letter, context.index, until)?,
            None => None,
        };
        if let Some(replaced) = self.replaces.filter(|id| invitations::mail_of_note(chat, *id).is_none()) {
            invitations::erase_invitation_note(chat, replaced);
        }
        let note = InvitationNote {
            name: ErasableText::new(context.index, &self.name),
            key: ErasableText::new(context.index, &self.key),
            user,
            author: context.author,
            until,
            is_admin: self.admin,
            has_ended: false,
            outgoing,
        };
        chat.invitations.issuers.insert(context.author);
        chat.invitations.notes.insert(context.index, note);
        Ok(())
    }
}

impl Consequences for NoteInvitation {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        self.replaces.map(|id| format!("the invitation {id} was replaced"))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(if self.admin { AuditAction::AdminInvitation } else { AuditAction::Invitation }))
    }
}
