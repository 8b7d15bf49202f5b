//! How people are named to a reader, who may not see all of them.

use std::sync::Arc;

use papo_protocol::log::{Index, Name};

use crate::ChatState;
use crate::accounts::spellings::skeleton;

/// The display name, with the account's name beside it if it could pass for somebody else.
pub(crate) fn label(chat: &ChatState, reader: Index, user: Index) -> String {
    let account = chat.accounts.names.display(user);
    let (Some(shown), Some((_, key))) =
        (chat.accounts.display_name(user), chat.accounts.profiles.by_user.get(&user))
    else {
        return account.to_owned();
    };
    let by_name =
        chat.accounts.names.find_listed(&Name { display: shown.to_owned(), key: key.text.to_string() });
    let namesakes =
        chat.accounts.profiles.by_key.range((Arc::clone(&key.text), 0)..=(Arc::clone(&key.text), Index::MAX));
    let is_shared = namesakes
        .map(|(_, other)| *other)
        .chain(by_name)
        .any(|other| other != user && chat.channels.may_see(reader, other));
    if is_shared { format!("{shown} ({account})") } else { shown.to_owned() }
}

/// Whether the user's display name could be taken for a name of somebody else whom the reader may see.
pub(crate) fn has_lookalike(chat: &ChatState, reader: Index, user: Index) -> bool {
    let Some(display_name) = chat.accounts.display_name(user) else { return false };
    let mut bearers = chat.accounts.indexes.spellings.skeletons.find(&skeleton(display_name));
    bearers.any(|other| other != user && chat.channels.may_see(reader, other))
}
