use std::ops::RangeInclusive;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};

use super::{Replica, RoleState};
use crate::clock::{Now, WallTime};
use crate::log::{ClusterId, Epoch, Index};
use crate::repair::Condition;
use crate::voters::{ServerId, ServerName, Voter};
use crate::{HistoryDigest, StateMachine};

/// A servidor's role as reported to operators.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Role {
    /// Appends writes to the log.
    Coordinator,
    /// Follows a coordinator, and votes.
    Follower,
    /// Follows a coordinator without a vote.
    Learner,
    /// Collects votes in a new epoch.
    Candidate,
    /// Follows no coordinator at present: it has just started, has lost its coordinator, or waits for its
    /// cluster to be founded. Roles that later releases add are read as this one.
    #[default]
    #[serde(other)]
    Starting,
}

impl Role {
    /// The role's name in `status` and in metrics.
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A snapshot of what a servidor knows about itself and the others.
#[derive(Clone, Debug)]
pub struct Status {
    /// This servidor's name and disk.
    pub me: ServerId,
    /// This servidor's rank; 0 while unknown.
    pub rank: u64,
    /// The cluster, once there is one.
    pub cluster: Option<ClusterId>,
    /// This servidor's role.
    pub role: Role,
    /// The epoch of its last vote: Raft's `currentTerm`. Following a coordinator counts as a vote for it.
    pub epoch: Epoch,
    /// The coordinator, if one is known.
    pub coordinator: Option<ServerName>,
    /// Since when it has coordinated, as seen from here, by this servidor's wall clock.
    pub coordinator_since: Option<WallTime>,
    /// The voters at the end of the log, possibly uncommitted.
    pub voters: Vec<Voter>,
    /// The voters as of the commit index. While a change is in progress, these are the voters before it. Once
    /// a removed servidor is missing from this list, it can be switched off safely.
    pub committed_voters: Vec<Voter>,
    /// The names of the desired members. They differ from the voters while a change is under way.
    pub desired: Vec<ServerName>,
    /// The cluster version in force.
    pub cluster_version: u32,
    /// The other servidores that were heard of.
    pub peers: Vec<PeerStatus>,
    /// The last index of the log.
    pub last: Index,
    /// The commit index.
    pub commit: Index,
    /// The last applied index.
    pub applied: Index,
    /// Digest of the history up to `applied`.
    pub digest: HistoryDigest,
    /// Offset of the agreed time from the wall clock in nanoseconds, and its error bound.
    pub clock: Option<(i64, Duration)>,
    /// How many client requests wait for an answer.
    pub waiting: usize,
}

/// The damage to a servidor's log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DamageStatus {
    /// The runs of entries that it cannot read, in order.
    pub runs: Vec<(RangeInclusive<Index>, Condition)>,
    /// The entries that it has stored without a lost text, in order.
    pub lost_texts: Vec<Index>,
    /// The entries that it once had and must have again before it can coordinate, from the first that it lacks.
    pub waits_for: Option<RangeInclusive<Index>>,
    /// Whether an attempt at a repair is running, or is due.
    pub is_trying: bool,
}

/// Another servidor, as seen from here.
#[derive(Clone, Debug)]
pub struct PeerStatus {
    /// Its name and disk.
    pub id: ServerId,
    /// Whether it was heard recently.
    pub alive: bool,
    /// The last index that it is known to have.
    pub index: Index,
    /// The newest cluster version that its build supports; 0 before its first greeting.
    pub supported_version: u32,
}

impl<S: StateMachine> Replica<S> {
    /// This servidor's rank; 0 while unknown.
    #[must_use]
    pub fn rank(&self) -> u64 {
        self.shared.rank
    }

    /// Whether this servidor is the coordinator.
    #[must_use]
    pub fn coordinates(&self) -> bool {
        matches!(self.role, RoleState::Coordinator(_))
    }

    /// The number of requests that wait for an answer.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.shared.requests.len()
    }

    /// An entry of the log, if it is recent enough to be in memory.
    #[must_use]
    pub fn recent_entry(&self, index: Index) -> Option<&S::Entry> {
        self.shared.log.get(index).map(|entry| &**entry)
    }

    /// The last index on the disk, whether or not its entry can be read.
    #[must_use]
    pub fn stored_end(&self) -> Index {
        self.shared.stored_end()
    }

    /// Whether the log has a hole that keeps this servidor from applying all that it had.
    #[must_use]
    pub fn has_hole(&self) -> bool {
        self.shared.remainder.is_some()
    }

    /// `None` unless this entry is known to be unreadable.
    #[must_use]
    pub fn condition_of(&self, index: Index) -> Option<Condition> {
        self.shared.repairs.condition(index).filter(|_| !self.shared.has_lost_text_on_disk(index))
    }

    /// Returns what is damaged.
    #[must_use]
    pub fn damage(&self, now: Now) -> DamageStatus {
        let shared = &self.shared;
        let (lost_texts, next) = (&shared.damage.lost_texts, shared.log.last().index + 1);
        DamageStatus {
            runs: shared.repairs.iter().filter(|(run, _)| !lost_texts.contains(run.start())).collect(),
            lost_texts: lost_texts.iter().copied().collect(),
            waits_for: shared.former_end().map(|end| next..=end.index.max(next)),
            is_trying: shared.repairs.is_trying(now.instant),
        }
    }

    /// Returns a snapshot for `status` and for metrics.
    #[must_use]
    pub fn status(&self, now: Now) -> Status {
        let shared = &self.shared;
        let (role, coordinator, since) = match &self.role {
            RoleState::Coordinator(coordinator) => {
                (Role::Coordinator, Some(shared.me.name.clone()), Some(coordinator.since_wall))
            }
            RoleState::Candidate(_) => (Role::Candidate, None, None),
            RoleState::Follower(follower) => {
                let coordinator = follower.coordinator.as_ref();
                let since = coordinator.map(|(_, since)| {
                    let nanos = now.instant.duration_since(*since).as_nanos();
                    now.wall.shifted(-i64::try_from(nanos).unwrap_or(i64::MAX))
                });
                let role = match (shared.is_voter(), coordinator) {
                    (false, Some(_)) => Role::Learner,
                    (_, None) => Role::Starting,
                    (true, Some(_)) => Role::Follower,
                };
                (role, coordinator.map(|(id, _)| id.name.clone()), since)
            }
        };
        let alive_within = shared.settings.timing.alive_within();
        let peer = |(id, peer): (&ServerId, &super::Peer)| PeerStatus {
            id: id.clone(),
            alive: peer.heard_within(now.instant, alive_within),
            supported_version: peer.hello.as_ref().map_or(0, |hello| hello.cluster_version),
            index: match &self.role {
                RoleState::Coordinator(coordinator) => {
                    coordinator.progress(id).map_or(0, |progress| progress.match_index)
                }
                _ => {
                    let reported = peer.hello.as_ref().map_or(0, |hello| hello.last.index);
                    shared.known_durable.get(id).map_or(reported, |index| reported.max(*index))
                }
            },
        };
        Status {
            me: shared.me.clone(),
            rank: shared.rank,
            cluster: self.cluster(),
            role,
            epoch: shared.vote.epoch,
            coordinator,
            coordinator_since: since,
            voters: shared.voters().to_vec(),
            committed_voters: shared.voter_history.at(shared.commit).voters().to_vec(),
            desired: match self.cluster() {
                Some(_) => shared.state.summary().desired_members.iter().cloned().collect(),
                // These are the servidores that the founding waits for.
                None => shared.settings.founders.clone(),
            },
            cluster_version: shared.cluster_version(),
            peers: shared.peers.iter().map(peer).collect(),
            last: shared.log.last().index,
            commit: shared.commit,
            applied: shared.last_applied(),
            digest: shared.state.summary().digest,
            clock: shared.clock.offset(now),
            waiting: shared.requests.len(),
        }
    }
}
