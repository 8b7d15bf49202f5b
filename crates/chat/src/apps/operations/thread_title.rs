use papo_protocol::log::Name;
use papo_protocol::operation::{OperationHandler, SetThreadTitle};
use papo_protocol::{Record, Refusal};

use crate::apps::assistants::partner_in_chat;
use crate::consequences::{Act, Consequences, Context};
use crate::messages::operations::target;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, apps};

impl Rule for SetThreadTitle {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        self.dst = Some(partner_in_chat(chat, author, entry)?);
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        target::require_changeable(chat, context, self.target, self.conversation())?;
        chat.messages.require_revision(context, self.target, None)?;
        let partner = self.dst.as_ref().map_or(0, |dst| dst.id(context.index));
        apps::require_bot(chat, context.author).or_else(|_| apps::require_bot(chat, partner))?;
        apps::remove_thread_title(chat, self.target);
        if self.title.is_some() {
            chat.apps.titles.insert(self.target, Some(context.index));
        }
        chat.note(Change::ThreadTitle { message: self.target });
        Ok(())
    }
}

impl Consequences for SetThreadTitle {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        context.chat.apps.thread_title(self.target)?;
        Some(format!("the title of {} was replaced", context.message(self.target, None)))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
