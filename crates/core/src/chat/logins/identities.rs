//! Which account each identity at a provider of single sign-on belongs to.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::log::Index;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::chat) struct Identities {
    accounts: BTreeMap<String, Index>,
    /// The values of `accounts`.
    users: BTreeSet<Index>,
}

impl Identities {
    pub(in crate::chat) fn get(&self, identity: &str) -> Option<&Index> {
        self.accounts.get(identity)
    }

    pub(in crate::chat) fn has_user(&self, user: Index) -> bool {
        self.users.contains(&user)
    }

    pub(in crate::chat) fn insert(&mut self, identity: String, user: Index) {
        self.users.insert(user);
        // Only a restore moves an identity to another account.
        if self.accounts.insert(identity, user).is_some_and(|before| before != user) {
            self.users = self.accounts.values().copied().collect();
        }
    }

    pub(in crate::chat) fn remove_user(&mut self, user: Index) {
        if self.users.remove(&user) {
            self.accounts.retain(|_, of| *of != user);
        }
    }
}
