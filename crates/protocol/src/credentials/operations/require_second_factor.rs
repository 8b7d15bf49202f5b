use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Lets people with a password do nothing until they have a second factor. The author is an administrator or an operator.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RequireSecondFactor {
    /// Whether it is optional again.
    #[serde(default)]
    pub remove: bool,
}

impl OperationHandler for RequireSecondFactor {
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
        Effects::new().switches(ConflictKey::SecondFactorRule.of_chat(), !self.remove)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { remove: Some(self.remove), ..AuditDetails::default() }
    }
}
