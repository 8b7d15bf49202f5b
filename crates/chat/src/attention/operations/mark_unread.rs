use papo_protocol::Refusal;
use papo_protocol::operation::MarkUnread;

use super::mark::{apply_mark, mark_rule};
use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Mark;

impl Rule for MarkUnread {
    mark_rule!();

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        crate::messages::operations::target::require_present(chat, self.target)?;
        apply_mark(&self.marked(), chat, context, Mark::Unread)
    }
}

impl NoConsequences for MarkUnread {}
