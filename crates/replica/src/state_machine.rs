//! What a replica needs from the application.
//!
//! A replica sees only an entry's header, its size, and whether it concerns the cluster. The rest of an entry, and its format on disk,
//! belong to the application.

use std::collections::BTreeSet;
use std::fmt::Debug;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::HistoryDigest;
use crate::clock::Lamport;
use crate::log::{Header, Index, LogEntry};
use crate::voters::ServerName;

/// The state that is replicated.
///
/// A write is [admitted](Self::admit) by the servidor that receives it, [made an entry](Self::make_entry) by the
/// coordinator, and [applied](Self::apply) by every servidor. Only applying may change what clients can observe.
pub trait StateMachine: Clone + Debug + Eq {
    /// An entry of the log.
    type Entry: LogEntry;
    /// A client's write on its way to the coordinator.
    type Write: Clone + Debug + Eq + Serialize + DeserializeOwned;
    /// Why an applied write changed nothing.
    type Refusal: Copy + Debug + Eq;
    /// Distinguishes a retry from another write with the same [`RequestKey`].
    type ContentHash: Copy + Debug;
    /// What the driver of every servidor gets for an applied entry.
    type Effect: Clone + Debug;
    /// What only the coordinator's driver gets for it. After a change of the coordinator it may be repeated or lost.
    type Publication: Clone + Debug;

    /// The first cluster version whose builds give copies of entries to a damaged servidor. Earlier ones are not asked.
    const LENDS_COPIES_SINCE: u32 = 0;

    /// Applies the next committed entry.
    ///
    /// The result must depend on the log alone. A write may be in the log more than once, and must take effect only the
    /// first time. [`Control`](crate::log::Control) entries are applied too: they change the [`Summary`].
    fn apply(&mut self, entry: &Self::Entry) -> Applied<Self>;

    /// Where the state stands. Called for every input, so it must be cheap.
    fn summary(&self) -> Summary<'_>;

    /// Describes a write.
    fn describe(write: &Self::Write) -> WriteInfo;

    /// Identifies a write that has just arrived, and may normalise it.
    fn admit(&self, write: &mut Self::Write) -> Admitted<Self>;

    /// Turns a write into the entry that the coordinator appends next. May return `None` if the log has it already.
    fn make_entry(&mut self, header: Header, write: Self::Write) -> Option<Self::Entry>;

    /// Reports that this servidor now coordinates, and which entries are not applied yet. Entries that it made in earlier
    /// epochs may have been dropped. Needed only if [`Self::make_entry`] remembers something.
    fn begin_epoch<'a>(&mut self, _unapplied: impl Iterator<Item = &'a Self::Entry>)
    where
        Self: 'a,
    {
    }

    /// The hash of the write that an applied entry holds.
    fn content_hash_of(&self, entry: &Self::Entry) -> Self::ContentHash;

    /// Whether both can belong to the same write. That is more than equality, because parts of an entry may be erased.
    fn may_match(one: Self::ContentHash, other: Self::ContentHash) -> bool;
}

/// Identifies a write across its retries.
pub type RequestKey = u128;

/// See [`StateMachine::summary`].
#[derive(Clone, Copy, Debug)]
pub struct Summary<'a> {
    /// The index of the last applied entry, 0 for none.
    pub last_applied: Index,
    /// The digest of the history up to there.
    pub digest: HistoryDigest,
    /// The highest cluster version that a control entry has set, 0 for none.
    pub cluster_version: u32,
    /// The founders, with the changes that were accepted since. The coordinator changes the voters towards them.
    pub desired_members: &'a BTreeSet<ServerName>,
}

/// See [`StateMachine::describe`].
#[derive(Clone, Copy, Debug, Default)]
pub struct WriteInfo {
    /// The approximate size in memory and on the wire, in bytes.
    pub size: usize,
    /// The client's Lamport clock.
    pub lamport: Lamport,
    /// It is not appended before the cluster has this version, because older builds could not read it.
    pub required_version: u32,
    /// Whether it belongs to a series whose client sends the next write before this one is answered, and needs them in order.
    pub is_ordered: bool,
}

/// See [`StateMachine::admit`].
#[derive(Debug)]
pub struct Admitted<S: StateMachine> {
    /// The key under which the write waits for its answer.
    pub key: RequestKey,
    /// The hash of its content.
    pub content_hash: S::ContentHash,
    /// The outcome that this key already has.
    pub recorded: Option<RecordedOutcome<S::Refusal>>,
}

/// See [`StateMachine::apply`].
#[derive(Debug)]
pub struct Applied<S: StateMachine> {
    /// The key under which the write was [admitted](Admitted::key); `None` if no client requested the entry.
    pub key: Option<RequestKey>,
    /// Its outcome. For a duplicate, that of the first entry.
    pub recorded: RecordedOutcome<S::Refusal>,
    /// What is now erased from the log, in memory and on the disk.
    pub erasures: Vec<<S::Entry as LogEntry>::Erasure>,
    /// For [`Output::Applied`](crate::replica::Output::Applied).
    pub effect: S::Effect,
    /// For [`Output::Publish`](crate::replica::Output::Publish).
    pub publication: Option<S::Publication>,
}

/// The result of applying an entry. A refusal is a result like any other: retries get it again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Outcome<R> {
    /// It took effect.
    Done,
    /// It is in the log, but changed nothing.
    Refused(R),
}

/// The remembered outcome of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedOutcome<R> {
    /// The entry that gave it its outcome.
    pub index: Index,
    /// The outcome.
    pub outcome: Outcome<R>,
}
