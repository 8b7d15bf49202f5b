use papo_protocol::log::Name;
use papo_protocol::operation::{OperationHandler, SetThreadContext};
use papo_protocol::{Record, Refusal};

use crate::apps::assistants::partner_in_chat;
use crate::consequences::NoConsequences;
use crate::messages::operations::target;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, apps};

impl Rule for SetThreadContext {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let dst = partner_in_chat(chat, author, entry)?;
        let user = chat.accounts.user_names().find(author).ok_or(Refusal::NoSuchMessage)?;
        let bot =
            dst.name().and_then(|name| chat.accounts.user_names().find(name)).ok_or(Refusal::NotABot)?;
        // The bot gets this record too.
        self.context.take_if(|id| apps::shared_context(chat, user, bot, *id).is_none());
        self.dst = Some(dst);
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(!chat.accounts.is_bot(context.author))?;
        target::require_changeable(chat, context, self.target, self.conversation())?;
        apps::require_bot(chat, self.dst.as_ref().map_or(0, |dst| dst.id(context.index)))?;
        chat.note(Change::ThreadContext);
        Ok(())
    }
}

impl NoConsequences for SetThreadContext {}
