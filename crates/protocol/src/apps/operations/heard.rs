use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::EventRetry;
use crate::consequences::Effects;
use crate::log::{Index, NameRef};
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Advances the position of the author, a bot. A gateway sends this after it has delivered events in Socket Mode.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Heard {
    /// The index of the last event that the bot has received.
    pub upto: Index,
    /// The unacknowledged envelopes up to there that are new, or have been repeated or acknowledged since the last request.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub retries: Vec<EventRetry>,
}

impl Heard {
    /// The request.
    pub const fn new(upto: Index) -> Self {
        Self { upto, retries: Vec::new() }
    }
}

impl OperationHandler for Heard {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
