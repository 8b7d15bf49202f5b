use papo_protocol::log::Name;
use papo_protocol::operation::{DeleteMessage, RemovePreview};
use papo_protocol::{Record, Refusal};

use crate::consequences::{Act, Consequences, Context};
use crate::messages::operations::target;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, previews};

impl Rule for RemovePreview {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        let mut deletion = DeleteMessage::new(self.target);
        deletion.authorize(chat, author, entry)?;
        self.channel = deletion.channel;
        self.dst = deletion.dst;
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, _: ApplyContext) -> Result<(), Refusal> {
        target::require_conversation(chat, self.channel.as_ref(), self.dst.as_ref())?;
        target::require_present(chat, self.target)?;
        previews::decline_preview(chat, self.target);
        chat.note(Change::Preview { message: self.target });
        Ok(())
    }
}

impl Consequences for RemovePreview {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        context.chat.previews.preview_of(self.target)?;
        Some(format!("the preview of {} was removed", context.message(self.target, self.channel.as_ref())))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
