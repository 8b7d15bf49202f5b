use std::ops::RangeInclusive;
use std::sync::Arc;

use crate::StateMachine;
use crate::clock::Instant;
use crate::log::{ClusterId, Index};
use crate::repair::Findings;
use crate::replica::Message;
use crate::voters::ServerId;

/// The driver's number for a client request that waits for its answer.
pub type RequestToken = u64;

/// The number of a write in the disk's queue.
pub type WriteId = u64;

/// An event for [`Replica::handle`](super::Replica::handle).
#[derive(Clone, Debug)]
pub enum Input<S: StateMachine> {
    /// A message came from another servidor.
    Received {
        /// The sender's name and disk.
        from: ServerId,
        /// The sender's cluster; `None` while its log is empty.
        cluster: Option<ClusterId>,
        /// Ignored if `cluster` is not this servidor's.
        message: Message<S::Entry, S::Write>,
    },
    /// A client made a request.
    Request(ReplicaRequest<S>),
    /// The client no longer waits for this request.
    CancelRequest(RequestToken),
    /// All writes up to this one are on the disk.
    Durable(WriteId),
    /// `true` when the disk is full, `false` when it accepts writes again.
    DiskFull(bool),
    /// The entries requested by [`Output::ReadLog`](super::Output::ReadLog), or none if they could not be
    /// read.
    LogRead {
        /// The number from the request.
        read: u64,
        /// Consecutive entries, starting at the requested index.
        entries: Vec<Arc<S::Entry>>,
    },
    /// The answer to [`Output::ExamineLog`](super::Output::ExamineLog).
    LogExamined {
        /// The number from the request.
        read: u64,
        /// What the disk has.
        found: Findings<S::Entry>,
    },
    /// The disk cannot read these entries. If that ends a read for the replica, report it before the result.
    Damaged(RangeInclusive<Index>),
    /// An operator wants another attempt at all damaged entries now.
    RetryRepairs,
    /// An operator gives up the lost text of this entry.
    ForgetLostText(Index),
    /// This servidor was given a rank.
    Rank(u64),
    /// An operator asks to raise the cluster version. The coordinator does so at once if all servidores
    /// support a newer one. Otherwise nothing happens, now or later: the operator may yet roll back.
    FinishUpgrade,
    /// The process is about to stop: transfer leadership, then accept no new requests.
    Stop,
    /// Time has passed. Due at [`Replica::deadline`](super::Replica::deadline) at the latest.
    Tick,
}

/// A client's request, and when it must be answered.
#[derive(Clone, Debug)]
pub struct ReplicaRequest<S: StateMachine> {
    /// Identifies the request in [`Output::Answer`](super::Output::Answer).
    pub token: RequestToken,
    /// When the client must have its answer.
    pub deadline: Instant,
    /// A read or a write.
    pub request: ClientRequest<S>,
}

/// A read or a write.
#[derive(Clone, Debug)]
pub enum ClientRequest<S: StateMachine> {
    /// Reads the state.
    Read {
        /// The state must include at least this index: the highest that the client has seen.
        min_index: Index,
    },
    /// Changes the state.
    Write(Box<S::Write>),
}
