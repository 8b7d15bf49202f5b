use papo_protocol::Refusal;
use papo_protocol::operation::MarkAllRead;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;

impl Rule for MarkAllRead {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        chat.attention.reminders.mark_read(context.author, None);
        chat.note(Change::AllRead { user: context.author });
        Ok(())
    }
}

impl NoConsequences for MarkAllRead {}
