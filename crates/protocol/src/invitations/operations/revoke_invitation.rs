use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Ends an invitation link, an invitation for one name, or all that were mailed to one person. The author is an administrator or an
/// operator. People who have used it stay.
///
/// It also takes the `index` of a `mail_invitation` as its `id`.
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
        Effects::new().ends(ConflictKey::InvitationLink.of_key(&self.id))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { revoked: Some(self.id), ..AuditDetails::default() }
    }
}
