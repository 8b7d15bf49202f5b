use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::administration::archives::check_place;
use crate::consequences::{AuditDetails, Effects};
use crate::log::NameRef;
use crate::operation::{InvalidKey, OperationFacts, OperationHandler, Requester};

/// Forgets a place to which the chat was archived. Only for operators.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct RetireArchive {
    /// The place. It need not be recorded, because servidores also miss places of which they have only heard.
    pub place: String,
}

impl RetireArchive {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "retire_archive";

    /// The request for this place.
    pub const fn new(place: String) -> Self {
        Self { place }
    }
}

impl OperationHandler for RetireArchive {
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

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_place(&self.place)
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { place: Some(self.place.clone()), ..AuditDetails::default() }
    }
}
