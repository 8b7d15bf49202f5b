use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Erases a status whose end has come. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct EndStatus {
    /// The id of the person who has it.
    pub person: Index,
    /// The entry that has set it.
    pub target: Index,
}

impl EndStatus {
    pub(in crate::chat) const SINCE_VERSION: u32 = 6;
}

impl OperationHandler for EndStatus {
    fn since_version(&self) -> u32 {
        Self::SINCE_VERSION
    }

    fn requester(&self) -> Requester {
        Requester::Servidor
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        // The person may have set another one meanwhile.
        if chat.stored_status(self.person).is_some_and(|(text, _)| text.set == self.target) {
            chat.replace_status(self.person, None);
        }
        Ok(())
    }
}

impl Consequences for EndStatus {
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
