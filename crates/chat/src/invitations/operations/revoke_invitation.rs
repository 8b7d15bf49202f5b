use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::operation::RevokeInvitation;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, invitations};

impl Rule for RevokeInvitation {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let is_extended = chat.cluster.rules().revokes_any_invitation();
        if !is_extended && !context.is_authenticated && !context.is_restored {
            return Err(Refusal::NotAuthenticated);
        }
        context.require(chat.accounts.administers(context.author))?;
        if chat.cluster.rules().tracks_invitations()
            && !context.is_restored
            && invitations::revoke_mailed_invitations(chat, self.id)
        {
            return Ok(());
        }
        if let Some(note) = chat.invitations.notes.by_id.get_mut(&self.id).filter(|_| !context.is_restored) {
            note.has_ended = true;
            return Ok(());
        }
        // A backup has no invitations for one name.
        let may_be_missing = is_extended && context.is_restored;
        if !may_be_missing && !chat.invitations.links.contains_key(&self.id) {
            return Err(Refusal::NoSuchInvitation);
        }
        invitations::revoke_invitation_links(chat, |id, _| id == self.id);
        Ok(())
    }
}

impl Consequences for RevokeInvitation {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        Some(format!("the invitation link {} was revoked", self.id))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.act(AuditAction::RevokeInvitation))
    }
}
