use papo_protocol::Refusal;
use papo_protocol::operation::SkipBacklog;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, apps, programs};

impl Rule for SkipBacklog {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.accounts.user_names().require(&self.bot, Refusal::NoSuchUser)?;
        let bot = self.bot.id(context.index);
        if context.is_imported || !programs::may_manage_bot(chat, context.author, bot) {
            return Err(Refusal::Denied);
        }
        apps::skip_backlog(chat, bot, context.index);
        Ok(())
    }
}

impl NoConsequences for SkipBacklog {}
