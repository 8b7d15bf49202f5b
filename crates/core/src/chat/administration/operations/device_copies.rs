use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{
    Act, AuditDetails, Consequences, Effects, LaterAction, Matter, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Decides whether the web app may keep a copy of recent messages on people's devices. The author is an administrator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct SetDeviceCopies {
    /// Whether devices keep no copy. They erase the one that they have at their next contact.
    pub off: bool,
}

impl SetDeviceCopies {
    /// The request.
    pub const fn new(off: bool) -> Self {
        Self { off }
    }
}

impl OperationHandler for SetDeviceCopies {
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.require_admin(context)?;
        chat.administration.are_device_copies_off = self.off;
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetDeviceCopies {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().switches(Matter::DeviceCopies.of_chat(), !self.off)
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        self.off.then(|| "the copies on devices were turned off".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action = if self.off { LaterAction::DeviceCopiesOff } else { LaterAction::DeviceCopiesOn };
        Some(scene.act(action))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
