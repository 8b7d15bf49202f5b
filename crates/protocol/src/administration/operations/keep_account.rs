use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{AuditDetails, ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Leaves a person one of their two accounts. Messages stay where they are. The author has the right to invite both names.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct KeepAccount {
    /// The account that stays. It gets the single sign-on of the other one.
    pub user: NameRef,
    /// The account that is deactivated.
    pub other: NameRef,
}

impl KeepAccount {
    /// The request.
    pub const fn new(user: NameRef, other: NameRef) -> Self {
        Self { user, other }
    }
}

impl OperationHandler for KeepAccount {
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

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .with_deactivation(&self.other)
            .revokes(ConflictKey::Identity.of_user(&self.other))
            .grants(ConflictKey::Identity.of_user(&self.user))
            .allowed_by(ConflictKey::Role.of_user(author))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { other: Some(self.other.id(0)), ..AuditDetails::default() }
    }
}
