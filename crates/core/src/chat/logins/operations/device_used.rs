use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::logins::device_details::DETAILS_VERSION;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{NameRef, Text};

/// A servidor notes that a listed device was used. This erases the note before it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct NoteDeviceUse {
    /// Whose device it was, and when, as JSON. The entry has nothing else, so once this is erased, its time says nothing about anybody.
    pub(in crate::chat) text: Text,
}

impl OperationHandler for NoteDeviceUse {
    fn since_version(&self) -> u32 {
        DETAILS_VERSION
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::Text("text", &mut self.text)]
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        chat.note_device_use(&self.text, context.index);
        Ok(())
    }
}

impl Consequences for NoteDeviceUse {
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
