use papo_protocol::Refusal;
use papo_protocol::operation::StartUpload;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for StartUpload {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.start_upload(context, self)
    }
}

impl NoConsequences for StartUpload {}
