use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{Index, NameRef};
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Adds a writer to an answer that the author, a bot, is streaming. A gateway sends this before it takes a piece of another gateway's stream.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct JoinStream {
    /// The index of the message.
    pub target: Index,
    /// A random number that stands for the gateway in `sync_stream`.
    pub writer: u64,
}

impl OperationHandler for JoinStream {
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
