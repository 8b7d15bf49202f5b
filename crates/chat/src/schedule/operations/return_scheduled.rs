use papo_protocol::Refusal;
use papo_protocol::operation::ReturnScheduled;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, schedule};

impl Rule for ReturnScheduled {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require_native()?;
        if !schedule::is_between_times(chat, self.writer, self.target) {
            schedule::return_scheduled(chat, self.writer, self.target, self.refusal);
        }
        Ok(())
    }
}

impl NoConsequences for ReturnScheduled {}
