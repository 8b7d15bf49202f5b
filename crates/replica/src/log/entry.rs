use std::fmt::Debug;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::Control;
use crate::HistoryDigest;
use crate::clock::{Lamport, WallTime};

/// The index of an entry in the log. The first is 1; 0 means "before the first entry".
pub type Index = u64;

/// A coordinator's term, as in Raft. A higher epoch overrules a lower one; 0 means none yet.
pub type Epoch = u64;

/// The epoch and index of an entry. If two logs hold the same position, they are equal up to it (Ongaro 2014,
/// §3.5, the log matching property). Positions compare by epoch first, as Raft does to find the more
/// up-to-date log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Position {
    /// The epoch in which the entry was appended.
    pub epoch: Epoch,
    /// Its index.
    pub index: Index,
}

/// What the coordinator gives every entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Header {
    /// Its index in the log.
    pub index: Index,
    /// The epoch in which a coordinator appended it. Later coordinators do not change it.
    pub epoch: Epoch,
    /// Strictly greater than the Lamport clock of every earlier entry.
    pub lamport: Lamport,
    /// The agreed time at which it was appended. It never decreases along the log.
    pub time: WallTime,
}

impl Header {
    /// Identifies the entry in every log.
    pub fn position(self) -> Position {
        Position { epoch: self.epoch, index: self.index }
    }
}

/// Access to an entry: a [`Header`], and either a [`Control`] or a client's write. The application defines the type, and
/// with it the bytes on the disk and on the wire.
pub trait LogEntry: Clone + Debug + Eq + Serialize + DeserializeOwned {
    /// Names a part of an entry that can be erased. It converts to the index of that entry.
    type Erasure: Copy + Debug + Eq + Into<Index>;

    /// Creates an entry that no client requested.
    fn from_control(header: Header, control: Control) -> Self;

    /// Its content, if that concerns the cluster itself.
    fn control(&self) -> Option<Control>;

    /// The header with which it was created.
    fn header(&self) -> Header;

    /// The approximate size in memory and on the wire, in bytes.
    fn approximate_size(&self) -> usize;

    /// A hash of everything that cannot be erased from it.
    fn fingerprint(&self) -> HistoryDigest;

    /// Erases a part. A servidor that catches up applies what is left, and must still reach the same state.
    fn erase(&mut self, what: Self::Erasure);
}
