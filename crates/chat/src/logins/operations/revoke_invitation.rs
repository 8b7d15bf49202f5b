use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::RevokeInvitation;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Scene};
use crate::operation::{ApplyContext, Rule};

impl Rule for RevokeInvitation {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let is_extended = chat.rules().revokes_any_invitation();
        if !is_extended && !context.is_authenticated && !context.is_restored {
            return Err(Refusal::NotAuthenticated);
        }
        context.require(chat.administers(context.author))?;
        if chat.rules().tracks_invitations()
            && !context.is_restored
            && chat.revoke_mailed_invitations(self.id)
        {
            return Ok(());
        }
        if let Some(note) =
            chat.logins.invitation_notes.by_id.get_mut(&self.id).filter(|_| !context.is_restored)
        {
            note.has_ended = true;
            return Ok(());
        }
        // A backup has no invitations for one name.
        let may_be_missing = is_extended && context.is_restored;
        if !may_be_missing && !chat.logins.invitation_links.contains_key(&self.id) {
            return Err(Refusal::NoSuchInvitation);
        }
        chat.revoke_invitation_links(|id, _| id == self.id);
        Ok(())
    }
}

impl Consequences for RevokeInvitation {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        Some(format!("the invitation link {} was revoked", self.id))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::RevokeInvitation))
    }
}
