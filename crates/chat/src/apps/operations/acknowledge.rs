use papo_protocol::Refusal;
use papo_protocol::operation::Acknowledge;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, apps};

impl Rule for Acknowledge {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let is_own = chat.apps.interaction(self.interaction).is_some_and(|it| it.bot == context.author);
        if !is_own || context.is_imported {
            return Err(Refusal::NoSuchInteraction);
        }
        if let Some(submitted) = apps::answer_interaction(chat, self.interaction) {
            apps::close_modal(chat, submitted);
        }
        Ok(())
    }
}

impl NoConsequences for Acknowledge {}
