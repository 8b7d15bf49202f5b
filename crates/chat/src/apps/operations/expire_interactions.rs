use papo_protocol::Refusal;
use papo_protocol::operation::ExpireInteractions;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, apps};

impl Rule for ExpireInteractions {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        apps::expire_interactions_upto(chat, self.upto);
        apps::erase_answers(chat, |answer| answer.until <= context.time);
        apps::close_modals(chat, |view| view.is_overdue(context.time));
        Ok(())
    }
}

impl NoConsequences for ExpireInteractions {}
