use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::log::{Epoch, Index, LogEntry, Position};
use crate::voters::{DiskId, ServerName};

/// A write that a replica requests from the disk. Writes are carried out in the order in which they are
/// requested: when one is durable, so are all earlier ones.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiskWrite<E: LogEntry> {
    /// Drops all entries after `after` and appends `entries`, in one transaction: after a crash either all of
    /// it is there or nothing.
    Append {
        /// The last index to keep.
        after: Index,
        /// Consecutive entries from `after + 1`.
        entries: Vec<Arc<E>>,
        /// A lower bound of the commit index. After a restart, entries up to it are applied immediately.
        committed: Index,
    },
    /// Stores the highest epoch that this servidor has accepted. From then on it accepts no lower one.
    Vote(Vote),
    /// Gives the disk a new identity, because it was restored from an older copy and lost its newest writes.
    /// These may include votes.
    ReplaceDiskId(DiskId),
    /// Erases data so that none of it can be found on the disk any more. Erasing it twice is allowed.
    Erase(E::Erasure),
    /// Puts good copies in the places of damaged entries, in ascending order. It counts as done even if the disk cannot store them.
    Repair(Vec<Arc<E>>),
    /// Stores what damage has left behind, in place of the record before.
    NoteDamage(DamageRecord),
}

/// What a servidor must remember of damage to its log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DamageRecord {
    /// Where its log ended before its end was lost; the default once the log is as up to date again.
    pub owed: Position,
    /// The entries that are stored without an erasable part, because nobody had it.
    pub lost_texts: BTreeSet<Index>,
}

/// Raft's `currentTerm` and `votedFor`: the highest epoch that this servidor has accepted, and the candidate
/// or coordinator that it accepted in it. It accepts an epoch when it votes in it, and when it follows the
/// epoch's coordinator. It votes at most once per epoch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Vote {
    /// Raft's `currentTerm`.
    pub epoch: Epoch,
    /// The candidate that it voted for, or the coordinator that it follows; empty before the first.
    pub candidate: ServerName,
}
