//! Display names, and the people whom a name may mean.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use papo_protocol::log::{ErasableData, Index, Name, Text};
use serde::{Deserialize, Serialize};

use super::Accounts;
use crate::ChatState;
use crate::erasable_text::{ErasableText, Texts};

/// The display names of users.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Profiles {
    /// Each display name with its key.
    pub(crate) by_user: BTreeMap<Index, (ErasableText, ErasableText)>,
    #[serde(skip)]
    pub(crate) by_key: BTreeSet<(Arc<str>, Index)>,
}

/// Leaves out `by_key`, which depends on texts that may be erased.
impl PartialEq for Profiles {
    fn eq(&self, other: &Self) -> bool {
        self.by_user == other.by_user
    }
}

impl Eq for Profiles {}

impl Profiles {
    /// Reads the names that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for (user, (name, key)) in &mut self.by_user {
            texts.fill(name, "display_name")?;
            texts.fill(key, "display_key")?;
            self.by_key.insert((Arc::clone(&key.text), *user));
        }
        Some(())
    }

    pub(super) fn name(&self, user: Index) -> Option<&str> {
        self.by_user.get(&user).map(|(name, _)| &*name.text).filter(|name| !name.is_empty())
    }
}

/// Gives a user a display name and its key, which are in the entry `index`.
pub(super) fn set_display_name(chat: &mut ChatState, user: Index, index: Index, name: &Text, key: &Text) {
    remove_display_name(chat, user);
    let key = ErasableText::new(index, key);
    chat.accounts.profiles.by_key.insert((Arc::clone(&key.text), user));
    chat.accounts.profiles.by_user.insert(user, (ErasableText::new(index, name), key));
    chat.accounts.reindex_spelling(user);
}

pub(super) fn remove_display_name(chat: &mut ChatState, user: Index) {
    if let Some((name, key)) = chat.accounts.profiles.by_user.remove(&user) {
        chat.accounts.profiles.by_key.remove(&(key.text, user));
        chat.erasures.push(ErasableData::Text(name.set));
        chat.accounts.reindex_spelling(user);
    }
}

impl Accounts {
    pub(crate) fn stored_display_name(&self, user: Index) -> Option<&ErasableText> {
        self.profiles.by_user.get(&user).map(|(name, _)| name)
    }

    /// The user's display name, if they have chosen one.
    pub fn display_name(&self, user: Index) -> Option<&str> {
        self.profiles.name(user)
    }

    /// The name of the user's account.
    pub fn account_name(&self, user: Index) -> Name {
        self.names.name(user)
    }

    /// The users who have this display name, or whose name or display name begins with these words. Some may come twice.
    pub fn also_known_as(&self, name: &Name) -> impl Iterator<Item = Index> {
        let (key, beginning): (Arc<str>, _) = (name.key.as_str().into(), format!("{} ", name.key));
        let by_name: Vec<_> = self.names.beginning_with(&beginning).collect();
        // No character of a key sorts before a space.
        let by_display_name = self.profiles.by_key.range((Arc::clone(&key), 0)..);
        let fitting = by_display_name.take_while(move |(it, _)| *it == key || it.starts_with(&beginning));
        fitting.map(|(_, user)| *user).chain(by_name)
    }
}
