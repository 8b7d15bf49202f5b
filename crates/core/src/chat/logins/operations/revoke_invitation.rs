use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, AuditDetails, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Ends an invitation link. The author is an administrator. People who have used it stay.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RevokeInvitation {
    /// The id of the link.
    pub id: u64,
}

impl OperationHandler for RevokeInvitation {
    fn since_version(&self) -> u32 {
        2
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.require_admin(context)?;
        if !chat.logins.invitation_links.contains_key(&self.id) {
            return Err(Refusal::NoSuchInvitation);
        }
        chat.revoke_invitation_links(|id, _| id == self.id);
        Ok(())
    }
}

impl Consequences for RevokeInvitation {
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
