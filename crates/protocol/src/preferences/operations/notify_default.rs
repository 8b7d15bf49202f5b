use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::NotifyLevel;
use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Chooses the level of all channels for which the author has chosen none. Groups and private conversations keep theirs.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetDefaultLevel {
    /// The level. It is `mentions` at first.
    pub level: NotifyLevel,
}

impl SetDefaultLevel {
    /// The request for this level.
    pub const fn new(level: NotifyLevel) -> Self {
        Self { level }
    }
}

impl OperationHandler for SetDefaultLevel {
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

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::DefaultLevel.of_user(author))
    }
}
