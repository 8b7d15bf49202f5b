//! Finds accounts without looking at all of them.
//!
//! The indexes follow from the rest of [`Accounts`]. Snapshots leave them out, and loading builds them again.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::Trace;
use papo_protocol::accounts::directory::fold_user_name;
use papo_protocol::log::Index;
use papo_protocol::query::AccountKind;

use super::Accounts;
use super::directory::PersonId;
use super::spellings::Spellings;
use crate::pairs::{Pairs, set_membership};
use crate::shortlist::Shortlist;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Indexes {
    /// Has the folded names of each account, the traces that it keeps, and those of its address and its `externalId`.
    pub(crate) shortlist: Shortlist,
    pub(crate) spellings: Spellings,
    pub(super) admins: BTreeSet<Index>,
    /// The listed accounts that have a password.
    pub(crate) with_password: BTreeSet<Index>,
    pub(super) bots_by_owner: Pairs,
    /// The channels decide who is a guest, and report it here.
    guests: BTreeSet<Index>,
    /// The accounts that may have become active, or ceased to be. The channels take them, so it is empty between entries.
    changed: BTreeSet<Index>,
    pub(super) person_ids: BTreeMap<Index, PersonId>,
    /// The people whom a directory sees, the oldest first. A directory pages through them by their positions.
    pub(crate) directory: Vec<(PersonId, Index)>,
}

impl Accounts {
    pub(super) fn build_indexes(&mut self) {
        let person_ids = self.directory.people.iter().map(|(id, user)| (*user, *id)).collect();
        let guests = std::mem::take(&mut self.indexes.guests);
        self.indexes = Indexes { person_ids, guests, ..Indexes::default() };
        for bot in self.bots().collect::<Vec<_>>() {
            if let Some(owner) = self.owner_of_bot(bot) {
                self.indexes.bots_by_owner.insert(owner, bot);
            }
        }
        let users: BTreeSet<_> = self.by_user.keys().copied().chain(self.names.listed()).collect();
        for user in users {
            self.reindex(user);
            self.note_if_numbered(user);
        }
        self.indexes.changed.clear();
    }

    pub(crate) fn index_guest(&mut self, user: Index, is_guest: bool) {
        set_membership(&mut self.indexes.guests, user, is_guest);
        self.indexes.changed.insert(user);
        self.reindex_spelling(user);
    }

    /// The accounts that may have become active or a guest since the last call, or ceased to be. A bot depends on its owner.
    pub(crate) fn take_changed(&mut self) -> BTreeSet<Index> {
        let changed = std::mem::take(&mut self.indexes.changed);
        changed.into_iter().flat_map(|user| self.bots_of(user).chain([user])).collect()
    }

    /// Call it after changing an account's state, kind, role, listing, address, traces or entry in the directory.
    pub(super) fn reindex(&mut self, user: Index) {
        self.reindex_texts(user);
        self.reindex_spelling(user);
        let has_password = self.names.is_listed(user) && self.password(user).is_some();
        set_membership(&mut self.indexes.with_password, user, has_password);
        let (had_admin, is_admin) = (self.has_admin(), self.is_admin(user));
        set_membership(&mut self.indexes.admins, user, is_admin);
        self.indexes.changed.insert(user);
        // Administrators inherit bots.
        if self.has_admin() != had_admin {
            self.indexes.changed.extend(self.bots.keys());
        }
        let Some(&id) = self.indexes.person_ids.get(&user) else { return };
        match (self.indexes.directory.binary_search(&(id, user)), self.is_in_directory(user)) {
            (Err(place), true) => self.indexes.directory.insert(place, (id, user)),
            (Ok(place), false) => _ = self.indexes.directory.remove(place),
            _ => {}
        }
    }

    /// Call it after changing a display name or a profile.
    pub(super) fn reindex_spelling(&mut self, user: Index) {
        if !self.names.is_listed(user) {
            return self.indexes.spellings.remove(user);
        }
        let kind = if self.is_removed(user) {
            AccountKind::Deactivated
        } else if self.is_bot(user) {
            AccountKind::Bot
        } else if self.indexes.guests.contains(&user) {
            AccountKind::Guest
        } else {
            AccountKind::Person
        };
        let values = self.profile_fields.values(user).map(|(_, value)| value);
        let description = self.directory.email(user).into_iter().chain(values).collect::<Vec<_>>().join(" ");
        self.indexes.spellings.set(
            user,
            kind,
            self.names.display(user),
            self.profiles.name(user),
            &description,
        );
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
