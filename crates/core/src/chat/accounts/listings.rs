//! Which accounts a directory manages, and what it has last said about their access. Directories repeat themselves, so only a
//! change of their own value counts as a decision.

use std::collections::{BTreeMap, BTreeSet};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::ChatState;
use crate::log::Index;

/// What a directory says about a person's access.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum DirectoryStatus {
    /// They may come in.
    Active,
    /// They may not.
    Inactive,
    /// The directory no longer has them.
    Deleted,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Listings {
    by_user: BTreeMap<Index, Listing>,
    /// The accounts that a directory has made, and that no message or import has touched.
    untouched: BTreeSet<Index>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Listing {
    /// Whose token the directory has.
    manager: Index,
    status: Option<DirectoryStatus>,
    /// Whether the directory seems to have deactivated the account. Before cluster version 4, the log has no status.
    seems_inactive: bool,
    /// Whether the account was ever active under the directory. Otherwise the directory may mean another person.
    was_active: bool,
}

impl Listings {
    pub(super) fn remove(&mut self, user: Index) {
        self.by_user.remove(&user);
        self.untouched.remove(&user);
    }
}

impl ChatState {
    pub(in crate::chat) fn is_managed(&self, user: Index) -> bool {
        self.accounts
            .listings
            .by_user
            .get(&user)
            .is_some_and(|it| it.status != Some(DirectoryStatus::Deleted))
    }

    pub(in crate::chat) fn directory_status(&self, user: Index) -> Option<DirectoryStatus> {
        self.accounts.listings.by_user.get(&user)?.status
    }

    /// Whether the directory has ended the user's access, so that it may give it back.
    pub(in crate::chat) fn is_suspended_by_directory(&self, user: Index) -> bool {
        self.accounts.listings.by_user.get(&user).is_some_and(|listing| {
            listing.was_active
                && listing.status.map_or(listing.seems_inactive, |it| it != DirectoryStatus::Active)
        })
    }

    pub(in crate::chat) fn set_directory_status(
        &mut self,
        manager: Index,
        user: Index,
        status: DirectoryStatus,
    ) {
        self.listing(manager, user).status = Some(status);
    }

    /// Call it when a directory gives an account its user name.
    pub(in crate::chat) fn note_listed(&mut self, manager: Index, user: Index) {
        let is_removed = self.is_removed(user);
        let listing = self.listing(manager, user);
        if listing.status.take_if(|status| *status == DirectoryStatus::Deleted).is_some() {
            listing.seems_inactive = is_removed;
        }
    }

    /// Call it before a deactivation that may be older than cluster version 4.
    pub(in crate::chat) fn note_deactivation_by(&mut self, author: Index, user: Index) {
        if let Some(listing) = self.accounts.listings.by_user.get_mut(&user) {
            listing.seems_inactive |= listing.manager == author;
        }
    }

    pub(in crate::chat) fn note_reactivation(&mut self, user: Index) {
        if let Some(listing) = self.accounts.listings.by_user.get_mut(&user) {
            listing.seems_inactive = false;
        }
    }

    fn listing(&mut self, manager: Index, user: Index) -> &mut Listing {
        let is_active = !self.is_removed(user);
        let listing = self.accounts.listings.by_user.entry(user).or_default();
        listing.manager = manager;
        listing.was_active |= is_active;
        listing
    }

    /// Whether a directory has made the account, and nothing would be lost or given away with it.
    pub(in crate::chat) fn is_blank(&self, user: Index) -> bool {
        self.accounts.listings.untouched.contains(&user) && self.is_claimable(user)
    }

    pub(in crate::chat) fn note_blank(&mut self, user: Index) {
        self.accounts.listings.untouched.insert(user);
    }

    /// Call it when something is written by or to the user, or an import gives them a past.
    pub(in crate::chat) fn note_history(&mut self, user: Index) {
        self.accounts.listings.untouched.remove(&user);
    }
}
