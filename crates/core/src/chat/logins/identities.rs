//! Which account each identity at a provider of single sign-on belongs to.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::chat::ChatState;
use crate::chat::operation::SsoEmail;
use crate::log::{Index, Name};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Identities {
    accounts: BTreeMap<String, Index>,
    /// The values of `accounts`.
    users: BTreeSet<Index>,
}

impl Identities {
    pub(super) fn get(&self, identity: &str) -> Option<&Index> {
        self.accounts.get(identity)
    }

    pub(super) fn has_user(&self, user: Index) -> bool {
        self.users.contains(&user)
    }

    pub(super) fn insert(&mut self, identity: String, user: Index) {
        self.users.insert(user);
        // Only a restore moves an identity to another account.
        if self.accounts.insert(identity, user).is_some_and(|before| before != user) {
            self.users = self.accounts.values().copied().collect();
        }
    }

    pub(super) fn remove_user(&mut self, user: Index) {
        if self.users.remove(&user) {
            self.accounts.retain(|_, of| *of != user);
        }
    }
}

impl ChatState {
    /// The name of the account that belongs to an identity of single sign-on.
    pub fn account_of_identity(&self, identity: &str) -> Option<Name> {
        self.logins.identities.get(identity).map(|user| self.user_names().name(*user))
    }

    /// The account that this changes, if any.
    pub fn account_for(&self, told: &SsoEmail) -> Option<Index> {
        let email = told.email.as_ref()?.as_str()?;
        if let Some(user) = self.logins.identities.get(&told.identity) {
            return (!self.has_had_email(*user)).then_some(*user);
        }
        self.claimable_by_email(email)
    }

    /// Whether the user can log in by single sign-on.
    pub(in crate::chat) fn has_identity(&self, user: Index) -> bool {
        self.logins.identities.has_user(user)
    }

    pub(in crate::chat) fn is_known_identity(&self, identity: &str) -> bool {
        self.logins.identities.get(identity).is_some()
    }
}
