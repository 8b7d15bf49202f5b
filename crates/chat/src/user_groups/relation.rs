//! Pairs that are found from both sides.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Relation<A: Ord, B: Ord> {
    by_first: BTreeMap<A, BTreeSet<B>>,
    /// Snapshots leave it out.
    #[serde(skip, default = "BTreeMap::new")]
    by_second: BTreeMap<B, BTreeSet<A>>,
}

impl<A: Ord, B: Ord> Default for Relation<A, B> {
    fn default() -> Self {
        Self { by_first: BTreeMap::new(), by_second: BTreeMap::new() }
    }
}

impl<A: Copy + Ord, B: Copy + Ord> Relation<A, B> {
    /// Call it after reading a snapshot.
    pub(super) fn build_index(&mut self) {
        for (first, seconds) in &self.by_first {
            for second in seconds {
                self.by_second.entry(*second).or_default().insert(*first);
            }
        }
    }

    pub(super) fn insert(&mut self, first: A, second: B) {
        self.by_first.entry(first).or_default().insert(second);
        self.by_second.entry(second).or_default().insert(first);
    }

    pub(super) fn remove(&mut self, first: A, second: B) {
        remove_from(&mut self.by_first, first, second);
        remove_from(&mut self.by_second, second, first);
    }

    /// Removes all pairs with this second part, and returns their first parts.
    pub(super) fn take(&mut self, second: B) -> BTreeSet<A> {
        let firsts = self.by_second.remove(&second).unwrap_or_default();
        for first in &firsts {
            remove_from(&mut self.by_first, *first, second);
        }
        firsts
    }

    pub(super) fn has(&self, first: A, second: B) -> bool {
        self.by_first.get(&first).is_some_and(|seconds| seconds.contains(&second))
    }

    /// The second parts of the pairs with this first one, ascending.
    pub(super) fn of(&self, first: A) -> impl Iterator<Item = B> {
        self.by_first.get(&first).into_iter().flatten().copied()
    }

    /// The first parts of the pairs with this second one, ascending.
    pub(super) fn with(&self, second: B) -> impl Iterator<Item = A> {
        self.by_second.get(&second).into_iter().flatten().copied()
    }

    /// The same, above that first part.
    pub(super) fn with_after(&self, second: B, after: A) -> impl Iterator<Item = A> {
        let later = (Bound::Excluded(after), Bound::Unbounded);
        self.by_second.get(&second).into_iter().flat_map(move |firsts| firsts.range(later)).copied()
    }

    pub(super) fn count_with(&self, second: B) -> usize {
        self.by_second.get(&second).map_or(0, BTreeSet::len)
    }

    /// Each second part once, ascending.
    pub(super) fn seconds(&self) -> impl Iterator<Item = B> {
        self.by_second.keys().copied()
    }
}

fn remove_from<K: Copy + Ord, V: Copy + Ord>(sets: &mut BTreeMap<K, BTreeSet<V>>, key: K, value: V) {
    if sets.get_mut(&key).is_some_and(|set| set.remove(&value) && set.is_empty()) {
        sets.remove(&key);
    }
}
