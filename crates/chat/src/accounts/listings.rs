//! Which accounts a directory manages, and what it has last said about their access. Directories repeat themselves, so only a
//! change of their own value counts as a decision.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::log::Index;
use papo_protocol::operation::DirectoryStatus;
use serde::{Deserialize, Serialize};

use super::Accounts;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Listings {
    by_user: BTreeMap<Index, Listing>,
    /// The accounts that a directory has made, and that no message or import has touched.
    pub(crate) untouched: BTreeSet<Index>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Listing {
    status: Option<DirectoryStatus>,
    /// Whether the directory has listed the account again after deleting it.
    is_returning: bool,
    /// Whether the account was ever active under the directory. Otherwise the directory may mean another person.
    was_active: bool,
}

impl Listings {
    pub(super) fn remove(&mut self, user: Index) {
        self.by_user.remove(&user);
        self.untouched.remove(&user);
    }
}

impl Accounts {
    pub(crate) fn is_managed(&self, user: Index) -> bool {
        self.listings.by_user.get(&user).is_some_and(|it| it.status != Some(DirectoryStatus::Deleted))
    }

    pub(crate) fn directory_status(&self, user: Index) -> Option<DirectoryStatus> {
        self.listings.by_user.get(&user)?.status
    }

    /// Whether the directory has ended the user's access, so that it may give it back.
    pub(crate) fn is_suspended_by_directory(&self, user: Index) -> bool {
        self.listings.by_user.get(&user).is_some_and(|listing| {
            listing.was_active
                && listing.status.map_or(listing.is_returning, |it| it != DirectoryStatus::Active)
        })
    }

    pub(crate) fn set_directory_status(&mut self, user: Index, status: DirectoryStatus) {
        self.listing(user).status = Some(status);
    }

    /// Call it when a directory gives an account its user name.
    pub(crate) fn note_listed(&mut self, user: Index) {
        let is_removed = self.is_removed(user);
        let listing = self.listing(user);
        if listing.status.take_if(|status| *status == DirectoryStatus::Deleted).is_some() {
            listing.is_returning = is_removed;
        }
    }

    pub(crate) fn note_reactivation(&mut self, user: Index) {
        if let Some(listing) = self.listings.by_user.get_mut(&user) {
            listing.is_returning = false;
        }
    }

    fn listing(&mut self, user: Index) -> &mut Listing {
        let is_active = !self.is_removed(user);
        let listing = self.listings.by_user.entry(user).or_default();
        listing.was_active |= is_active;
        listing
    }

    pub(crate) fn note_blank(&mut self, user: Index) {
        self.listings.untouched.insert(user);
    }

    /// Call it when something is written by or to the user, or an import or a twin gives them a past.
    pub(crate) fn note_history(&mut self, user: Index) {
        self.listings.untouched.remove(&user);
    }
}
