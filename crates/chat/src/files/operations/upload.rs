use papo_protocol::Refusal;
use papo_protocol::operation::StartUpload;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, files};

impl Rule for StartUpload {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        files::start_upload(chat, context, self)
    }
}

impl NoConsequences for StartUpload {}
