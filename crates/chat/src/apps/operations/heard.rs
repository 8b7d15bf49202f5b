use papo_protocol::Refusal;
use papo_protocol::operation::Heard;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, apps};

impl Rule for Heard {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = apps::require_bot(chat, context.author)?;
        // An index beyond the log is from before a restore, and would skip the events to come.
        if context.is_imported || self.upto >= context.index {
            return Err(Refusal::Denied);
        }
        chat.apps.advance_position(bot, self.upto);
        chat.apps.note_retries(bot, &self.retries, context.time);
        Ok(())
    }
}

impl NoConsequences for Heard {}
