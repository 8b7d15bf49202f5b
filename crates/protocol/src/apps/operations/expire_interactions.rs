use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{Index, NameRef};
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Ends the commands and presses that their bots have not acknowledged in time. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct ExpireInteractions {
    /// The index of the last of them.
    pub upto: Index,
}

impl ExpireInteractions {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "expire_interactions";
}

impl OperationHandler for ExpireInteractions {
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
