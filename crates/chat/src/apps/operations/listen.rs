use papo_protocol::Refusal;
use papo_protocol::operation::Listen;

use crate::apps::listeners::Listener;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, apps};

impl Rule for Listen {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let bot = apps::require_bot(chat, context.author)?;
        context.require(true)?;
        if self.keep_position {
            apps::keep_position_of(chat, bot, context);
        } else {
            chat.apps.listeners.entry(bot).or_insert(Listener::Stream);
        }
        Ok(())
    }
}

impl NoConsequences for Listen {}
