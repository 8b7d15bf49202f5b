use papo_protocol::Refusal;
use papo_protocol::operation::SetMailChoices;

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for SetMailChoices {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let recipient = chat.outbox.recipient(context.author);
        if let Some(is_wanted) = self.unread {
            recipient.has_stopped_unread = !is_wanted;
        }
        recipient.language = self.language.or(recipient.language);
        chat.note(Change::Preferences { user: context.author });
        Ok(())
    }
}

impl Consequences for SetMailChoices {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        (self.unread == Some(false))
            .then(|| format!("{} stopped the mails about unread messages", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
