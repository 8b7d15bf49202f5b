use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, EventRetry, Refusal};
use crate::log::{Index, NameRef};

/// Advances the position of the author, a bot. A gateway sends this after it has delivered events in Socket Mode.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    fn since_version(&self) -> u32 {
        if self.retries.is_empty() { 4 } else { 5 }
    }

    fn use_state(&mut self, chat: &ChatState) {
        // The position must advance during an upgrade too.
        if chat.cluster_version() < self.since_version() {
            self.retries.clear();
        }
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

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

impl Consequences for Heard {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: false, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        true
    }
}
