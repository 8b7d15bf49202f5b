use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::consequences::Effects;
use crate::log::{NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Holds the text by which a message's file is searched, until the file ends. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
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

    /// The note for a file that begins with this text.
    pub fn new(file: FileId, text: &str) -> Self {
        Self { file, text: text.into() }
    }
}

impl OperationHandler for NoteFileText {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::Text("text", &mut self.text)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
