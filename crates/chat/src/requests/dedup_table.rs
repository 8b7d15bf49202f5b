use std::collections::VecDeque;
use std::sync::Arc;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::{Refusal, RequestKey};
use serde::{Deserialize, Serialize};

use super::request_ring::{BLOCK, RequestRing};
use crate::RequestBlock;

/// How many full hours an id is remembered.
const HOURS: i64 = 24;
const HOUR: i64 = 3_600_000_000_000;

/// How many ids of imported records are remembered at least. An import brings years of messages within an hour.
pub const IMPORTS_REMEMBERED: usize = 64 * BLOCK;

/// The remembered outcome of a request.
pub type RecordedOutcome = papo_replica::RecordedOutcome<Refusal>;

/// The requests of the last 24 hours of log time.
///
/// They are forgotten one hour of log time at a time, once the end of that hour is 24 hours ago. The log is
/// ordered by time, so an hour is a range of indices. Forgetting one raises [`DedupTable::first_remembered`].
/// Requests below it are unknown, even if their slots have not been cleared yet. So every replica forgets the
/// same requests at the same entry, and clearing can be gradual: one block with each applied entry.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DedupTable {
    pub(crate) requests: RequestRing,
    imports: RequestRing,
    /// The hours remembered (counted from the Unix epoch), each with the first entry applied in it.
    hour_starts: VecDeque<(i64, Index)>,
    /// The first entry whose request is remembered.
    first_remembered: Index,
    /// The entry after the last import that was forgotten to make room.
    first_import: Index,
}

impl DedupTable {
    /// Seeds the hash with a secret.
    ///
    /// # Panics
    /// If ids are already remembered.
    pub(crate) fn reseed(&mut self, secret: &[u8]) {
        assert_eq!(self.requests.len(), 0, "the cluster is founded before anything is remembered");
        // FNV-1a is enough: the secret is random already, and only has to be folded.
        let seed = secret.iter().fold(0xcbf2_9ce4_8422_2325, |seed: u64, byte| {
            (seed ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3)
        });
        (self.requests.seed, self.imports.seed) = (seed, seed);
    }

    /// Advances to the entry `index` at `time`, and forgets requests that are too old by then. A time before
    /// that of an earlier entry counts as the earlier entry's time.
    pub(crate) fn advance(&mut self, index: Index, time: WallTime) {
        let hour = time.as_nanos().div_euclid(HOUR);
        if self.hour_starts.back().is_none_or(|(latest, _)| *latest < hour) {
            self.hour_starts.push_back((hour, index));
            while self.hour_starts.front().is_some_and(|(oldest, _)| *oldest < hour - HOURS) {
                self.hour_starts.pop_front();
            }
            self.first_remembered = self.hour_starts.front().map_or(index, |(_, first)| *first);
        }
        for ring in [&mut self.requests, &mut self.imports] {
            if ring.end_of_oldest_block().is_some_and(|end| end < self.first_remembered) {
                ring.drop_oldest_block();
            }
        }
    }

    /// What is remembered of the request `key`.
    pub(crate) fn recall(&self, key: RequestKey) -> Option<RecordedOutcome> {
        let mut found = [&self.requests, &self.imports].into_iter().filter_map(|ring| ring.find(key));
        found.find(|recorded| recorded.index >= self.first_remembered)
    }

    /// The same among either the imported records or the other requests.
    pub(crate) fn recall_apart(&self, key: RequestKey, is_import: bool) -> Option<RecordedOutcome> {
        let ring = if is_import { &self.imports } else { &self.requests };
        ring.find(key).filter(|recorded| recorded.index >= self.first_remembered)
    }

    /// Remembers a request that is not remembered yet.
    pub(crate) fn remember(&mut self, key: RequestKey, recorded: RecordedOutcome) {
        self.requests.push(key, recorded);
    }

    /// The same for an imported record, which is also forgotten when many others have followed it.
    pub(crate) fn remember_import(&mut self, key: RequestKey, recorded: RecordedOutcome) {
        self.imports.push(key, recorded);
        if self.imports.len() >= IMPORTS_REMEMBERED + BLOCK {
            self.first_import = self.imports.end_of_oldest_block().map_or(0, |end| end + 1);
            self.imports.drop_oldest_block();
        }
    }

    /// The index from which on every request is remembered.
    pub(crate) fn remembered_from(&self) -> Index {
        self.first_remembered.max(self.first_import)
    }

    pub(crate) const fn imports_remembered_from(&self) -> Index {
        if self.first_import > self.first_remembered { self.first_import } else { 0 }
    }

    pub(crate) fn blocks(&self) -> Vec<Arc<RequestBlock>> {
        self.requests.blocks().chain(self.imports.blocks()).cloned().collect()
    }

    /// Completes a table that was read from a snapshot. Returns `None` if a block is missing or damaged.
    pub(crate) fn load(&mut self, read: &dyn Fn(&str) -> Option<Vec<u8>>) -> Option<()> {
        self.requests.load(read)?;
        self.imports.load(read)
    }

    /// How many hours are remembered.
    #[cfg(test)]
    pub(crate) fn hours(&self) -> usize {
        self.hour_starts.len()
    }
}
