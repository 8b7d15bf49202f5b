//! Finds the few items that may have a text, so that a rule need not look at all of them.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use papo_protocol::log::Index;

/// Ids by the hashes of their texts. Hashes can collide, so the caller must still compare the texts.
///
/// The texts are erasable. So a snapshot must leave this out, and applying an entry must not read it.
#[derive(Clone, Default)]
pub(super) struct Shortlist {
    by_hash: BTreeSet<(u64, Index)>,
    by_id: BTreeMap<Index, Box<[u64]>>,
    /// The hashes that several ids have.
    shared: BTreeSet<u64>,
}

impl Shortlist {
    /// Replaces all texts of an id. An empty text is an erased one, and is left out.
    pub(super) fn set<'a>(&mut self, id: Index, texts: impl IntoIterator<Item = &'a str>) {
        self.remove(id);
        let hashes: Box<[u64]> = texts.into_iter().filter(|text| !text.is_empty()).map(hash).collect();
        for hash in &hashes {
            self.by_hash.insert((*hash, id));
            if self.with_hash(*hash).nth(1).is_some() {
                self.shared.insert(*hash);
            }
        }
        if !hashes.is_empty() {
            self.by_id.insert(id, hashes);
        }
    }

    pub(super) fn remove(&mut self, id: Index) {
        for hash in self.by_id.remove(&id).unwrap_or_default() {
            self.by_hash.remove(&(hash, id));
            if self.with_hash(hash).nth(1).is_none() {
                self.shared.remove(&hash);
            }
        }
    }

    /// The ids that may have this text, ascending.
    pub(super) fn find<'a>(&'a self, text: &str) -> impl DoubleEndedIterator<Item = Index> + use<'a> {
        self.with_hash(hash(text))
    }

    /// The ids that may have a text in common with another one. Some come twice.
    pub(super) fn sharing(&self) -> impl Iterator<Item = Index> {
        self.shared.iter().flat_map(|hash| self.with_hash(*hash))
    }

    /// The ids that may have one of the texts that `id` has in another list, ascending.
    pub(super) fn find_like(&self, other: &Self, id: Index) -> BTreeSet<Index> {
        other.by_id.get(&id).into_iter().flatten().flat_map(|hash| self.with_hash(*hash)).collect()
    }

    fn with_hash(&self, hash: u64) -> impl DoubleEndedIterator<Item = Index> {
        self.by_hash.range((hash, 0)..=(hash, Index::MAX)).map(|(_, id)| *id)
    }

    #[cfg(test)]
    pub(super) fn has_same_hashes(&self, other: &Self) -> bool {
        self.by_hash == other.by_hash && self.by_id == other.by_id && self.shared == other.shared
    }
}

/// All shortlists are equal: a replica that learned the log later lacks the texts that were erased since.
impl PartialEq for Shortlist {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Shortlist {}

/// Leaves out the hashes, against which a guess could be checked.
impl fmt::Debug for Shortlist {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Shortlist")
    }
}

fn hash(text: &str) -> u64 {
    u64::from_le_bytes(*blake3::hash(text.as_bytes()).as_bytes().first_chunk().expect("a hash has 32 bytes"))
}
