//! What a message shows of a handle that was renamed or removed. That name is erased, but the text still has its word.

use std::collections::BTreeMap;

use papo_markup::Crowd;
use papo_protocol::log::{Index, Name};
use papo_protocol::operation::Mentions;

use crate::ChatState;

/// The ids of the former handles among the mentions of an entry. That of a deleted channel calls nobody, and no backup has it.
pub(crate) fn former_handles_in(chat: &ChatState, mentions: &Mentions) -> Vec<Index> {
    let ids = mentions.0.iter().map(|name| name.id(0));
    ids.filter(|id| {
        chat.handles
            .channel_of_former_handle(*id)
            .is_some_and(|channel| !chat.channels.is_deleted_channel(channel))
    })
    .collect()
}

/// The words by which a text has called those handles: the ones after an `@` that no other mention explains.
///
/// There are none if more words than handles are left. A word is also left out once it means somebody else.
pub(crate) fn words_of_former_handles(chat: &ChatState, text: &str, mentions: &Mentions) -> Vec<String> {
    let former = former_handles_in(chat, mentions);
    if former.is_empty() {
        return Vec::new();
    }
    let is_explained = |spelling: &str| {
        let name = name_of(spelling);
        let mut meant = chat.accounts.also_known_as(&name).chain(chat.accounts.user_names().find(&name));
        Crowd::of(spelling).is_some() || meant.any(|id| mentions.0.iter().any(|called| called.id(0) == id))
    };
    let (_, words) = papo_markup::all_mentions(text, |spelling| is_explained(spelling).then_some(()));
    let words: BTreeMap<_, _> = words.into_iter().map(|word| (word.to_lowercase(), word)).collect();
    if words.len() > former.len() {
        return Vec::new();
    }
    let had_one = |channel| former.iter().any(|handle| chat.handles.former[handle] == channel);
    let means_others = |word: &str| {
        let holder = chat.accounts.user_names().find(&name_of(word)).filter(|id| chat.accounts.is_held(*id));
        holder.is_some_and(|id| !chat.handles.channel_of_handle(id).is_some_and(had_one))
    };
    words.into_values().filter(|word| !means_others(word)).collect()
}

/// The core cannot fold names fully. Lower case is the key of nearly all, and only a highlight depends on it.
fn name_of(word: &str) -> Name {
    Name { display: word.to_owned(), key: word.to_lowercase() }
}
