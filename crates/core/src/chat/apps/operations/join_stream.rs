use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Adds a writer to an answer that the author, a bot, is streaming. A gateway sends this before it takes a piece of another gateway's stream.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct JoinStream {
    /// The index of the message.
    pub target: Index,
    /// A random number that stands for the gateway in `sync_stream`.
    pub writer: u64,
}

impl OperationHandler for JoinStream {
    fn since_version(&self) -> u32 {
        5
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = chat.require_bot(context.author)?;
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        chat.apps.stream_writers.add((bot, self.target), self.writer, context.time)
    }
}

impl Consequences for JoinStream {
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
