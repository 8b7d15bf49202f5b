//! The messages that people keep for later. A list holds only indices, so it keeps nothing from being erased.

use std::collections::BTreeSet;

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Refusal};

use crate::operation::ApplyContext;
use crate::{ChatState, attention, channels};

const MAX_SAVED: usize = 1000;

/// The conversation of a message that the user has saved, while they can read it.
pub(super) fn saved_in(chat: &ChatState, user: Index, message: Index) -> Option<ConversationId> {
    let conversation = *chat.preferences.personal(user).saved.get(&message)?;
    (!chat.messages.is_deleted_message(message) && channels::may_open(chat, user, conversation))
        .then_some(conversation)
}

pub(super) fn save(
    chat: &mut ChatState,
    context: ApplyContext,
    message: Index,
    conversation: ConversationId,
) -> Result<(), Refusal> {
    let user = context.author;
    if chat.messages.has_just_expired(message) {
        return Err(Refusal::NoSuchMessage);
    }
    let saved = &chat.preferences.personal(user).saved;
    if saved.len() >= MAX_SAVED && !saved.contains_key(&message) && !context.is_restored {
        // The user can neither see nor remove what they have lost access to.
        let hidden = saved.keys().copied().find(|message| saved_in(chat, user, *message).is_none());
        unsave(chat, user, hidden.ok_or(Refusal::TooManySaved)?);
    }
    chat.preferences.personal.entry(user).or_default().saved.insert(message, conversation);
    Ok(())
}

pub(super) fn unsave(chat: &mut ChatState, user: Index, message: Index) {
    attention::remove_reminder(chat, user, message);
    if let Some(own) = chat.preferences.personal.get_mut(&user) {
        own.saved.remove(&message);
    }
}

/// Takes expired messages out of all lists, because the state keeps no other trace of them.
pub(crate) fn unsave_expired(chat: &mut ChatState, messages: &BTreeSet<Index>) {
    let Some((first, last)) = messages.first().zip(messages.last()) else { return };
    let near = chat
        .preferences
        .personal
        .iter()
        .flat_map(|(user, own)| own.saved.range(first..=last).map(|(message, _)| (*user, *message)));
    for (user, message) in near.filter(|(_, message)| messages.contains(message)).collect::<Vec<_>>() {
        unsave(chat, user, message);
    }
}

/// All messages that the user has saved, including those that they can no longer read.
pub(crate) fn saved_messages(chat: &ChatState, user: Index) -> impl Iterator<Item = Index> {
    chat.preferences.personal(user).saved.keys().copied()
}
