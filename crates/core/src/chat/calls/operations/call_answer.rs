use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::calls::SINCE_VERSION;
use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Records that somebody has answered a call that rang, so that the next coordinator does not mark it as missed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct NoteCallAnswer {
    /// The index of the call's message.
    pub target: Index,
    /// The id of the person.
    pub answerer: Index,
}

impl NoteCallAnswer {
    pub(in crate::chat::calls) const fn new(target: Index, answerer: Index) -> Self {
        Self { target, answerer }
    }
}

impl OperationHandler for NoteCallAnswer {
    fn since_version(&self) -> u32 {
        SINCE_VERSION
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        if let Some(call) = chat.calls.running.get_mut(&self.target) {
            call.unanswered.remove(&self.answerer);
        }
        Ok(())
    }
}

impl Consequences for NoteCallAnswer {
    fn policy() -> Policy {
        Policy { senders: Senders::Servidores, in_backups: false, for_tokens: true, fast_path: true }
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
        false
    }
}
