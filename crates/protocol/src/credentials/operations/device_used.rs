use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// A servidor notes that a listed device was used. This erases the note before it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct NoteDeviceUse {
    /// Whose device it was, and when, as JSON. The entry has nothing else, so once this is erased, its time says nothing about anybody.
    pub text: Text,
}

impl OperationHandler for NoteDeviceUse {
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
