use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{Index, NameRef};
use crate::operation::{OperationFacts, OperationHandler, Requester};

/// Records that somebody has answered a call that rang, so that the next coordinator does not mark it as missed.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct NoteCallAnswer {
    /// The index of the call's message.
    pub target: Index,
    /// The id of the person.
    pub answerer: Index,
}

impl NoteCallAnswer {
    /// The note that this person has answered the call of that message.
    pub const fn new(target: Index, answerer: Index) -> Self {
        Self { target, answerer }
    }
}

impl OperationHandler for NoteCallAnswer {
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
