//! Who has joined which channel.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::log::Index;

/// The pairs of a user and a channel that the user has joined, in both orders.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Memberships {
    by_user: BTreeSet<(Index, Index)>,
    by_channel: BTreeSet<(Index, Index)>,
}

impl Memberships {
    /// Returns whether the user is a new member.
    pub(super) fn insert(&mut self, user: Index, channel: Index) -> bool {
        self.by_channel.insert((channel, user));
        self.by_user.insert((user, channel))
    }

    pub(super) fn remove(&mut self, user: Index, channel: Index) {
        self.by_channel.remove(&(channel, user));
        self.by_user.remove(&(user, channel));
    }

    pub(super) fn contains(&self, user: Index, channel: Index) -> bool {
        self.by_user.contains(&(user, channel))
    }

    /// Ascending by id.
    pub(super) fn channels_of(&self, user: Index) -> impl Iterator<Item = Index> {
        paired_with(&self.by_user, user)
    }

    /// Ascending by id.
    pub(super) fn members_of(&self, channel: Index) -> impl Iterator<Item = Index> {
        paired_with(&self.by_channel, channel)
    }
}

fn paired_with(pairs: &BTreeSet<(Index, Index)>, first: Index) -> impl Iterator<Item = Index> {
    pairs.range((first, 0)..=(first, Index::MAX)).map(|(_, second)| *second)
}
