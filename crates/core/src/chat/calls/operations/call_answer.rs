use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Records that somebody has answered a call that rang, so that the next coordinator does not mark it as missed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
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
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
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

impl Rule for NoteCallAnswer {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        if let Some(call) = chat.calls.running.get_mut(&self.target) {
            call.unanswered.remove(&self.answerer);
        }
        Ok(())
    }
}

impl NoConsequences for NoteCallAnswer {}
