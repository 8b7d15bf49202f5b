//! Remembers which requests were carried out, so that a retry takes effect only once.

pub(super) mod dedup_table;
pub(super) mod fingerprint;
pub(super) mod request_ring;

use papo_protocol::RequestKey;
use papo_protocol::log::Index;

use crate::{ChatState, RecordedOutcome};

impl ChatState {
    /// The outcome of a [user's](RequestKey::of_user) request, if it got one within the last 24 hours of log
    /// time (and up to an hour more).
    pub fn recall(&self, key: &RequestKey) -> Option<RecordedOutcome> {
        self.recall_attempt(*key, false)
    }

    /// The outcome of an earlier attempt of a write.
    pub fn recall_attempt(&self, key: RequestKey, is_import: bool) -> Option<RecordedOutcome> {
        if !self.cluster.rules().separates_import_ids() {
            return self.dedup_table.recall(key);
        }
        // Cluster version 1 remembered imports among the other requests.
        let of_version_1 = || {
            let earlier = is_import.then(|| self.dedup_table.recall_apart(key, false))?;
            earlier.filter(|earlier| !self.cluster.is_tracked(earlier.index))
        };
        self.dedup_table.recall_apart(key, is_import).or_else(of_version_1)
    }

    /// The index from which on every request is remembered.
    pub(super) fn requests_remembered_from(&self) -> Index {
        self.dedup_table.remembered_from()
    }

    /// How many request ids are remembered, besides those of imports.
    pub fn request_ids(&self) -> u64 {
        self.dedup_table.requests.len() as u64
    }

    /// The first entry from which the ids of all imported records are remembered; 0 if none of the last day is forgotten.
    pub const fn imports_remembered_from(&self) -> Index {
        self.dedup_table.imports_remembered_from()
    }
}
