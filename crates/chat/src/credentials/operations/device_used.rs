use papo_protocol::Refusal;
use papo_protocol::operation::NoteDeviceUse;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for NoteDeviceUse {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        credentials::note_device_use(chat, &self.text, context.index);
        Ok(())
    }
}

impl NoConsequences for NoteDeviceUse {}
