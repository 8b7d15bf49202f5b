use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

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
        Effects::new().switches(ConflictKey::DeviceCopies.of_chat(), !self.off)
    }
}
