use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameRef};
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Withdraws a scheduled message of the author. Its text and its files are erased from every disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Unschedule {
    /// Its `index`.
    pub target: Index,
}

impl Unschedule {
    /// The request.
    pub const fn new(target: Index) -> Self {
        Self { target }
    }
}

impl OperationHandler for Unschedule {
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

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(ConflictKey::Existence.of_entry(self.target))
    }
}
