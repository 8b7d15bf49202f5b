use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::SessionClaims;
use crate::consequences::Effects;
use crate::log::{NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// A servidor gives a session its row in the list of devices, or keeps that row for longer. A session that has ended since is skipped.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ListDevice {
    /// The session of the device.
    #[schemars(skip)]
    pub session: Option<SessionClaims>,
    /// The same number for all devices of the account that have this label. A full list makes room by it.
    pub sort: u8,
    /// What the device says that it is, as JSON.
    pub label: Option<Text>,
}

impl OperationHandler for ListDevice {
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
        self.label.iter_mut().map(|label| Field::Text("label", label)).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
