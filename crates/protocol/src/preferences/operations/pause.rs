use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Pauses or resumes all notifications of the author. What arrives meanwhile is not notified later.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct PauseNotifications {
    /// For how long: until they are resumed if absent. 0 resumes them.
    pub seconds: Option<u32>,
}

impl OperationHandler for PauseNotifications {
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
        Effects::new().sets(ConflictKey::Pause.of_user(author))
    }
}
