use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Records that a scheduled message was refused at its time. Its author keeps the text. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct ReturnScheduled {
    /// The id of that author. A name would be registered anew if they have just deleted their account.
    pub writer: Index,
    /// The entry of the `schedule`.
    pub target: Index,
    /// Why it was refused.
    #[schemars(with = "String")]
    pub refusal: Refusal,
}

impl ReturnScheduled {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "return_scheduled";
}

impl OperationHandler for ReturnScheduled {
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        chat.return_scheduled(self.writer, self.target, self.refusal);
        Ok(())
    }
}

impl Consequences for ReturnScheduled {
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
        true
    }
}
