use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Ends the commands and presses that their bots have not acknowledged in time. The coordinator writes this.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct ExpireInteractions {
    /// The index of the last of them.
    pub upto: Index,
}

impl ExpireInteractions {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "expire_interactions";
}

impl OperationHandler for ExpireInteractions {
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

impl Rule for ExpireInteractions {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        chat.expire_interactions_upto(self.upto);
        chat.erase_answers(|answer| answer.until <= context.time);
        chat.close_modals(|view| view.is_overdue(context.time));
        Ok(())
    }
}

impl NoConsequences for ExpireInteractions {}
