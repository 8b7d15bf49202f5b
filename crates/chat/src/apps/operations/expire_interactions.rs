use papo_protocol::Refusal;
use papo_protocol::operation::ExpireInteractions;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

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
