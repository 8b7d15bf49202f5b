//! Finds accounts without looking at all of them.
//!
//! The indexes follow from the rest of [`Accounts`]. Snapshots leave them out, and loading builds them again.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::Trace;
use papo_protocol::accounts::directory::fold_user_name;
use papo_protocol::log::Index;

use super::Accounts;
use super::credentials::AccountState;
use super::directory::PersonId;
use super::spellings::Spellings;
use crate::shortlist::Shortlist;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Indexes {
    /// Has the folded names of each account, the traces that it keeps, and those of its address and its `externalId`.
    pub(crate) shortlist: Shortlist,
    pub(crate) spellings: Spellings,
    pub(super) admins: BTreeSet<Index>,
    pub(super) person_ids: BTreeMap<Index, PersonId>,
    /// The people whom a directory sees, the oldest first. A directory pages through them by their positions.
    pub(crate) directory: Vec<(PersonId, Index)>,
}

impl Accounts {
    pub(super) fn build_indexes(&mut self) {
        let person_ids = self.directory.people.iter().map(|(id, user)| (*user, *id)).collect();
        self.indexes = Indexes { person_ids, ..Indexes::default() };
        let users: BTreeSet<_> = self.by_user.keys().copied().chain(self.names.listed()).collect();
        for user in users {
            self.reindex(user);
        }
    }

    /// Call it after changing an account's state, role, listing, address, traces or entry in the directory.
    pub(super) fn reindex(&mut self, user: Index) {
        self.reindex_texts(user);
        self.reindex_spelling(user);
        if self.is_admin(user) {
            self.indexes.admins.insert(user);
        } else {
            self.indexes.admins.remove(&user);
        }
        let Some(&id) = self.indexes.person_ids.get(&user) else { return };
        match (self.indexes.directory.binary_search(&(id, user)), self.is_in_directory(user)) {
            (Err(place), true) => self.indexes.directory.insert(place, (id, user)),
            (Ok(place), false) => _ = self.indexes.directory.remove(place),
            _ => {}
        }
    }

    /// Call it after changing a display name.
    pub(super) fn reindex_spelling(&mut self, user: Index) {
        if !self.names.is_listed(user) {
            return self.indexes.spellings.remove(user);
        }
        let is_deactivated = self.state(user) == Some(&AccountState::Expelled);
        self.indexes.spellings.set(user, self.names.display(user), self.profiles.name(user), is_deactivated);
    }

    fn reindex_texts(&mut self, user: Index) {
        let [user_name, external_id, _] = self.directory.entry(user);
        let texts = [
            self.names.is_listed(user).then(|| fold_user_name(self.names.display(user))),
            user_name.map(fold_user_name),
            external_id.map(|id| Trace::ExternalId.of(id)),
            self.directory.email(user).map(|address| Trace::Address.of(address)),
        ];
        let texts = texts.iter().flatten().map(String::as_str);
        self.indexes.shortlist.set(user, texts.chain(self.traces.all_of(user)));
    }
}
