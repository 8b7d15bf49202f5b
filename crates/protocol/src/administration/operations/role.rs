use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Appoints or dismisses an administrator. The author is one, or an operator. A dismissal also revokes that person's invitation links.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetRole {
    /// The user, who may be the author.
    pub user: NameRef,
    /// Whether they are an administrator from now on.
    pub admin: bool,
}

impl OperationHandler for SetRole {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        if self.admin {
            Effects::new().with_appointment(&self.user).allowed_by(ConflictKey::Role.of_user(author))
        } else {
            Effects::new().revokes(ConflictKey::Role.of_user(&self.user))
        }
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { admin: Some(self.admin), ..AuditDetails::default() }
    }
}
