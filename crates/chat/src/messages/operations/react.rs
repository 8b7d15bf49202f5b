use papo_protocol::log::{Index, Name};
use papo_protocol::operation::{OperationHandler, React};
use papo_protocol::{Record, Refusal};

use super::target;
use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::{Change, List, Rows};

impl Rule for React {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        (self.channel, self.dst) = target::locate(chat, author, entry)?;
        match papo_markup::between_colons(&self.emoji) {
            Some(name) if !self.remove && chat.files.emoji_named(name).is_empty() => {
                Err(Refusal::NoSuchEmoji)
            }
            _ => Ok(()),
        }
    }

    fn check_limits(&self, rows: &dyn Rows, author: Index) -> Result<(), Refusal> {
        let mut counts = rows.all(List::ReactionCounts(self.target));
        counts.retain(|count| count.value > 0);
        let same = counts.iter().find(|count| count.emoji.as_deref() == Some(self.emoji.as_str()));
        if self.remove || same.is_some_and(|count| rows.get(List::Reactors(count.index), author).is_some()) {
            return Ok(());
        }
        let reactions: u64 = counts.iter().map(|count| count.value).sum();
        let different = counts.len() + usize::from(same.is_none());
        let fits = different <= Self::MAX_EMOJI && reactions < Self::MAX_REACTIONS as u64;
        if fits { Ok(()) } else { Err(Refusal::TooManyReactions) }
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        target::require_changeable(chat, context, self.target, self.conversation())?;
        let (message, emoji, remove) = (self.target, self.emoji.clone(), self.remove);
        chat.note(Change::Reacted { message, user: context.author, emoji, remove });
        Ok(())
    }
}

impl NoConsequences for React {}
