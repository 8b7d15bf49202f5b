use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, EventRetry, Refusal};
use crate::log::{Index, NameRef};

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

impl Rule for Heard {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = chat.require_bot(context.author)?;
        // An index beyond the log is from before a restore, and would skip the events to come.
        if context.is_imported || self.upto >= context.index {
            return Err(Refusal::Denied);
        }
        chat.advance_position(bot, self.upto);
        chat.note_retries(bot, &self.retries, context.time);
        Ok(())
    }
}

impl NoConsequences for Heard {}
