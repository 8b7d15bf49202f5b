use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Ends an invitation link, an invitation for one name, or all that were mailed to one person. The author is an administrator or an
/// operator. People who have used it stay.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RevokeInvitation {
    /// Its id.
    pub id: u64,
}

impl OperationHandler for RevokeInvitation {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(Matter::InvitationLink.of_key(&self.id))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { revoked: Some(self.id), ..AuditDetails::default() }
    }
}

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
