//! Messages between servidores.
//!
//! Every message arrives with its sender's [`ServerId`] (name and disk) and, once the sender has one, its
//! cluster. A new field or variant is an addition to the protocol.

use std::ops::RangeInclusive;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::HistoryDigest;
use crate::clock::WallTime;
use crate::log::{Epoch, Index, Position};
use crate::repair::Findings;
use crate::voters::ServerId;

/// One message from servidor to servidor.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Message<E, W> {
    /// Introduces the sender, and says where its log ends.
    Hello(Hello),
    /// The bootstrap entry, sent to every servidor that it names.
    BootstrapEntry(Arc<E>),
    /// Pre-vote (Ongaro 2014, §9.6): asks whether the receiver hears a coordinator.
    PreVote {
        /// Identifies the round, so that replies to an earlier one are ignored.
        round: u64,
    },
    /// The answer to [`Message::PreVote`].
    PreVoteReply {
        /// The round from the request.
        round: u64,
        /// Whether the sender hears no coordinator, or one that has stopped committing.
        granted: bool,
        /// The highest epoch that the sender has heard of.
        highest_epoch_seen: Epoch,
    },
    /// Bully (Garcia-Molina 1982): the sender wants to coordinate, and asks whether a higher rank can.
    Election {
        /// Identifies the round, so that replies to an earlier one are ignored.
        round: u64,
        /// The sender's rank for elections: 0 if it is to be removed from the voters.
        rank: u64,
        /// The end of the sender's log. A higher rank whose log is far behind does not answer.
        last: Position,
    },
    /// Bully's answer: the sender has a higher rank, and can coordinate.
    ElectionOk {
        /// The round from the request.
        round: u64,
    },
    /// Asks for a vote in a new epoch.
    RequestVote {
        /// The new epoch.
        epoch: Epoch,
        /// The sender's last position. Unlike in Raft, it is not compared with the voter's log; it only
        /// reveals a rolled-back disk.
        last: Position,
    },
    /// A vote. It is on the voter's disk before it is sent.
    VoteGranted(VoteGranted),
    /// Rejects a candidate or coordinator, because the sender has accepted a later epoch, or another
    /// candidate in the same one.
    EpochRejected {
        /// The epoch of the sender's last vote, as in [`Hello::epoch`].
        epoch: Epoch,
    },
    /// New entries and the commit index, broadcast by the coordinator. A follower that misses one uses
    /// [`Message::Fetch`].
    Batch(Batch<E>),
    /// Shows that the coordinator is alive, and how far its log goes.
    Heartbeat(Heartbeat),
    /// Acknowledges the part of the coordinator's log that the sender has on disk.
    Ack(Ack),
    /// Requests entries.
    Fetch {
        /// The sender's epoch. The reply is valid only in it.
        epoch: Epoch,
        /// Entries after this index are requested.
        after: Index,
    },
    /// The answer to [`Message::Fetch`].
    Fetched {
        /// The epoch from the request.
        epoch: Epoch,
        /// The position that `entries` follow.
        previous: Position,
        /// Consecutive entries, limited in number and size.
        entries: Vec<Arc<E>>,
    },
    /// Clients' writes, which the coordinator appends in this sequence.
    Submit(Submission<W>),
    /// Cristian's algorithm: asks the coordinator for the time.
    TimeRequest {
        /// The sender's monotonic clock, in nanoseconds. The reply returns it.
        sent: u64,
    },
    /// The coordinator's reply to [`Message::TimeRequest`].
    TimeReply {
        /// `sent` from the request.
        sent: u64,
        /// The agreed time.
        time: WallTime,
        /// The coordinator's monotonic clock at the time of the reply, in nanoseconds. Compared with
        /// [`Heartbeat::majority_confirmed_at`].
        replied_at: u64,
    },
    /// Asks the coordinator for leadership. The sender has a higher rank, lacks at most 1,000 entries
    /// (`MAX_COORDINATOR_LAG`), and has followed the coordinator for a while.
    RequestTransfer,
    /// Asks the receiver to campaign at once. The coordinator has stopped accepting writes.
    TransferLeadership {
        /// The coordinator's epoch. An offer from an older epoch has no effect.
        epoch: Epoch,
    },
    /// Tells the receiver that its disk once stored the committed log up to `known_durable`. If its log is
    /// shorter, the disk was rolled back and takes a new identity.
    DiskRolledBack {
        /// The index up to which the receiver's disk is known to have stored the committed log.
        known_durable: Index,
    },
    /// Asks how far the receiver is. The sender's disk is full, and it still answers reads.
    ExtentRequest {
        /// The sender's monotonic clock, in nanoseconds. The reply returns it.
        sent: u64,
    },
    /// The answer to [`Message::ExtentRequest`].
    ExtentReply {
        /// `sent` from the request.
        sent: u64,
        /// The index up to which the sender's log is on its disk.
        durable: Index,
        /// The sender has never applied a later entry.
        applied: Index,
    },
    /// [`Message::VoteGranted`] from a voter that knows the agreed time. A candidate that has just started
    /// does not, and would take a step of all clocks for the time that has passed while it was down.
    VoteWithTime {
        /// The vote.
        vote: VoteGranted,
        /// The voter's estimate of the agreed time.
        time: WallTime,
    },
    /// Asks for entries that are damaged on the sender's disk. See [`LENDS_COPIES_SINCE`](crate::StateMachine::LENDS_COPIES_SINCE).
    CopiesRequest(CopiesRequest),
    /// The answer to [`Message::CopiesRequest`].
    Copies(Copies<E>),
}

/// See [`Message::CopiesRequest`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CopiesRequest {
    /// The answer returns it.
    pub attempt: u64,
    /// The entries.
    pub range: RangeInclusive<Index>,
    /// Later positions in the sender's log, if it does not know the epochs of those entries.
    pub epoch_ends: Vec<Position>,
}

/// See [`Message::Copies`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Copies<E> {
    /// The number from the request.
    pub attempt: u64,
    /// How far the two logs are equal, as far as the request's `epoch_ends` show that.
    pub matches_up_to: Index,
    /// The copies lack whatever the entries up to this one erase.
    pub erased_up_to: Index,
    /// What the sender has of the first entries that were asked for.
    pub found: Findings<E>,
}

/// See [`Message::Submit`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Submission<W> {
    /// Sequence number. After a loss, the coordinator ignores submissions until the sender restarts at 0 with
    /// all waiting writes.
    pub sequence: u64,
    /// In order of arrival.
    pub writes: Vec<W>,
}

/// See [`Message::Hello`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Hello {
    /// The sender's rank: the one in the log or, before the log has one, the one that it was given. 0 means
    /// unknown. A servidor that is to be removed from the voters still reports its rank here.
    pub rank: u64,
    /// The end of the sender's log, even if it is damaged; the default position if its log is empty.
    pub last: Position,
    /// The epoch of the sender's last vote: Raft's `currentTerm`. Following a coordinator counts as a vote
    /// for it.
    pub epoch: Epoch,
    /// The highest cluster version that this build can apply.
    pub cluster_version: u32,
    /// A random number drawn when the process starts. It distinguishes two processes with the same name.
    pub incarnation: u64,
    /// The sender's own wall clock, uncorrected. Used for the median of the voters' clocks.
    pub wall: WallTime,
}

/// See [`Message::VoteGranted`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct VoteGranted {
    /// The epoch of the vote.
    pub epoch: Epoch,
    /// The end of the voter's log, all of it durable.
    pub last: Position,
    /// The voter's own wall clock, as in [`Hello::wall`].
    pub wall: WallTime,
    /// The index up to which the voter knows everything to be published.
    pub published: Index,
}

/// See [`Message::Batch`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Batch<E> {
    /// The coordinator's epoch.
    pub epoch: Epoch,
    /// The position before the first entry.
    pub previous: Position,
    /// The entries after `previous`. Empty if only the commit index has changed.
    pub entries: Vec<Arc<E>>,
    /// Followers commit up to here, as far as their log matches.
    pub commit: Index,
}

/// See [`Message::Heartbeat`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Heartbeat {
    /// The coordinator's epoch.
    pub epoch: Epoch,
    /// The end of the coordinator's log. A follower whose log is shorter has missed something.
    pub last: Position,
    /// Followers commit up to here, as far as their log matches.
    pub commit: Index,
    /// The index up to which everything is published.
    pub published: Index,
    /// The coordinator's monotonic clock, in nanoseconds. The acknowledgement returns it.
    pub sent: u64,
    /// The latest time at which a majority is known to have followed this coordinator, as for a leader lease.
    /// By the same clock as `sent`.
    pub majority_confirmed_at: u64,
    /// [`Heartbeat::sent`] of the last heartbeat that the receiver is known to have acknowledged. It shows
    /// the receiver whether its own messages arrive.
    pub last_acked_heartbeat: u64,
    /// How much of the committed log each disk is known to have stored. This exposes a rolled-back disk.
    pub known_durable: Vec<(ServerId, Index)>,
    /// The last index that the coordinator has applied, and the digest of its history up to there.
    #[serde(default)]
    pub applied: Option<(Index, HistoryDigest)>,
}

/// See [`Message::Ack`].
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Ack {
    /// The epoch of the coordinator whose log the sender has compared with its own.
    pub epoch: Epoch,
    /// Up to this index the sender's log matches the coordinator's, and is durable.
    pub match_index: Index,
    /// [`Heartbeat::sent`] of the last heartbeat received in that epoch; 0 before the first.
    pub heartbeat_sent_at: u64,
}
