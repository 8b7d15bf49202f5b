use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester, SetEmail};

/// Repeats the address that the author's account has got from its invitation, because backups have no mailed invitations. A servidor
/// writes this in its author's name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct KeepInvitedEmail {
    /// The address.
    pub email: Option<Text>,
}

impl OperationHandler for KeepInvitedEmail {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.email.iter_mut().map(|email| Field::Text("email", email)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        SetEmail { user: None, email: self.email.clone() }.effects(author)
    }
}
