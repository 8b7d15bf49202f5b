use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Ends all access of an account, until it is reactivated. The author is an administrator or an operator. Unlike `remove`, it also
/// works on administrators, except the last one.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Deactivate {
    /// The account.
    pub user: NameRef,
}

impl OperationHandler for Deactivate {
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
        vec![Field::ExistingName(NameKind::User, "user", &mut self.user)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().with_deactivation(&self.user)
    }
}
