use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::administration::archives::check_place;
use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, InvalidKey, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Remembers that the chat is archived to a place. The coordinator writes this when an archiver reports its first success.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_place(&self.place)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // The places of a backup hold another log.
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        chat.administration.places.record(&self.place, context.index)
    }
}

impl Consequences for RecordArchive {
    fn policy() -> Policy {
        Policy { senders: Senders::Servidores, in_backups: false, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
