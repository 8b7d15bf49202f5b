use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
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
    fn since_version(&self) -> u32 {
        2
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // Earlier versions know neither operators nor invitations for one name here.
        let is_extended = chat.cluster_version() >= 4;
        if !is_extended && !context.is_authenticated && !context.is_restored {
            return Err(Refusal::NotAuthenticated);
        }
        context.require(chat.administers(context.author))?;
        if chat.tracks_invitations() && !context.is_restored && chat.revoke_mailed_invitations(self.id) {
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
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(Matter::InvitationLink.of_key(&self.id))
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        Some(format!("the invitation link {} was revoked", self.id))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.act(AuditAction::RevokeInvitation))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { revoked: Some(self.id), ..AuditDetails::logged() }
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
