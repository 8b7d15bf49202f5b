use papo_protocol::Refusal;
use papo_protocol::operation::Listen;

use crate::ChatState;
use crate::apps::listeners::Listener;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};

impl Rule for Listen {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = chat.require_bot(context.author)?;
        context.require(true)?;
        if self.keep_position {
            chat.keep_position_of(bot, context);
        } else {
            chat.apps.listeners.entry(bot).or_insert(Listener::Stream);
        }
        Ok(())
    }
}

impl NoConsequences for Listen {}
