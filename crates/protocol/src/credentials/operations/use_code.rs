use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::NameRef;
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Uses up a code of the author's second factor, or counts a wrong one if it names none. A servidor writes this in their name, before
/// it goes on with their request.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct UseCode {
    /// The time step of a code from their app.
    pub step: Option<u64>,
    /// The number of a recovery code.
    pub recovery: Option<u8>,
}

impl UseCode {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "use_code";
}

impl OperationHandler for UseCode {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Servidor,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn effects(&self, author: &NameRef) -> Effects {
        // The code may be of another secret.
        Effects::new()
            .requires(ConflictKey::Activation.of_user(author))
            .yields_to(ConflictKey::SecondFactor.of_user(author))
            .confidential()
    }
}
