use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester, SetEmail};

/// Gives the author the address to which a code was mailed. The request has that code as its `invitation`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ConfirmEmail {
    /// The address. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub email: Option<Text>,
}

impl ConfirmEmail {
    /// The operation with the same consequences.
    pub fn as_change(&self) -> SetEmail {
        SetEmail { user: None, email: self.email.clone() }
    }
}

impl OperationHandler for ConfirmEmail {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.email.iter_mut().map(|email| Field::Text("email", email)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        self.as_change().effects(author)
    }
}
