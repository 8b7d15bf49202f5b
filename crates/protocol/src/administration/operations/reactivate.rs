use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Lets a deactivated account back in, with its memberships and its single sign-on. Its password, sessions, tokens and role stay
/// ended. The author is an administrator or an operator.
///
/// A guest's end date that has passed is removed. To keep their access limited, first set a later one with `guest`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Reactivate {
    /// The account.
    pub user: NameRef,
}

impl OperationHandler for Reactivate {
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
        Effects::new()
            .grants(ConflictKey::Activation.of_user(&self.user))
            .requires(ConflictKey::Activation.of_user(&self.user))
            .allowed_by(ConflictKey::Role.of_user(author))
    }
}
