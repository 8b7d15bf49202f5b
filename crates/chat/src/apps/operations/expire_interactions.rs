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
        apps::erase_overdue_answers(chat, context.time);
        apps::close_overdue_modals(chat, context.time);
        Ok(())
    }
}

impl NoConsequences for ExpireInteractions {}
