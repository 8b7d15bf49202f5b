//! Who has joined which channel.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::log::Index;

/// The pairs of a user and a channel that the user has joined, in both orders.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::chat) struct Memberships {
    by_user: BTreeSet<(Index, Index)>,
    /// Only channels that have members.
    by_channel: BTreeMap<Index, BTreeSet<Index>>,
}

impl Memberships {
    /// Returns whether the user is a new member.
    pub(in crate::chat) fn insert(&mut self, user: Index, channel: Index) -> bool {
        self.by_channel.entry(channel).or_default().insert(user);
        self.by_user.insert((user, channel))
    }

    pub(in crate::chat) fn remove(&mut self, user: Index, channel: Index) {
        if self
            .by_channel
            .get_mut(&channel)
            .is_some_and(|members| members.remove(&user) && members.is_empty())
        {
            self.by_channel.remove(&channel);
        }
        self.by_user.remove(&(user, channel));
    }

    pub(in crate::chat) fn contains(&self, user: Index, channel: Index) -> bool {
        self.by_user.contains(&(user, channel))
    }

    /// Ascending by id.
    pub(in crate::chat) fn channels_of(&self, user: Index) -> impl Iterator<Item = Index> {
        self.by_user.range((user, 0)..=(user, Index::MAX)).map(|(_, channel)| *channel)
    }

    /// Ascending by id.
    pub(in crate::chat) fn members_of(&self, channel: Index) -> impl Iterator<Item = Index> {
        self.by_channel.get(&channel).into_iter().flatten().copied()
    }

    pub(in crate::chat) fn count(&self, channel: Index) -> usize {
        self.by_channel.get(&channel).map_or(0, BTreeSet::len)
    }
}
