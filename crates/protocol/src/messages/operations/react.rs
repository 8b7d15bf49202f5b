use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::target;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameRef};
use crate::operation::{ConversationRef, Field, OperationFacts, OperationHandler, Requester};

/// Adds the author's reaction to a message, or removes it. Adding it twice is adding it once.
///
/// To take a reaction back, name the exact variant that was given.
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
            .switches(ConflictKey::Reaction.of_user(author).at(self.target).keyed(&self.emoji), !self.remove)
    }
}
