//! A chat that was restored from an archive.
//!
//! It has the log of its original up to some entry, and goes on differently from there. The original may be alive, and its
//! clients may have seen later entries. So whatever is derived from a later index, such as a session or a file's id, must
//! differ between the two.

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ClusterId, Index};
use papo_replica::HistoryDigest;
use serde::{Deserialize, Serialize};

use super::Cluster;

/// Where the chat was restored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fork {
    /// The last entry that came from the archive.
    pub index: Index,
    /// The digest at that entry.
    pub digest: HistoryDigest,
    /// The time of that entry.
    pub until: WallTime,
    pub(crate) history: ClusterId,
    pub(crate) is_rehearsal: bool,
}

impl Cluster {
    /// The last restore from an archive, if there was one.
    pub fn fork(&self) -> Option<Fork> {
        self.forks.last().copied()
    }

    /// Whether this is a restored copy whose original may still be in use. It must then disturb nobody.
    pub fn is_rehearsal(&self) -> bool {
        self.fork().is_some_and(|fork| fork.is_rehearsal)
    }

    /// Like the cluster's id, but a restored copy has another one than its original.
    pub fn history(&self) -> Option<ClusterId> {
        self.history_at(Index::MAX)
    }

    /// The history in which an entry was written.
    pub(crate) fn history_at(&self, entry: Index) -> Option<ClusterId> {
        self.forks.iter().rfind(|fork| fork.index < entry).map(|fork| fork.history).or(self.id)
    }
}
