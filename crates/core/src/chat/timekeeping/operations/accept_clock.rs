use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{
    Act, AuditDetails, Consequences, Effects, LaterAction, Policy, Scene, Senders,
};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, ClockReading, Refusal};
use crate::log::NameRef;

/// Ends the waits after a step of the clock, because its time is right. Only for operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct AcceptClock {}

impl AcceptClock {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "accept_clock";
}

impl OperationHandler for AcceptClock {
    fn since_version(&self) -> u32 {
        ClockReading::SINCE_VERSION
    }

    fn requester(&self) -> Requester {
        Requester::AuthenticatedOrOperator
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        context.require(context.author == OPERATOR)?;
        chat.timekeeping.clock.end_waits();
        Ok(())
    }
}

impl Consequences for AcceptClock {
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
        Some(Act::new(LaterAction::AcceptClock))
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::logged()
    }

    fn is_for_guests(&self) -> bool {
        false
    }
}
