use papo_protocol::Refusal;
use papo_protocol::operation::JoinStream;

use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, apps};

impl Rule for JoinStream {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = apps::require_bot(chat, context.author)?;
        if context.is_imported {
            return Err(Refusal::Denied);
        }
        chat.apps.stream_writers.add((bot, self.target), self.writer, context.time)
    }
}

impl NoConsequences for JoinStream {}
