use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, FileId, Refusal};

/// Erases a file that the author has not sent.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct CancelUpload {
    /// The file.
    pub file: FileId,
}

impl OperationHandler for CancelUpload {
    fn since_version(&self) -> u32 {
        2
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.cancel_upload(context.author, self.file)
    }
}
