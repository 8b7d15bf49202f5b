use papo_protocol::Refusal;
use papo_protocol::operation::NoteCallAnswer;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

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
