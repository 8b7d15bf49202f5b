use papo_protocol::Refusal;
use papo_protocol::operation::UploadChunk;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for UploadChunk {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.add_chunk(context, self)
    }
}

impl NoConsequences for UploadChunk {}
