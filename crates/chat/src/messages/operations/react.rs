use std::collections::BTreeSet;

use papo_protocol::log::{Index, Name};
use papo_protocol::operation::{OperationHandler, React};
use papo_protocol::{Record, Refusal};

use super::target;
use crate::ChatState;
use crate::consequences::NoConsequences;
use crate::operation::{ApplyContext, Rule};
use crate::views::{Change, List, Rows, TAKEN_BACK};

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
        let mut reactions = rows.all(List::Reactions(self.target));
        reactions.retain(|row| row.value != TAKEN_BACK);
        let emoji = Some(self.emoji.as_str());
        if self.remove || reactions.iter().any(|row| row.value == author && row.emoji.as_deref() == emoji) {
            return Ok(());
        }
        let different: BTreeSet<_> =
            reactions.iter().map(|row| row.emoji.as_deref()).chain([emoji]).collect();
        let fits = different.len() <= Self::MAX_EMOJI && reactions.len() < Self::MAX_REACTIONS;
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
