//! Sets of the entries of a segment.

use super::terms::Place;
use crate::search::deadline::Unread;

/// Has a bit for each entry of a segment, by its offset from the first.
#[derive(Clone)]
pub(in crate::search) struct Entries(Vec<u64>);

impl Entries {
    /// The empty set, for a segment of so many entries.
    pub(in crate::search) fn none(length: usize) -> Self {
        Self(vec![0; length.div_ceil(64)])
    }

    /// The empty set of the same segment.
    pub(in crate::search) fn emptied(&self) -> Self {
        Self(vec![0; self.0.len()])
    }

    /// This may add a few offsets beyond the segment's end, which have no terms.
    pub(super) fn fill(&mut self) {
        self.0.fill(u64::MAX);
    }

    pub(in crate::search) fn insert(&mut self, places: &[Place]) {
        for place in places {
            if let Some(bits) = self.0.get_mut(*place as usize >> 14) {
                *bits |= 1 << (place >> 8 & 63);
            }
        }
    }

    pub(in crate::search) fn remove(&mut self, offset: usize) {
        self.0[offset / 64] &= !(1 << (offset % 64));
    }

    pub(in crate::search) fn contains(&self, place: Place) -> bool {
        self.0.get(place as usize >> 14).is_some_and(|bits| bits >> (place >> 8 & 63) & 1 == 1)
    }

    pub(in crate::search) fn bytes(&self) -> usize {
        size_of_val(self.0.as_slice())
    }

    pub(in crate::search) fn count(&self) -> usize {
        self.0.iter().map(|bits| bits.count_ones() as usize).sum()
    }

    pub(in crate::search) fn combine(&mut self, other: &Self, how: impl Fn(u64, u64) -> u64) {
        self.0.iter_mut().zip(&other.0).for_each(|(bits, other)| *bits = how(*bits, *other));
    }

    /// Keeps those that `find` inserts into another set. It is not called if none are left.
    pub(super) fn narrow(
        &mut self,
        find: impl FnOnce(&Self, &mut Self) -> Result<(), Unread>,
    ) -> Result<(), Unread> {
        if self.0.iter().any(|bits| *bits != 0) {
            let mut found = self.emptied();
            find(self, &mut found)?;
            self.combine(&found, |left, found| left & found);
        }
        Ok(())
    }

    /// Passes on the offsets, ascending.
    pub(in crate::search) fn for_each(&self, mut each: impl FnMut(usize)) {
        for (number, mut bits) in self.0.iter().copied().enumerate() {
            while bits != 0 {
                each(number * 64 + bits.trailing_zeros() as usize);
                bits &= bits - 1;
            }
        }
    }
}
