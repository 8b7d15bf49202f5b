use papo_protocol::Refusal;
use papo_protocol::operation::SkipBacklog;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for SkipBacklog {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.user_names().require(&self.bot, Refusal::NoSuchUser)?;
        let bot = self.bot.id(context.index);
        if context.is_imported || !chat.may_manage_bot(context.author, bot) {
            return Err(Refusal::Denied);
        }
        chat.skip_backlog(bot, context.index);
        Ok(())
    }
}

impl NoConsequences for SkipBacklog {}
