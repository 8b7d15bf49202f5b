use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::logins::device_details::DETAILS_VERSION;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal, SessionClaims};
use crate::log::{NameRef, Text};

/// A servidor gives a session its row in the list of devices, or keeps that row for longer. A session that has ended since is skipped.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[non_exhaustive]
pub struct ListDevice {
    #[schemars(skip)]
    pub(in crate::chat) session: Option<SessionClaims>,
    /// The same number for all devices of the account that have this label. A full list makes room by it.
    pub(in crate::chat) sort: u8,
    /// What the device says that it is, as JSON.
    pub(in crate::chat) label: Option<Text>,
}

impl OperationHandler for ListDevice {
    fn since_version(&self) -> u32 {
        DETAILS_VERSION
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.label.iter_mut().map(|label| Field::Text("label", label)).collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        chat.list_device(self, context.index);
        Ok(())
    }
}

impl Consequences for ListDevice {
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
