use papo_protocol::log::Name;
use papo_protocol::operation::{OperationHandler, Pin};
use papo_protocol::{Record, Refusal};

use super::target;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::Change;
use crate::{ChatState, channels};

impl Rule for Pin {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        (self.channel, self.dst) = target::locate(chat, author, entry)?;
        Ok(())
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        target::require_changeable(chat, context, self.target, self.conversation())?;
        self.channel
            .iter()
            .try_for_each(|channel| channels::require_poster(chat, context, channel.id(context.index)))?;
        chat.note(Change::Pinned { message: self.target, remove: self.remove });
        Ok(())
    }
}

impl NoConsequences for Pin {}
