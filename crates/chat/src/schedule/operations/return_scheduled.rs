use papo_protocol::Refusal;
use papo_protocol::operation::ReturnScheduled;

use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for ReturnScheduled {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        chat.return_scheduled(self.writer, self.target, self.refusal);
        Ok(())
    }
}

impl NoConsequences for ReturnScheduled {}
