use papo_protocol::Refusal;
use papo_protocol::operation::MarkAsRead;

use super::mark::{apply_mark, mark_rule};
use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Mark;

impl Rule for MarkAsRead {
    mark_rule!();

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        apply_mark(
            &self.marked(),
            chat,
            context,
            if self.earlier { Mark::ReadWithEarlier } else { Mark::Read },
        )?;
        chat.attention.reminders.mark_read(context.author, Some(self.target));
        Ok(())
    }
}

impl NoConsequences for MarkAsRead {}
