//! Display names, and the people whom a name may mean.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use papo_protocol::log::{ErasableData, Index, Name, Text};
use serde::{Deserialize, Serialize};

use crate::erasable_text::ErasableText;
use crate::snapshot::Texts;
use crate::state::ChatState;

/// The display names of users.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct Profiles {
    /// Each display name with its key.
    by_user: BTreeMap<Index, (ErasableText, ErasableText)>,
    #[serde(skip)]
    by_key: BTreeSet<(Arc<str>, Index)>,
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

impl ChatState {
    /// Gives a user a display name and its key, which are in the entry `index`.
    pub(super) fn set_display_name(&mut self, user: Index, index: Index, name: &Text, key: &Text) {
        self.remove_display_name(user);
        let key = ErasableText::new(index, key);
        self.accounts.profiles.by_key.insert((Arc::clone(&key.text), user));
        self.accounts.profiles.by_user.insert(user, (ErasableText::new(index, name), key));
        self.accounts.reindex_spelling(user);
    }

    pub(super) fn remove_display_name(&mut self, user: Index) {
        if let Some((name, key)) = self.accounts.profiles.by_user.remove(&user) {
            self.accounts.profiles.by_key.remove(&(key.text, user));
            self.erasures.push(ErasableData::Text(name.set));
            self.accounts.reindex_spelling(user);
        }
    }

    pub(crate) fn stored_display_name(&self, user: Index) -> Option<&ErasableText> {
        self.accounts.profiles.by_user.get(&user).map(|(name, _)| name)
    }

    /// The user's display name, if they have chosen one.
    pub fn display_name(&self, user: Index) -> Option<&str> {
        self.accounts.profiles.name(user)
    }

    /// The display name, with the account's name beside it if it could pass for somebody else.
    pub(crate) fn label(&self, reader: Index, user: Index) -> String {
        let account = self.accounts.names.display(user);
        let (Some(shown), Some((_, key))) =
            (self.display_name(user), self.accounts.profiles.by_user.get(&user))
        else {
            return account.to_owned();
        };
        let by_name =
            self.accounts.names.find_listed(&Name { display: shown.to_owned(), key: key.text.to_string() });
        let namesakes = self
            .accounts
            .profiles
            .by_key
            .range((Arc::clone(&key.text), 0)..=(Arc::clone(&key.text), Index::MAX));
        let is_shared = namesakes
            .map(|(_, other)| *other)
            .chain(by_name)
            .any(|other| other != user && self.may_see(reader, other));
        if is_shared { format!("{shown} ({account})") } else { shown.to_owned() }
    }

    /// The name of the user's account.
    pub fn account_name(&self, user: Index) -> Name {
        self.accounts.names.name(user)
    }

    /// The users who have this display name, or whose name or display name begins with these words. Some may come twice.
    pub fn also_known_as(&self, name: &Name) -> impl Iterator<Item = Index> {
        let (key, beginning): (Arc<str>, _) = (name.key.as_str().into(), format!("{} ", name.key));
        let by_name: Vec<_> = self.accounts.names.beginning_with(&beginning).collect();
        // No character of a key sorts before a space.
        let by_display_name = self.accounts.profiles.by_key.range((Arc::clone(&key), 0)..);
        let fitting = by_display_name.take_while(move |(it, _)| *it == key || it.starts_with(&beginning));
        fitting.map(|(_, user)| *user).chain(by_name)
    }
}
