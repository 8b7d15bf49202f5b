use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{Index, NameRef};
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Confirms that the author, a bot, has received an interaction. That is then erased, and not delivered again. A submitted modal closes.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct Acknowledge {
    /// The index of the command or the press.
    pub interaction: Index,
}

impl Acknowledge {
    /// The request.
    pub const fn new(interaction: Index) -> Self {
        Self { interaction }
    }
}

impl OperationHandler for Acknowledge {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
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
