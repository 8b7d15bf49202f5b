use std::ops::RangeInclusive;
use std::sync::Arc;

use crate::log::{DiskWrite, Epoch, Index};
use crate::replica::{Hello, Message, RequestToken, WriteId};
use crate::voters::{ServerId, ServerName};
use crate::{Outcome, StateMachine};

/// An action for the driver.
#[derive(Clone, Debug)]
pub enum Output<S: StateMachine> {
    /// Send a message to one servidor. It may get lost.
    Send {
        /// The receiver.
        to: ServerName,
        /// What to send.
        message: Message<S::Entry, S::Write>,
    },
    /// Send this Hello to every known servidor, and to every configured address whose servidor is unknown.
    SendHello(Hello),
    /// Send a message to all servidores at once, over the publishing socket. It may get lost.
    Broadcast(Message<S::Entry, S::Write>),
    /// Add a write to the disk's queue. Once it is durable, report [`Input::Durable`](super::Input::Durable).
    Persist {
        /// The write's number: one more than that of the write before.
        id: WriteId,
        /// What to write.
        write: DiskWrite<S::Entry>,
    },
    /// Read entries from the disk, and return them in [`Input::LogRead`](super::Input::LogRead).
    ReadLog {
        /// The number to return with the entries.
        read: u64,
        /// The first index to read.
        from: Index,
        /// The most entries to read. Fewer are enough if they are large, or if the next one is damaged.
        count: usize,
    },
    /// Read whatever can be read of these entries, and return that in [`Input::LogExamined`](super::Input::LogExamined).
    ExamineLog {
        /// The number to return with the result.
        read: u64,
        /// The entries.
        range: RangeInclusive<Index>,
    },
    /// Answer a client.
    Answer {
        /// The token of the request.
        token: RequestToken,
        /// What to answer.
        answer: Answer<S::Refusal>,
    },
    /// Pass on the effects of applied entries, in log order. It precedes every answer that lets a client read them.
    Applied(Vec<S::Effect>),
    /// Publish this to clients.
    Publish(S::Publication),
    /// Announce to clients that this servidor coordinates. Repeated regularly, since publications get lost.
    Announce {
        /// The coordinator's epoch.
        epoch: Epoch,
    },
    /// Tell those who route requests which requests this servidor accepts.
    Availability(Availability),
    /// Report an event to the operator.
    Notice(Notice<S::Entry>),
}

/// The answer to a client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer<R> {
    /// The write was appended to the log and applied.
    Written {
        /// Whether it was carried out or refused.
        outcome: Outcome<R>,
        /// Its index in the log. A retry gets the index of the first attempt.
        index: Index,
    },
    /// The request id was already used for a different request. This one had no effect.
    IdReused,
    /// The state may be read now: it contains everything that the client has seen.
    Readable,
    /// This servidor cannot answer, and this attempt had no effect. Another servidor may be able to answer.
    NotServing,
    /// Too many requests are waiting here.
    Overloaded,
    /// The deadline passed. The write may be in the log already, or may still be appended.
    Unknown,
    /// The deadline passed, and this attempt had no effect.
    TimedOut,
    /// Some servidores run a release that does not know this kind of request. It had no effect.
    UnsupportedByCluster,
    /// The client claims to have seen an index beyond the end of the log.
    BeyondLog {
        /// The last index of the log.
        last: Index,
    },
}

/// Which requests this servidor accepts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Availability {
    /// None: it is no voter, lacks entries that others have, or has not served since it started.
    #[default]
    #[strum(serialize = "withdrawn")]
    Unavailable,
    /// Only reads, which it answers from what it has applied. It hears no coordinator, its disk accepts no
    /// writes, or it has just become the coordinator and has yet to apply an entry of its epoch.
    ReadOnly,
    /// All requests.
    Serving,
    /// No new requests, except at a coordinator that has not yet transferred leadership.
    Draining,
}

/// An event for logs and metrics.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice<E> {
    /// The cluster was founded.
    Founded(Arc<E>),
    /// No coordinator has been heard for a while.
    Suspected,
    /// This servidor became a candidate in this epoch.
    Campaigns(Epoch),
    /// This servidor became coordinator of this epoch.
    Coordinates(Epoch),
    /// This servidor follows another one as coordinator.
    Follows(ServerId, Epoch),
    /// This servidor stopped coordinating.
    SteppedDown(StepDownReason),
    /// Leadership is being transferred to another servidor.
    TransfersLeadership(ServerName),
    /// A message came from a servidor of another cluster.
    OtherCluster(ServerId),
    /// Another process uses this servidor's name.
    NameTaken(ServerId),
    /// This disk once stored more of the log than it does now. It continues under a new identity, as a
    /// learner.
    DiskRolledBack,
    /// The coordinator has other entries up to this index, which is committed here. Possible only if disks were
    /// restored from copies of different ages. This servidor must stop.
    HistoryDiffers(ServerId, Index),
    /// This coordinator appended a change of the voters, or of the cluster version.
    ConfigurationChanged(Arc<E>),
    /// This servidor was configured to found a cluster, but another one already has a log. It learns that log
    /// instead.
    AlreadyFounded(ServerId),
    /// The agreed time is this many nanoseconds ahead of the voters' clocks (behind them if negative), and is
    /// being corrected.
    WrongTime(i64),
    /// Two coordinators claim the same epoch. Possible only if a disk lost a stored vote.
    RivalCoordinator(ServerId, Epoch),
    /// Damaged entries on this disk were replaced by good copies.
    Mended {
        /// Where their run began.
        first: Index,
        /// How many they are.
        count: u64,
    },
    /// Nobody has this committed entry.
    EntryLost(Index),
    /// Nobody has an erasable part of this entry. It is treated as erased.
    TextLost(Index),
}

/// Why a coordinator stopped coordinating.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, strum::IntoStaticStr, strum::VariantArray)]
#[strum(serialize_all = "snake_case")]
pub enum StepDownReason {
    /// There is a higher epoch.
    #[strum(serialize = "overruled")]
    HigherEpoch,
    /// A majority has sent no acknowledgements for too long.
    NoMajority,
    /// The disk is full, or takes too long for a write.
    Disk,
    /// It is no longer a voter.
    Removed,
}
