use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Confirms that the author, a bot, has received an interaction. That is then erased, and not delivered again. A submitted modal closes.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let is_own = chat.interaction(self.interaction).is_some_and(|it| it.bot == context.author);
        if !is_own || context.is_imported {
            return Err(Refusal::NoSuchInteraction);
        }
        if let Some(submitted) = chat.answer_interaction(self.interaction) {
            chat.close_modal(submitted);
        }
        Ok(())
    }
}

impl Consequences for Acknowledge {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: false, for_tokens: true, fast_path: true }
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
