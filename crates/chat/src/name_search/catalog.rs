//! The names that a search can find, in the orders in which it lists them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use papo_protocol::log::Index;
use papo_protocol::name_search::fold;

use super::signatures::Signatures;
use super::{ByName, NameMatcher};

/// What a search needs of a person or a channel. `K` tells their kinds apart.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Listing<K> {
    pub(crate) id: Index,
    pub(crate) kind: K,
    /// The folded name by which it is shown.
    pub(crate) shown: Arc<str>,
    /// Its first name, folded, if it is shown by another one.
    first: Option<Box<str>>,
    size: u32,
}

impl<K> Listing<K> {
    pub(crate) fn new(id: Index, kind: K, first_name: &str, later_name: Option<&str>) -> Self {
        let shown = fold(later_name.unwrap_or(first_name)).into();
        Self { id, kind, shown, first: later_name.map(|_| fold(first_name).into()), size: 0 }
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        [&*self.shown].into_iter().chain(self.first.as_deref())
    }

    fn place(&self) -> Place {
        (ByName(Arc::clone(&self.shown)), self.id)
    }
}

type Place = (ByName<Arc<str>>, Index);

/// The names are erasable. So a snapshot must leave this out, and applying an entry must not read it.
#[derive(Clone)]
pub(crate) struct Catalog<K> {
    slots: BTreeMap<Index, usize>,
    /// By their slots.
    listings: Vec<Option<Listing<K>>>,
    free_slots: Vec<usize>,
    signatures: Signatures,
    by_name: BTreeMap<K, BTreeSet<Place>>,
    /// Only those that have a size.
    by_size: BTreeMap<K, BTreeSet<(Reverse<u32>, Place)>>,
}

impl<K: Copy + Ord> Catalog<K> {
    /// Adds or replaces a listing, which then has no size. A search also finds it by its `description`.
    pub(crate) fn insert(&mut self, listing: Listing<K>, description: Option<&str>) {
        self.remove(listing.id);
        let slot = self.free_slots.pop().unwrap_or_else(|| {
            self.listings.push(None);
            self.listings.len() - 1
        });
        for text in listing.names().chain(description.map(fold).as_deref()) {
            self.signatures.add(slot, text);
        }
        self.by_name.entry(listing.kind).or_default().insert(listing.place());
        self.slots.insert(listing.id, slot);
        self.listings[slot] = Some(listing);
    }

    pub(crate) fn remove(&mut self, id: Index) {
        self.set_size(id, 0);
        let Some(slot) = self.slots.remove(&id) else { return };
        let listing = self.listings[slot].take().expect("a slot that is in use has a listing");
        self.by_name.entry(listing.kind).or_default().remove(&listing.place());
        self.signatures.clear(slot);
        self.free_slots.push(slot);
    }

    pub(crate) fn set_size(&mut self, id: Index, size: usize) {
        let Some(listing) = self.slots.get(&id).and_then(|slot| self.listings[*slot].as_mut()) else {
            return;
        };
        let order = self.by_size.entry(listing.kind).or_default();
        order.remove(&(Reverse(listing.size), listing.place()));
        listing.size = size.try_into().unwrap_or(u32::MAX);
        if size > 0 {
            order.insert((Reverse(listing.size), listing.place()));
        }
    }

    pub(crate) fn get(&self, id: Index) -> Option<&Listing<K>> {
        self.listings[*self.slots.get(&id)?].as_ref()
    }

    pub(crate) fn len(&self) -> usize {
        self.slots.len()
    }

    /// All ids, ascending.
    pub(crate) fn ids(&self) -> impl Iterator<Item = Index> {
        self.slots.keys().copied()
    }

    pub(crate) fn count(&self, kind: K) -> usize {
        self.by_name.get(&kind).map_or(0, BTreeSet::len)
    }

    /// The ids of one kind, in the order of their names.
    pub(crate) fn by_name(&self, kind: K) -> impl Iterator<Item = Index> {
        self.by_name.get(&kind).into_iter().flatten().map(|(_, id)| *id)
    }

    /// The ids of one kind that have a size: the largest first, and equal ones in the order of their names.
    pub(crate) fn by_size(&self, kind: K) -> impl Iterator<Item = Index> {
        self.by_size.get(&kind).into_iter().flatten().map(|(_, (_, id))| *id)
    }

    /// Every listing whose names or description fit, and a few others. They come in no order.
    pub(crate) fn candidates(&self, matcher: &NameMatcher) -> impl Iterator<Item = &Listing<K>> {
        self.signatures.candidates(&matcher.probe).filter_map(|slot| self.listings.get(slot)?.as_ref())
    }

    #[cfg(test)]
    pub(crate) fn has_same_names(&self, other: &Self) -> bool {
        self.ids().map(|id| self.get(id)).eq(other.ids().map(|id| other.get(id)))
    }
}

impl<K> Default for Catalog<K> {
    fn default() -> Self {
        let (slots, listings, free_slots, signatures, by_name, by_size) = Default::default();
        Self { slots, listings, free_slots, signatures, by_name, by_size }
    }
}

/// All catalogs are equal: a replica that learned the log later lacks the names that were erased since.
impl<K> PartialEq for Catalog<K> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<K> Eq for Catalog<K> {}

impl<K> fmt::Debug for Catalog<K> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Catalog")
    }
}
