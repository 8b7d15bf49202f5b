use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Ends the waits after a step of the clock, because its time is right. Only for operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct AcceptClock {}

impl AcceptClock {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "accept_clock";
}

impl OperationHandler for AcceptClock {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Operator,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: false,
            is_logged: true,
        }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
