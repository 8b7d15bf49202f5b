use papo_protocol::Refusal;
use papo_protocol::operation::MessagesDeleted;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for MessagesDeleted {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let finished = (self.user.id(context.index), self.upto);
        chat.messages.bulk_deletions.retain(|user, upto| context.is_restored || (*user, *upto) != finished);
        Ok(())
    }
}

impl NoConsequences for MessagesDeleted {}
