use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};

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
