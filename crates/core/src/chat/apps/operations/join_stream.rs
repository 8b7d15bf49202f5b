use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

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

impl Rule for JoinStream {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = chat.require_bot(context.author)?;
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        chat.apps.stream_writers.add((bot, self.target), self.writer, context.time)
    }
}

impl NoConsequences for JoinStream {}
