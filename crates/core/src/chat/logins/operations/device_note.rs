use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::logins::devices::DEVICES_VERSION;
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, DeviceLabel, Refusal, SessionClaims};
use crate::log::NameRef;

/// In cluster version 5, a servidor notes that sessions were given out or used. Those that have ended since are skipped.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[non_exhaustive]
pub struct NoteDevices {
    #[schemars(skip)]
    sessions: Vec<SessionClaims>,
    device: DeviceLabel,
}

impl NoteDevices {
    /// Those of the sessions that have no label yet get `device`.
    pub const fn new(sessions: Vec<SessionClaims>, device: DeviceLabel) -> Self {
        Self { sessions, device }
    }
}

impl OperationHandler for NoteDevices {
    fn since_version(&self) -> u32 {
        DEVICES_VERSION
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        for session in &self.sessions {
            chat.note_device(session, self.device);
        }
        Ok(())
    }
}

impl Consequences for NoteDevices {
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
