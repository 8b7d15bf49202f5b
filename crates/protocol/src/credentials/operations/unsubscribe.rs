use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Ends one of the author's subscriptions to Web Push, and erases it. It may have ended already.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Unsubscribe {
    /// Identifies the endpoint. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub id: u64,
    /// The endpoint, in a request. The log does not get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub endpoint: Option<Text>,
}

impl Unsubscribe {
    /// The operation as the log holds it.
    pub const fn by_id(id: u64) -> Self {
        Self { id, endpoint: None }
    }
}

impl OperationHandler for Unsubscribe {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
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
        self.endpoint.as_mut().map(|endpoint| Field::Text("endpoint", endpoint)).into_iter().collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().revokes(ConflictKey::Subscription.of_user(author).keyed(&self.id))
    }
}
