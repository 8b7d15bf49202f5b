use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::Refusal;
use crate::consequences::Effects;
use crate::log::{Index, NameRef};
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Records that a scheduled message was refused at its time. Its author keeps the text. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct ReturnScheduled {
    /// The id of that author. A name would be registered anew if they have just deleted their account.
    pub writer: Index,
    /// The entry of the `schedule`.
    pub target: Index,
    /// Why it was refused.
    #[schemars(with = "String")]
    pub refusal: Refusal,
}

impl ReturnScheduled {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "return_scheduled";
}

impl OperationHandler for ReturnScheduled {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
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
