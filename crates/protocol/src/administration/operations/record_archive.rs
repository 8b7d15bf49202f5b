use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::administration::archives::check_place;
use crate::consequences::Effects;
use crate::log::NameRef;
use crate::operation::{InvalidKey, OperationFacts, OperationHandler, Requester};

/// Remembers that the chat is archived to a place. The coordinator writes this when an archiver reports its first success.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RecordArchive {
    /// The place, as its archiver names it.
    pub place: String,
}

impl RecordArchive {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "record_archive";

    /// The operation for this place.
    pub const fn new(place: String) -> Self {
        Self { place }
    }
}

impl OperationHandler for RecordArchive {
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

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_place(&self.place)
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
