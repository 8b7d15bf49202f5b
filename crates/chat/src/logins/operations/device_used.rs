use papo_protocol::Refusal;
use papo_protocol::operation::{NoteDeviceUse, OperationHandler};

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for NoteDeviceUse {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        chat.note_device_use(&self.text, context.index);
        Ok(())
    }
}

impl NoConsequences for NoteDeviceUse {}
