use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, FileId, Refusal};
use crate::log::NameRef;

/// Erases a file that the author has not sent.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct CancelUpload {
    /// The file.
    pub file: FileId,
}

impl OperationHandler for CancelUpload {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: false,
            is_logged: false,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}

impl Rule for CancelUpload {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.cancel_upload(context.author, self.file)
    }
}

impl Consequences for CancelUpload {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        // Only its uploader could read the file, and it expires by itself.
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
