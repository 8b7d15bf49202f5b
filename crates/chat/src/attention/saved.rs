//! The messages that people keep for later. A list holds only indices, so it keeps nothing from being erased.

use std::collections::BTreeSet;

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Refusal};

use crate::ChatState;
use crate::operation::ApplyContext;

const MAX_SAVED: usize = 1000;

impl ChatState {
    /// The conversation of a message that the user has saved, while they can read it.
    pub(super) fn saved_in(&self, user: Index, message: Index) -> Option<ConversationId> {
        let conversation = *self.personal(user).saved.get(&message)?;
        (!self.is_deleted_message(message) && self.may_open(user, conversation)).then_some(conversation)
    }

    pub(super) fn save(
        &mut self,
        context: ApplyContext,
        message: Index,
        conversation: ConversationId,
    ) -> Result<(), Refusal> {
        let user = context.author;
        if self.has_just_expired(message) {
            return Err(Refusal::NoSuchMessage);
        }
        let saved = &self.personal(user).saved;
        if saved.len() >= MAX_SAVED && !saved.contains_key(&message) && !context.is_restored {
            // The user can neither see nor remove what they have lost access to.
            let hidden = saved.keys().copied().find(|message| self.saved_in(user, *message).is_none());
            self.unsave(user, hidden.ok_or(Refusal::TooManySaved)?);
        }
        self.attention.personal.entry(user).or_default().saved.insert(message, conversation);
        Ok(())
    }

    pub(super) fn unsave(&mut self, user: Index, message: Index) {
        self.attention.reminders.remove(user, message);
        if let Some(own) = self.attention.personal.get_mut(&user) {
            own.saved.remove(&message);
        }
    }

    /// Takes expired messages out of all lists, because the state keeps no other trace of them.
    pub(crate) fn unsave_expired(&mut self, messages: &BTreeSet<Index>) {
        let Some((first, last)) = messages.first().zip(messages.last()) else { return };
        let near = self
            .attention
            .personal
            .iter()
            .flat_map(|(user, own)| own.saved.range(first..=last).map(|(message, _)| (*user, *message)));
        for (user, message) in near.filter(|(_, message)| messages.contains(message)).collect::<Vec<_>>() {
            self.unsave(user, message);
        }
    }

    /// All messages that the user has saved, including those that they can no longer read.
    pub(crate) fn saved_messages(&self, user: Index) -> impl Iterator<Item = Index> {
        self.personal(user).saved.keys().copied()
    }
}
