//! The sets of which indexes are made, such as that of the tokens of each account.

use std::collections::BTreeSet;

use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

/// A relation between two kinds of ids, ordered by the first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Pairs(BTreeSet<(Index, u64)>);

impl Pairs {
    pub(crate) fn insert(&mut self, id: Index, item: u64) {
        self.0.insert((id, item));
    }

    pub(crate) fn remove(&mut self, id: Index, item: u64) {
        self.0.remove(&(id, item));
    }

    /// The items of an id, ascending.
    pub(crate) fn of(&self, id: Index) -> impl DoubleEndedIterator<Item = u64> {
        self.0.range((id, 0)..=(id, u64::MAX)).map(|(_, item)| *item)
    }

    /// Removes and returns them.
    pub(crate) fn take(&mut self, id: Index) -> Vec<u64> {
        self.0.extract_if((id, 0)..=(id, u64::MAX), |_| true).map(|(_, item)| item).collect()
    }
}

/// Adds an id to a set, or removes it.
pub(crate) fn set_membership(set: &mut BTreeSet<Index>, id: Index, is_member: bool) {
    if is_member {
        set.insert(id);
    } else {
        set.remove(&id);
    }
}
