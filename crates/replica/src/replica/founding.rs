//! How a cluster is founded, and how a servidor restarts.
//!
//! The first servidor on the configured list waits until all of them have reported empty disks. Then it
//! creates the bootstrap entry and sends it to the others. A servidor that has stored one refuses any other.
//! So a servidor that has lost its disk cannot found a second cluster: the disks of the others are not empty.
//!
//! Servidores that were admitted later may be configured with a different list. No cluster is founded while
//! any servidor, on the list or not, is known to have a log.
//!
//! Nor is one founded while a founder has reached an epoch, which shows that there was a cluster. A servidor whose
//! log was set aside starts in the first epoch for that reason.

use std::collections::BTreeMap;
use std::ops::ControlFlow::{Break, Continue};
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use super::disk::DiskQueue;
use super::follower::Follower;
use super::holes::Remainder;
use super::publishing::Publishing;
use super::repairs::Repairs;
use super::requests::{RequestLimits, Requests};
use super::{
    AroundApply, Availability, Hello, Message, Notice, Output, Peer, Replica, RoleChange, RoleState,
    SharedState, Timing,
};
use crate::clock::{AgreedClock, Instant, Lamport, Now, median};
use crate::log::{
    Bootstrap, ClusterId, Control, DamageRecord, DiskWrite, Header, Index, LogEntry, LogWindow, Position,
    Vote,
};
use crate::voters::{DiskId, ServerId, ServerName, Voter, VoterHistory};
use crate::{Applied, StateMachine};

/// How long the founder waits for every founder to be given a rank. After that it assigns the ranks
/// itself, in the order of its configuration.
const RANK_TIMEOUT: Duration = Duration::from_secs(3);

/// How long a founder listens for an existing cluster before it founds one. A servidor that has a log answers
/// the first greeting at once.
const DISCOVERY_TIME: Duration = Duration::from_millis(500);

/// Discovery time for a single founder, which no other founder can warn.
const SINGLE_FOUNDER_DISCOVERY_TIME: Duration = Duration::from_secs(2);

/// Expiry of a desired member that is no voter: after this much silence, it is removed from the known peers.
const PEER_EXPIRY: Duration = Duration::from_secs(3600);

/// Expiry of a peer that is neither voter nor desired member.
const STRANGER_EXPIRY: Duration = Duration::from_secs(60);

/// The configuration of a servidor.
#[derive(Clone, Debug)]
pub struct Settings {
    /// Its name, unique in the cluster and the same after every restart.
    pub name: ServerName,
    /// The names of the servidores that found a new cluster. The first one creates the bootstrap entry. Empty
    /// if this servidor only joins existing clusters.
    pub founders: Vec<ServerName>,
    /// The [secret](Bootstrap::session_key) of a cluster founded here. The driver draws it at random.
    pub session_key: [u8; 32],
    /// Seeds every random choice: backoffs, round numbers, the cluster's id.
    pub seed: u64,
    /// All timeouts and intervals.
    pub timing: Timing,
    /// How many client requests may wait.
    pub limits: RequestLimits,
}

/// What is on the disk, besides the log. etcd calls it hard state.
#[derive(Clone, Debug)]
pub struct HardState {
    /// The disk's identity.
    pub disk: DiskId,
    /// The last vote.
    pub vote: Vote,
    /// The highest index that is known to be committed. The real commit index may be higher.
    pub committed: Index,
}

/// Rebuilds a [`Replica`] from its stored log, entry by entry.
#[derive(Debug)]
pub struct Recovery<S: StateMachine> {
    settings: Settings,
    hard_state: HardState,
    log: LogWindow<S::Entry>,
    voter_history: VoterHistory,
    state: S,
    oldest_served_version: u32,
    supported_version: u32,
    around_apply: AroundApply<S::Entry>,
    damage: DamageRecord,
    /// What follows the first hole, and the holes.
    remainder: Option<Remainder<S::Entry>>,
    holes: Vec<RangeInclusive<Index>>,
}

/// What a replica needs besides the state, to start after an applied entry instead of replaying the log up to it.
#[derive(Debug)]
pub struct Checkpoint<E> {
    /// That entry.
    pub last: Arc<E>,
    /// The first position of each epoch up to it.
    pub epoch_starts: Vec<Position>,
    /// The voters up to it.
    pub voter_history: VoterHistory,
}

impl<S: StateMachine> Recovery<S> {
    /// Starts with an empty log, and the `state` before the first entry. [`Recovery::replay`] adds the entries.
    /// `versions` are the cluster versions at which the state machine serves, from 1 on. It must be able to apply earlier ones too.
    pub fn new(settings: Settings, hard_state: HardState, state: S, versions: RangeInclusive<u32>) -> Self {
        let (oldest_served_version, supported_version) = versions.into_inner();
        let (log, voter_history) = Default::default();
        Self {
            settings,
            hard_state,
            log,
            voter_history,
            state,
            oldest_served_version,
            supported_version,
            around_apply: |_, apply| apply(),
            damage: DamageRecord::default(),
            remainder: None,
            holes: Vec::new(),
        }
    }

    /// Applies each entry within `around_apply`, in the replay and later. So the driver can name an entry that meets a bug.
    #[must_use]
    pub fn applying_within(self, around_apply: AroundApply<S::Entry>) -> Self {
        Self { around_apply, ..self }
    }

    /// Adds what the disk has [noted](DiskWrite::NoteDamage), and the cluster to which it belongs even if its first entry is damaged.
    #[must_use]
    pub fn remembering(self, damage: DamageRecord, cluster: Option<ClusterId>) -> Self {
        Self { damage, voter_history: VoterHistory::of_cluster(cluster), ..self }
    }

    /// Begins with a checkpoint and the state that belongs to it. The replay goes on after its last entry, which must be
    /// [known to be committed](HardState::committed).
    pub fn restore(&mut self, checkpoint: Checkpoint<S::Entry>, state: S) {
        self.log = LogWindow::ending_with(checkpoint.epoch_starts, checkpoint.last);
        (self.voter_history, self.state) = (checkpoint.voter_history, state);
    }

    /// Makes the replica greet, found and upgrade like an older build. Such a build serves at every version that it supports.
    /// Simulations mix releases with it.
    #[must_use]
    pub fn supporting_at_most(self, version: u32) -> Self {
        if version < self.supported_version {
            Self { oldest_served_version: 1, supported_version: version, ..self }
        } else {
            self
        }
    }

    /// Adds the next whole entry of the log. If it is known to be committed, and no entry before it is missing, applies it and returns
    /// the result.
    pub fn replay(&mut self, entry: Arc<S::Entry>) -> Option<Applied<S>> {
        let position = entry.header().position();
        if let Some(remainder) = self.skip_to(position.index - 1) {
            remainder.note_copy(position);
            remainder.controls.extend(entry.control().map(|_| entry));
            return None;
        }
        self.voter_history.append(&*entry);
        let mut applied = None;
        if entry.header().index <= self.hard_state.committed {
            (self.around_apply)(&entry, &mut || applied = Some(self.state.apply(&entry)));
        }
        self.log.append(entry);
        for erased in applied.iter().flat_map(|it| &it.erasures) {
            self.log.erase(*erased);
            self.damage.lost_texts.remove(&(*erased).into());
        }
        self.log.evict_applied(self.hard_state.committed);
        applied
    }

    /// Says where the log ends, after all whole entries were replayed. Those in between are damaged.
    pub fn end_at(&mut self, end: Position) {
        if let Some(remainder) = self.skip_to(end.index) {
            remainder.note_position(end);
        }
    }

    /// Notes a hole, if the entries so far do not reach `index`. Returns the remainder, if there is or was one.
    fn skip_to(&mut self, index: Index) -> Option<&mut Remainder<S::Entry>> {
        let last = self.remainder.as_ref().map_or(self.log.last(), |remainder| remainder.end);
        if index > last.index {
            self.holes.push(last.index + 1..=index);
            let committed = self.hard_state.committed;
            self.remainder.get_or_insert_with(|| Remainder::after(last, committed));
        }
        self.remainder.as_mut()
    }

    /// The state after the entries that were applied so far.
    pub const fn state(&self) -> &S {
        &self.state
    }

    /// Completes the entries that stay in memory, if they were replayed without their bulky parts. `read` returns the whole
    /// entry, or `None` if it lacks nothing.
    ///
    /// # Errors
    /// The first one of `read`.
    pub fn reload<E>(&mut self, read: impl FnMut(&S::Entry) -> Result<Option<S::Entry>, E>) -> Result<(), E> {
        self.log.reload(read)
    }

    /// Returns the replica as a follower, with the recovered log and state.
    pub fn finish(self, now: Now) -> Replica<S> {
        let Self {
            settings,
            hard_state,
            log,
            voter_history,
            state,
            oldest_served_version,
            supported_version,
            around_apply,
            damage,
            remainder,
            holes,
        } = self;
        let mut rng = fastrand::Rng::with_seed(settings.seed);
        let me = ServerId { name: settings.name.clone(), disk: hard_state.disk };
        // If the disk lost its newest entries, `hard_state.committed` may exceed the log.
        let commit = state.summary().last_applied;
        let last = log.last();
        let rank = voter_history.current().rank_of(&me.name).unwrap_or(0);
        let incarnation = rng.u64(1..);
        let mut repairs = Repairs::new();
        repairs.erased_up_to = commit;
        for run in damage.lost_texts.iter().map(|index| *index..=*index).chain(holes) {
            repairs.add(now.instant, run);
        }
        let shared = SharedState {
            rank,
            highest_epoch_seen: hard_state.vote.epoch.max(last.epoch),
            vote: hard_state.vote,
            disk: DiskQueue::new(last.index),
            requests: Requests::with_limits(settings.limits),
            last_contact: None,
            may_request_leadership_at: now.instant,
            damage_offer: None,
            founding: Founding {
                incarnation,
                since: now.instant,
                all_founders_ready_since: None,
                bootstrap_entry: log.get(1).cloned(),
                must_send_bootstrap: false,
            },
            settings,
            oldest_served_version,
            supported_version,
            me,
            rng,
            log,
            voter_history,
            commit,
            state,
            around_apply,
            peers: BTreeMap::new(),
            known_durable: BTreeMap::new(),
            clock: AgreedClock::default(),
            publishing: Publishing::new(),
            availability: Availability::Unavailable,
            has_served: false,
            stopping: false,
            next_hello: now.instant,
            last_input: now,
            next_time_request: now.instant,
            clock_samples: 0,
            pending_log_reads: BTreeMap::new(),
            next_log_read: 0,
            damage,
            remainder,
            repairs,
            loans: BTreeMap::new(),
            unqueued_log_change: None,
            outputs: std::collections::VecDeque::new(),
        };
        Replica { shared, role: RoleState::Follower(Follower::new(now.instant, commit)) }
    }
}

/// What a servidor needs to found a cluster, or to take part in its founding.
#[derive(Debug)]
pub(super) struct Founding<S: StateMachine> {
    /// Distinguishes this process from earlier ones on the same disk.
    incarnation: u64,
    /// When this process started to listen.
    pub(super) since: Instant,
    /// Since when every configured founder has been running with an empty disk.
    all_founders_ready_since: Option<Instant>,
    /// The bootstrap entry, while it is in memory. It is sent again to every servidor that it names and that
    /// has not stored it yet.
    bootstrap_entry: Option<Arc<S::Entry>>,
    /// Whether this servidor has founded the cluster, and not sent the bootstrap entry yet.
    must_send_bootstrap: bool,
}

impl<S: StateMachine> Replica<S> {
    /// Returns the checkpoint of the last applied entry; `None` if nothing is applied.
    pub fn checkpoint(&self) -> Option<Checkpoint<S::Entry>> {
        let (index, log) = (self.shared.last_applied(), &self.shared.log);
        let mut voter_history = self.shared.voter_history.clone();
        voter_history.truncate(index);
        Some(Checkpoint {
            last: Arc::clone(log.get(index)?),
            epoch_starts: log.epoch_starts_up_to(index),
            voter_history,
        })
    }

    /// Returns this servidor's greeting, which introduces it to the others.
    #[must_use]
    pub fn hello(&self, now: Now) -> Hello {
        Hello {
            rank: self.shared.rank,
            last: self.shared.claimed_end(),
            epoch: self.shared.vote.epoch,
            cluster_version: self.shared.supported_version,
            incarnation: self.shared.founding.incarnation,
            wall: now.wall,
        }
    }

    pub(super) fn send_hello(&mut self, now: Now) {
        let empty = self.shared.log.last().index == 0;
        let interval = self.shared.settings.timing.hello;
        // More often while the cluster is being founded, so that its steps follow each other quickly.
        self.shared.next_hello = now.instant + if empty { interval / 10 } else { interval };
        if self.shared.stands_still() {
            // The next replies must arrive before these are too old.
            self.shared.next_hello = now.instant + interval / 4;
            self.shared.send_to_voters(&Message::ExtentRequest { sent: now.instant.as_nanos() });
        }
        let voters = self.shared.voter_history.current();
        let desired = self.shared.state.summary().desired_members;
        self.shared.peers.retain(|id, peer| {
            let expiry = if desired.contains(&id.name) { PEER_EXPIRY } else { STRANGER_EXPIRY };
            voters.contains(id) || peer.heard_within(now.instant, expiry)
        });
        self.shared.known_durable.retain(|id, _| voters.contains(id));
        self.shared.outputs.push_back(Output::SendHello(self.hello(now)));
        self.found_cluster_when_ready(now);
    }

    pub(super) fn on_hello(&mut self, now: Now, from: &ServerId, hello: Hello) {
        self.shared.highest_epoch_seen = self.shared.highest_epoch_seen.max(hello.epoch);
        let Some(peer) = self.shared.peers.get_mut(from) else { return };
        let last = hello.last.index;
        peer.wall = Some((hello.wall, now.instant));
        let is_new = peer.hello.as_ref().is_none_or(|before| before.incarnation != hello.incarnation);
        peer.hello = Some(hello);
        if is_new {
            self.shared.repairs.hurry(now.instant);
        }
        self.shared.observe_voters(now);
        self.shared.notify_if_rolled_back(from, last);
        if last == 0
            && self.shared.durable_index() > 0
            && let Some(entry) = self.shared.founding.bootstrap_entry.clone()
            && self.shared.voter_set().contains(from)
        {
            self.shared.send(&from.name, Message::BootstrapEntry(entry));
        }
        self.found_cluster_when_ready(now);
    }

    /// Founds the cluster, if this servidor is the first founder and all founders are ready.
    fn found_cluster_when_ready(&mut self, now: Now) {
        let may_found = self.shared.settings.founders.first() == Some(&self.shared.me.name)
            && self.shared.claimed_end().index == 0;
        if !may_found || self.shared.vote.epoch > 0 {
            return;
        }
        if let Some(peer) = self.shared.peer_with_log() {
            self.shared.founding.all_founders_ready_since = None;
            self.shared.notice(Notice::AlreadyFounded(peer));
            return;
        }
        let Some((founders, cluster_version)) = self.shared.ready_founders(now.instant) else {
            self.shared.founding.all_founders_ready_since = None;
            return;
        };
        let discovery_time = if founders.len() == 1 { SINGLE_FOUNDER_DISCOVERY_TIME } else { DISCOVERY_TIME };
        if now.instant.duration_since(self.shared.founding.since) < discovery_time {
            return;
        }
        let ready_since = *self.shared.founding.all_founders_ready_since.get_or_insert(now.instant);
        let mut ranks: Vec<u64> = founders.iter().map(|voter| voter.rank).filter(|rank| *rank > 0).collect();
        ranks.sort_unstable();
        ranks.dedup();
        let voters = if ranks.len() == founders.len() {
            founders
        } else if now.instant.duration_since(ready_since) >= RANK_TIMEOUT {
            (1..).zip(founders).map(|(rank, voter)| Voter { rank, ..voter }).collect()
        } else {
            return;
        };
        self.found_cluster(now, voters, cluster_version);
    }

    fn found_cluster(&mut self, now: Now, voters: Vec<Voter>, cluster_version: u32) {
        // No single clock is trusted, not even this servidor's own.
        let clocks = voters.iter().filter_map(|voter| self.shared.estimated_wall_clock(&voter.id, now));
        let time = median(clocks.collect());
        let bootstrap = Bootstrap {
            cluster: ClusterId(self.shared.rng.u64(1..)),
            voters,
            session_key: self.shared.settings.session_key.to_vec(),
            cluster_version,
        };
        let header = Header { index: 1, epoch: 1, lamport: Lamport::new(1), time };
        let entry = Arc::new(S::Entry::from_control(header, Control::Bootstrap(bootstrap)));
        self.store_bootstrap_entry(now, &entry);
        self.shared.founding.must_send_bootstrap = true;
    }

    pub(super) fn on_bootstrap_entry(&mut self, now: Now, from: &ServerId, entry: &Arc<S::Entry>) {
        let Some(Control::Bootstrap(bootstrap)) = entry.control() else { return };
        let is_founder = |id: &ServerId| bootstrap.voters.iter().any(|voter| voter.id == *id);
        if self.shared.log.last().index == 0
            && entry.header().position() == (Position { epoch: 1, index: 1 })
            && is_founder(&self.shared.me)
            && is_founder(from)
        {
            self.store_bootstrap_entry(now, entry);
            self.send_hello(now);
        }
    }

    fn store_bootstrap_entry(&mut self, now: Now, entry: &Arc<S::Entry>) {
        self.shared.truncate_and_append(now.instant, Position::default(), &[Arc::clone(entry)]);
        self.shared.founding.bootstrap_entry = Some(Arc::clone(entry));
        if let RoleState::Follower(follower) = &mut self.role {
            // There is no coordinator to hear yet, and the others need a moment to store this entry as well.
            follower.election_due_at = now.instant + self.shared.settings.timing.election_reply_timeout;
        }
        self.shared.notice(Notice::Founded(Arc::clone(entry)));
    }
}

impl<S: StateMachine> SharedState<S> {
    /// Whether to ignore a message from `from`, because its sender has this servidor's name or belongs to
    /// another cluster.
    pub(super) fn must_ignore(&mut self, from: &ServerId, cluster: Option<ClusterId>) -> bool {
        if from.name == self.me.name {
            if from.disk != self.me.disk {
                self.notice(Notice::NameTaken(from.clone()));
            }
            return true;
        }
        let is_foreign = self.voter_history.is_foreign(&self.me, from, cluster);
        if is_foreign {
            self.notice(Notice::OtherCluster(from.clone()));
        }
        is_foreign
    }

    /// Returns a servidor whose disk is not empty, which means that there already is a cluster.
    fn peer_with_log(&self) -> Option<ServerId> {
        let has_log =
            |peer: &Peer| peer.hello.as_ref().is_some_and(|hello| hello.last != Position::default());
        self.peers.iter().find(|(_, peer)| has_log(peer)).map(|(id, _)| id.clone())
    }

    /// Returns all configured founders, and the highest cluster version that all of them know. `None` unless
    /// each of them was heard recently and has an empty disk.
    fn ready_founders(&self, now: Instant) -> Option<(Vec<Voter>, u32)> {
        let limit = self.settings.timing.hello;
        let mut cluster_version = self.supported_version;
        let mut find = |name: &ServerName| {
            if *name == self.me.name {
                return Some(Voter { id: self.me.clone(), rank: self.rank });
            }
            let mut known =
                self.peers.iter().filter(|(id, peer)| id.name == *name && peer.heard_within(now, limit));
            let (id, peer) = known.next()?;
            let hello = peer.hello.as_ref()?;
            let is_ready = known.next().is_none() && hello.last == Position::default() && hello.epoch == 0;
            cluster_version = cluster_version.min(hello.cluster_version);
            is_ready.then(|| Voter { id: id.clone(), rank: hello.rank })
        };
        let founders: Option<Vec<Voter>> = self.settings.founders.iter().map(&mut find).collect();
        Some((founders?, cluster_version))
    }

    /// Sends the bootstrap entry once it is durable here. If it were sent earlier, a crash could make this
    /// servidor found a second cluster.
    pub(super) fn send_bootstrap_entry(&mut self) {
        if self.founding.must_send_bootstrap && self.durable_index() > 0 {
            self.founding.must_send_bootstrap = false;
            if let Some(entry) = self.founding.bootstrap_entry.clone() {
                self.send_to_voters(&Message::BootstrapEntry(entry));
            }
        }
    }

    /// Handles a message that this disk once stored the committed log up to `known_durable`.
    pub(super) fn on_disk_rolled_back(&mut self, now: Now, known_durable: Index) -> RoleChange<S> {
        // The peer may have judged by an old message. Only the current log shows whether committed entries
        // were lost.
        if self.has_forgotten(known_durable) {
            return Break(self.replace_disk_id(now));
        }
        Continue(())
    }

    /// Gives this disk a new identity, because it was rolled back and may have lost votes. The new identity
    /// has never voted. It learns the entries that it lacks.
    pub(super) fn replace_disk_id(&mut self, now: Now) -> RoleState<S> {
        self.me.disk = DiskId(self.rng.u64(1..));
        self.notice(Notice::DiskRolledBack);
        self.persist_behind_log(now.instant, DiskWrite::ReplaceDiskId(self.me.disk));
        RoleState::Follower(Follower::new(now.instant, self.commit))
    }
}

impl Peer {
    pub(super) fn heard_within(&self, now: Instant, limit: Duration) -> bool {
        now.duration_since(self.heard) < limit
    }
}
