use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Notes that the author, a bot, receives events. A gateway sends this when the bot first connects.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Listen {
    /// Whether the chat is to keep the bot's position from now on, as Socket Mode needs it.
    #[serde(default)]
    pub keep_position: bool,
}

impl Listen {
    /// The request.
    pub const fn new(keep_position: bool) -> Self {
        Self { keep_position }
    }
}

impl OperationHandler for Listen {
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
        Effects::new().requires(ConflictKey::Activation.of_user(author))
    }
}
