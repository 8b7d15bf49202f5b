use papo_protocol::Refusal;
use papo_protocol::operation::NoteFileText;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for NoteFileText {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        chat.set_file_text(self.file, context.index)
    }
}

impl NoConsequences for NoteFileText {}
