use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::Effects;
use crate::chat::consequences::NoConsequences;
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Confirms that the author, a bot, has received an interaction. That is then erased, and not delivered again. A submitted modal closes.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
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
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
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

impl Rule for Acknowledge {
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

impl NoConsequences for Acknowledge {}
