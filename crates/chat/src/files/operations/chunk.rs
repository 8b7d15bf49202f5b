use papo_protocol::Refusal;
use papo_protocol::operation::UploadChunk;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, files};

impl Rule for UploadChunk {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        files::add_chunk(chat, context, self)
    }
}

impl NoConsequences for UploadChunk {}
