use papo_protocol::Refusal;
use papo_protocol::operation::NoteDevices;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, credentials};

impl Rule for NoteDevices {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        for session in &self.sessions {
            credentials::note_device(chat, session, self.device);
        }
        Ok(())
    }
}

impl NoConsequences for NoteDevices {}
