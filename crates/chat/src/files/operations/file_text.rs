use papo_protocol::Refusal;
use papo_protocol::operation::NoteFileText;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, files};

impl Rule for NoteFileText {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        files::set_file_text(chat, self.file, context.index)
    }
}

impl NoConsequences for NoteFileText {}
