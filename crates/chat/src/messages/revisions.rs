//! Which messages are edited or deleted, in about ten bytes each.

use std::collections::BTreeMap;

use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

const OFFSET_BITS: u32 = 12;
const OFFSET: u64 = (1 << OFFSET_BITS) - 1;

/// A map from messages to the edit that holds their text, or to `None` if they are deleted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Revisions {
    /// By the upper bits of the message, sorted by its lower bits: the edit, or 0, followed by those bits. None is empty.
    ranges: BTreeMap<u64, Vec<u64>>,
    len: usize,
}

impl Revisions {
    #[allow(clippy::option_option, reason = "it is a map whose values are options")]
    pub(crate) fn get(&self, message: Index) -> Option<Option<Index>> {
        let range = self.ranges.get(&(message >> OFFSET_BITS))?;
        let edit = range[position(range, message).ok()?] >> OFFSET_BITS;
        Some((edit != 0).then_some(edit))
    }

    pub(crate) fn insert(&mut self, message: Index, edit: Option<Index>) {
        let item = edit.unwrap_or(0) << OFFSET_BITS | message & OFFSET;
        let range = self.ranges.entry(message >> OFFSET_BITS).or_default();
        match position(range, message) {
            Ok(at) => range[at] = item,
            Err(at) => {
                // Doubling would leave many ranges half empty.
                if range.len() == range.capacity() {
                    range.reserve_exact(range.len() / 4 + 1);
                }
                range.insert(at, item);
                self.len += 1;
            }
        }
    }

    pub(crate) fn remove(&mut self, message: Index) {
        let Some(range) = self.ranges.get_mut(&(message >> OFFSET_BITS)) else { return };
        let Ok(at) = position(range, message) else { return };
        range.remove(at);
        self.len -= 1;
        if range.is_empty() {
            self.ranges.remove(&(message >> OFFSET_BITS));
        }
    }

    /// About how many bytes of memory it takes.
    pub(crate) const fn memory(&self) -> u64 {
        self.len as u64 * 10
    }
}

fn position(range: &[u64], message: Index) -> Result<usize, usize> {
    range.binary_search_by_key(&(message & OFFSET), |item| item & OFFSET)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_behaves_like_a_map() {
        let (mut revisions, mut map) = (Revisions::default(), BTreeMap::new());
        let mut random = fastrand::Rng::with_seed(1);
        let messages = || (4080..4110).chain([1, Index::MAX]);
        for _ in 0..1000 {
            let message = random.choice(messages().collect::<Vec<_>>()).expect("there are some");
            let edit = random.bool().then(|| random.u64(1..1 << 50));
            if random.u8(..3) == 0 {
                revisions.remove(message);
                map.remove(&message);
            } else {
                revisions.insert(message, edit);
                map.insert(message, edit);
            }
            assert!(messages().all(|message| revisions.get(message) == map.get(&message).copied()));
            assert_eq!(revisions.len, map.len());
        }
    }
}
