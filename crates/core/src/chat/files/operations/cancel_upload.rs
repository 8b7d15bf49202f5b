use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, FileId, Refusal};
use crate::log::NameRef;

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

impl Consequences for CancelUpload {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: false, for_tokens: true, fast_path: false }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        // Only its uploader could read the file, and it expires by itself.
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        true
    }
}
