use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Ends a token or a hook. The author manages it, or is an administrator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RevokeToken {
    /// Its id.
    pub id: u64,
}

impl OperationHandler for RevokeToken {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(ConflictKey::Token.of_key(&self.id))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { revoked: Some(self.id), ..AuditDetails::default() }
    }
}
