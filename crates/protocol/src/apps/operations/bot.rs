use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{Effects, Origin};
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Creates an account for a program, which its author owns. It has no password: give it a token.
///
/// Only administrators can create bots. While the chat has none, everybody with a password can.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct CreateBot {
    /// The name of the account.
    pub name: NameRef,
}

impl OperationHandler for CreateBot {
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::NewName(NameKind::User, "name", &mut self.name)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().introduces(Origin::Bot, &self.name).confidential()
    }
}
