use papo_protocol::log::Name;
use papo_protocol::operation::{AddPreview, OperationHandler};
use papo_protocol::{Record, Refusal};

use crate::consequences::{Act, Consequences, Context};
use crate::messages::operations::target;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, previews};

impl Rule for AddPreview {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        (self.0.channel, self.0.dst) = target::locate(chat, author, entry)?;
        if target::is_author(chat, author, entry) { Ok(()) } else { Err(Refusal::Denied) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let message = self.0.target;
        context.require(context.is_authenticated)?;
        target::require_changeable(chat, context, message, self.conversation())?;
        chat.messages.require_revision(context, message, self.0.revision)?;
        context.require(!chat.previews.is_preview_declined(message))?;
        previews::remove_preview(chat, message);
        chat.previews.entries.insert(message, Some(context.index));
        chat.note(Change::Preview { message });
        Ok(())
    }
}

impl Consequences for AddPreview {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        context.chat.previews.preview_of(self.0.target)?;
        Some(format!(
            "the preview of {} was replaced",
            context.message(self.0.target, self.0.channel.as_ref())
        ))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
