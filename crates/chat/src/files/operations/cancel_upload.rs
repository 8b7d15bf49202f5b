use papo_protocol::Refusal;
use papo_protocol::operation::CancelUpload;

use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, files};

impl Rule for CancelUpload {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        files::cancel_upload(chat, context.author, self.file)
    }
}

impl Consequences for CancelUpload {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        // Only its uploader could read the file, and it expires by itself.
        None
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
