use papo_protocol::Refusal;
use papo_protocol::operation::Acknowledge;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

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
