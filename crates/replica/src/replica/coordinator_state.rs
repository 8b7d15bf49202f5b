//! The coordinator's state, which lasts for one epoch.

use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;

use crate::StateMachine;
use crate::clock::{Instant, Now, WallTime};
use crate::log::{Epoch, Index, Position};
use crate::voters::ServerId;

/// The state of a servidor that coordinates.
#[derive(Debug)]
pub(super) struct Coordinator<S: StateMachine> {
    pub(super) epoch: Epoch,
    pub(super) since: Instant,
    pub(super) since_wall: WallTime,
    /// The index of the empty entry with which the epoch began.
    pub(super) noop_index: Index,
    pub(super) progress: BTreeMap<ServerId, Progress>,
    /// The position of the last entry that was broadcast. At first, the end of the inherited log.
    pub(super) sent: Position,
    /// The last commit index that was broadcast.
    pub(super) broadcast_commit: Index,
    pub(super) next_heartbeat: Instant,
    pub(super) next_membership_check: Instant,
    pub(super) next_announcement: Instant,
    /// The sequence number of the next submission of the writes that arrived here; `None` before the first.
    pub(super) next_submission: Option<u64>,
    /// The next sequence number that is expected from each servidor.
    pub(super) expected_submissions: BTreeMap<ServerId, u64>,
    pub(super) transfer: Option<LeadershipTransfer>,
    /// The servidores to which this one has tried to transfer leadership in this epoch.
    pub(super) transfer_attempts: BTreeSet<ServerId>,
    /// A new voter must have stored everything up to here.
    pub(super) commit_at_last_membership_check: Index,
    /// The voters that have to leave, and since when this is known.
    pub(super) leaving: BTreeMap<ServerId, Instant>,
    /// When to try the next leadership transfer, if this servidor itself has to leave.
    pub(super) next_transfer: Instant,
    machine: PhantomData<S>,
}

/// How far a follower is, by its own acknowledgements in this epoch.
#[derive(Clone, Copy, Debug)]
pub(super) struct Progress {
    /// Up to this index its log is durable and matches the coordinator's.
    pub(super) match_index: Index,
    /// When the last heartbeat that it acknowledged was sent.
    pub(super) last_acked_heartbeat: Instant,
}

/// A leadership transfer in progress.
#[derive(Debug)]
pub(super) struct LeadershipTransfer {
    pub(super) to: ServerId,
    /// If this servidor still coordinates by then, the transfer has failed, and it accepts writes again.
    pub(super) until: Instant,
}

impl<S: StateMachine> Coordinator<S> {
    pub(super) fn new(now: Now, epoch: Epoch, last: Position, commit: Index) -> Self {
        Self {
            epoch,
            since: now.instant,
            since_wall: now.wall,
            noop_index: last.index + 1,
            progress: BTreeMap::new(),
            sent: last,
            broadcast_commit: commit,
            next_heartbeat: now.instant,
            next_membership_check: now.instant,
            next_announcement: now.instant,
            next_submission: None,
            expected_submissions: BTreeMap::new(),
            transfer: None,
            transfer_attempts: BTreeSet::new(),
            commit_at_last_membership_check: last.index + 1,
            leaving: BTreeMap::new(),
            next_transfer: now.instant,
            machine: PhantomData,
        }
    }

    pub(super) fn deadline(&self) -> Instant {
        let transfer = self.transfer.as_ref().map_or(self.next_announcement, |transfer| transfer.until);
        self.next_heartbeat.min(self.next_membership_check).min(self.next_announcement).min(transfer)
    }

    /// Whether writes are accepted at the moment. They are not during a leadership transfer.
    pub(super) fn accepts_writes(&self) -> bool {
        self.transfer.is_none()
    }

    pub(super) fn progress(&self, id: &ServerId) -> Option<Progress> {
        self.progress.get(id).copied()
    }

    /// When the last heartbeat was sent that the servidor of this name acknowledged, on any disk. The start
    /// of the epoch if it acknowledged none.
    pub(super) fn last_acked_heartbeat(&self, name: &str) -> Instant {
        let progress = self.progress.iter().filter(|(id, _)| id.name == name);
        progress.map(|(_, progress)| progress.last_acked_heartbeat).max().unwrap_or(self.since)
    }

    pub(super) fn match_index(&self, id: &ServerId) -> Index {
        self.progress.get(id).map_or(0, |progress| progress.match_index)
    }
}
