//! The cluster version, as far as the gateway has heard it.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};

use papo_client::query::QueryReply;
use papo_client::{Answer, Failure, Reason};

/// The version in the latest answer that had it, or 0. Clones share it.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownVersion(Arc<AtomicU32>);

impl KnownVersion {
    pub(crate) fn is_at_least(&self, version: u32) -> bool {
        self.0.load(Ordering::Relaxed) >= version
    }

    pub(super) fn note_answer(&self, answer: &Answer) {
        let version = match answer {
            Answer::Features(features) => features.cluster_version,
            Answer::Read(QueryReply::ChangedLists(changes)) => changes.cluster_version,
            _ => return,
        };
        self.0.store(version, Ordering::Relaxed);
    }

    /// A restore can lower the version while the gateway runs.
    pub(super) fn note_failure(&self, failure: &Failure) {
        if matches!(failure.reason, Reason::UpgradeUnfinished | Reason::UnknownService) {
            self.0.store(0, Ordering::Relaxed);
        }
    }
}
