use papo_protocol::Refusal;
use papo_protocol::operation::NoteDevices;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for NoteDevices {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        for session in &self.sessions {
            chat.note_device(session, self.device);
        }
        Ok(())
    }
}

impl NoConsequences for NoteDevices {}
