use papo_protocol::log::Name;
use papo_protocol::operation::{OperationHandler, SetControls};
use papo_protocol::{Record, Refusal};

use super::target;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, messages};

impl Rule for SetControls {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        (self.channel, self.dst) = target::locate(chat, author, entry)?;
        self.thread = entry.thread();
        if !target::is_author(chat, author, entry) {
            return Err(Refusal::Denied);
        }
        chat.accounts
            .user_names()
            .find(author)
            .and_then(|bot| chat.accounts.owner_of_bot(bot))
            .map(drop)
            .ok_or(Refusal::NotABot)
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        target::require_changeable(chat, context, self.target, self.conversation())?;
        context.require(true)?;
        chat.messages.require_revision(context, self.target, self.revision)?;
        messages::remove_controls(chat, self.target);
        if let Some(first) = self.continues {
            chat.messages.add_part(context.author, first, self.target);
        }
        if self.has_content() {
            chat.messages.controls.insert(self.target, Some(context.index));
        }
        chat.note(Change::Controls { message: self.target });
        Ok(())
    }
}

impl Consequences for SetControls {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        context.chat.messages.controls_of(self.target)?;
        Some(format!("the buttons of {} were replaced", context.message(self.target, self.channel.as_ref())))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
