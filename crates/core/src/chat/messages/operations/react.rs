use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::target;
use crate::chat::consequences::NoConsequences;
use crate::chat::consequences::{Effects, Matter};
use crate::chat::operation::{ApplyContext, ConversationRef, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::views::{Change, List, Rows, TAKEN_BACK};
use crate::chat::{ChatState, Record, Refusal};
use crate::log::{Index, Name, NameRef};

/// Adds the author's reaction to a message, or removes it. Adding it twice is adding it once.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct React {
    /// The index of the message.
    pub target: Index,
    /// One emoji, or its `:name:`, also that of a custom one. It is checked when the request arrives, because replicas may know different ones.
    pub emoji: String,
    /// Whether the reaction is taken back.
    #[serde(default)]
    pub remove: bool,
    /// The channel of the message, if it is in one. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
}

impl React {
    /// The most different emoji on one message.
    pub const MAX_EMOJI: usize = 50;
    /// The most reactions to one message.
    pub const MAX_REACTIONS: usize = 1000;

    /// The request, without what the servidor sets.
    pub fn new(target: Index, emoji: &str, remove: bool) -> Self {
        Self { target, emoji: emoji.to_owned(), remove, channel: None, dst: None }
    }
}

impl OperationHandler for React {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        target::fields(&mut self.channel, &mut self.dst)
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        target::conversation(self.channel.as_ref(), self.dst.as_ref())
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new()
            .switches(Matter::Reaction.of_user(author).at(self.target).keyed(&self.emoji), !self.remove)
    }
}

impl Rule for React {
    fn authorize(&mut self, chat: &ChatState, author: &Name, entry: &Record) -> Result<(), Refusal> {
        (self.channel, self.dst) = target::locate(chat, author, entry)?;
        match papo_markup::between_colons(&self.emoji) {
            Some(name) if !self.remove && chat.emoji_named(name).is_empty() => Err(Refusal::NoSuchEmoji),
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
