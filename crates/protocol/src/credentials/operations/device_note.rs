use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};
use crate::{DeviceLabel, SessionClaims};

/// In cluster version 5, a servidor notes that sessions were given out or used. Those that have ended since are skipped.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct NoteDevices {
    /// The sessions to list.
    #[schemars(skip)]
    pub sessions: Vec<SessionClaims>,
    /// What their device says that it is.
    pub device: DeviceLabel,
}

impl NoteDevices {
    /// Those of the sessions that have no label yet get `device`.
    pub const fn new(sessions: Vec<SessionClaims>, device: DeviceLabel) -> Self {
        Self { sessions, device }
    }
}

impl OperationHandler for NoteDevices {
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

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
