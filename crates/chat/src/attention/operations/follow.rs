use papo_protocol::Refusal;
use papo_protocol::operation::Follow;

use super::mark::{apply_mark, mark_rule};
use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Mark;

impl Rule for Follow {
    mark_rule!();

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if !self.remove {
            crate::messages::operations::target::require_present(chat, self.target)?;
        }
        apply_mark(&self.marked(), chat, context, Mark::Following(!self.remove))
    }
}

impl NoConsequences for Follow {}
