use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Says whether two accounts belong to one person. If so, deactivating one deactivates both. The author is an administrator or an
/// operator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetTwin {
    /// One account.
    pub user: NameRef,
    /// The other one.
    pub other: NameRef,
    /// Whether they are one person's.
    pub same: bool,
}

impl SetTwin {
    /// The request.
    pub const fn new(user: NameRef, other: NameRef, same: bool) -> Self {
        Self { user, other, same }
    }
}

impl OperationHandler for SetTwin {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![
            Field::ExistingName(NameKind::User, "user", &mut self.user),
            Field::ExistingName(NameKind::User, "other", &mut self.other),
        ]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        let pair = |one, other| ConflictKey::Twin.of_user(one).in_conversation(None, Some(other));
        Effects::new()
            .switches(pair(&self.user, &self.other), self.same)
            .switches(pair(&self.other, &self.user), self.same)
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { other: Some(self.other.id(0)), ..AuditDetails::default() }
    }
}
