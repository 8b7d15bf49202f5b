use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::{ChatState, FileId, Refusal};
use crate::log::{NameRef, Text};

/// Holds the text by which a message's file is searched, until the file ends. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct NoteFileText {
    /// The file.
    pub file: FileId,
    /// What its first bytes say. It is empty if they are no text.
    pub text: Text,
}

impl NoteFileText {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "file_text";
    /// How many bytes of a file are searched. A search splits the text again for every hit.
    pub const FILE_BYTES: usize = 64 * 1024;
    pub(in crate::chat) const SINCE_VERSION: u32 = 5;

    /// The note for a file that begins with this text.
    pub fn new(file: FileId, text: &str) -> Self {
        Self { file, text: text.into() }
    }
}

impl OperationHandler for NoteFileText {
    fn since_version(&self) -> u32 {
        Self::SINCE_VERSION
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::Text("text", &mut self.text)]
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        chat.set_file_text(self.file, context.index)
    }
}

impl Consequences for NoteFileText {
    fn policy() -> Policy {
        Policy { senders: Senders::Servidores, in_backups: false, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
