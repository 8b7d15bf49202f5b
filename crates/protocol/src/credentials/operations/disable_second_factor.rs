use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Turns off the author's second factor, and erases its secret. The request also has a `code`.
///
/// For a day after the last recovery code was used, the `password` is enough.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DisableSecondFactor {
    /// The account, if somebody resets it who has the right to invite that name.
    pub user: Option<NameRef>,
}

impl OperationHandler for DisableSecondFactor {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let user = self.user.as_ref().unwrap_or(author);
        Effects::new().revokes(ConflictKey::SecondFactor.of_user(user))
    }
}
