use std::ops::RangeInclusive;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::log::{Index, LogEntry};

/// An entry as a disk returns it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredEntry<E> {
    /// The entry. Whatever cannot be erased from it is intact.
    pub entry: Arc<E>,
    /// False if an erasable part is damaged. That part is left out, as if it had been erased.
    pub is_whole: bool,
}

impl<E: LogEntry> StoredEntry<E> {
    /// The index of the entry.
    pub fn index(&self) -> Index {
        self.entry.header().index
    }
}

/// What a disk can read of some consecutive entries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Findings<E> {
    /// The entries that were looked for. A disk may stop early if they are large, but looks for at least one.
    pub range: RangeInclusive<Index>,
    /// Those that were found, in order.
    pub entries: Vec<StoredEntry<E>>,
}

impl<E: LogEntry> Findings<E> {
    /// What was found at this index.
    pub fn get(&self, index: Index) -> Option<&StoredEntry<E>> {
        let at = self.entries.binary_search_by_key(&index, StoredEntry::index).ok()?;
        Some(&self.entries[at])
    }

    /// The runs of entries that are missing, or not whole.
    pub fn damaged(&self) -> Vec<RangeInclusive<Index>> {
        let whole = self.entries.iter().filter(|stored| stored.is_whole).map(StoredEntry::index);
        let mut runs = Vec::new();
        let mut next = *self.range.start();
        for index in whole.chain([self.range.end() + 1]) {
            if index > next {
                runs.push(next..=index - 1);
            }
            next = index + 1;
        }
        runs
    }
}
