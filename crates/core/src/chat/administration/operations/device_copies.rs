use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::Change;
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Decides whether the web app may keep a copy of recent messages on people's devices. The author is an administrator.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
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
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().switches(Matter::DeviceCopies.of_chat(), !self.off)
    }
}

impl Rule for SetDeviceCopies {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.require_admin(context)?;
        chat.administration.are_device_copies_off = self.off;
        chat.note(Change::Team);
        Ok(())
    }
}

impl Consequences for SetDeviceCopies {
    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        self.off.then(|| "the copies on devices were turned off".to_owned())
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let action = if self.off { AuditAction::DeviceCopiesOff } else { AuditAction::DeviceCopiesOn };
        Some(scene.act(action))
    }
}
