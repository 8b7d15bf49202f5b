use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::roles::OPERATOR;
use crate::chat::administration::archives::check_place;
use crate::chat::consequences::{
    Act, AuditDetails, Consequences, Effects, LaterAction, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, InvalidKey, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::NameRef;

/// Forgets a place to which the chat was archived. Only for operators.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_place(&self.place)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if context.is_imported || context.author != OPERATOR {
            return Err(Refusal::Denied);
        }
        chat.administration.places.retire(&self.place, context.index);
        Ok(())
    }
}

impl Consequences for RetireArchive {
    fn policy() -> Policy {
        Policy { senders: Senders::Operators, in_backups: false, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }

    fn withdrawal(&self, _: Scene<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        Some(Act::new(LaterAction::RetireArchive))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { place: Some(self.place.clone()), ..AuditDetails::logged() }
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
