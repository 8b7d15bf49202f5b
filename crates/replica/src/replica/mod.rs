//! One servidor of a cluster, as a state machine without I/O.
//!
//! All servidores apply the same operations in the same order (state machine replication, Schneider 1990).
//! The order is a log. Time is divided into *epochs*, and each epoch has at most one *coordinator*, which
//! gives every new entry its index. An entry is *committed* once a majority of the *voters* has it on disk,
//! and only committed entries are applied. Entries of older epochs are committed together with the first
//! entry of the current one. This is safe for the reasons given in Viewstamped Replication (Liskov & Cowling
//! 2012) and Raft (Ongaro 2014).
//!
//! # Compared with Raft
//!
//! An epoch is a term, and the coordinator is the leader. After a pre-vote, the Bully algorithm
//! (Garcia-Molina 1982) decides which servidor campaigns. What differs:
//!
//! | | Raft | here |
//! |---|---|---|
//! | who campaigns | the first server to time out | the highest-ranked voter that is alive, has a working disk, is not stopping and is at most 1,000 entries behind |
//! | a candidate whose log lacks entries | gets no vote | gets the vote, and copies the most up-to-date log among its voters before it coordinates |
//! | replication | `AppendEntries` to each follower | one broadcast to all; a follower that missed something fetches it |
//! | applied | once committed | once committed *and* on the servidor's own disk |
//! | identity of a voter | the server | the servidor and its disk: with a new disk it is a new voter |
//!
//! # Driving it
//!
//! **Pass any number of inputs to [`Replica::handle`], call [`Replica::poll_output`] until it returns `None`,
//! then wait for the next input. Pass an [`Input::Tick`] at [`Replica::deadline`] at the latest.** The
//! program that does this is called the *driver*: a servidor's main loop, or the simulator.
//!
//! All entries appended between two rounds of `poll_output` are sent together, in batches of at most 1,024
//! entries and about 512 KiB. There is no other batching, and batches grow with the load.
//!
//! Pass the inputs that have already arrived before an [`Input::Tick`]. A process that was suspended then
//! learns what happened before it notices that its timeouts have passed.
//!
//! # Reading it
//!
//! | file | what |
//! |---|---|
//! | `message`, `input`, `output` | everything that goes in and out |
//! | `timing` | all timeouts and intervals |
//! | `founding` | how a cluster is founded, and how a servidor restarts |
//! | `follower`, `fetching` | following a coordinator: batches, acknowledgements, catching up |
//! | `election`, `voting`, `candidate` | suspicion, pre-vote, Bully, votes, copying the most up-to-date log |
//! | `coordinator`, `coordinator_state` | appending, committing, heartbeats, stepping down |
//! | `leadership_transfer` | changing the coordinator without a failed request |
//! | `membership` | changing the voters towards the desired members, replacing a disk |
//! | `serving`, `requests`, `forwarding`, `retries` | clients' requests, from arrival to answer |
//! | `availability` | which requests this servidor accepts |
//! | `standstill` | knowing that permissions are current while the disks are full |
//! | `timekeeping` | asking the coordinator for the time |
//! | `publishing` | what still has to be published |
//! | `disk` | what is durable |
//! | `repairs`, `repairing`, `lending` | replacing damaged entries by the copies of others |
//! | `holes` | starting with a damaged log |
//! | `divergence` | noticing that restored disks hold different histories |
//! | `status` | what operators and metrics see |
//!
//! # Limitations
//!
//! * The log is never compacted.
//! * Operators choose the members; only lost disks are replaced automatically.
//! * Reads are not linearizable. Clients get read-your-writes and monotonic reads.
//! * A disk restored from a backup under its old identity is detected only by peers that remember how much it
//!   had stored.

mod availability;
mod candidate;
mod coordinator;
mod coordinator_state;
mod disk;
mod divergence;
mod election;
mod fetching;
mod follower;
mod forwarding;
mod founding;
mod holes;
mod input;
mod leadership_transfer;
mod lending;
mod membership;
mod message;
mod output;
mod publishing;
mod repairing;
mod repairs;
mod requests;
mod retries;
mod serving;
mod standstill;
mod status;
mod timekeeping;
mod timing;
mod upgrades;
mod voting;

use std::collections::{BTreeMap, VecDeque};
use std::ops::ControlFlow::{self, Continue};
use std::sync::Arc;

pub use fetching::{FETCH_BYTES, FETCH_ENTRIES};
pub use founding::{Checkpoint, HardState, Recovery, Settings};
pub use input::{ClientRequest, Input, ReplicaRequest, RequestToken, WriteId};
pub use message::{Ack, Batch, Copies, CopiesRequest, Heartbeat, Hello, Message, Submission, VoteGranted};
pub use output::{Answer, Availability, Notice, Output, StepDownReason};
pub use requests::RequestLimits;
pub use status::{DamageStatus, PeerStatus, Role, Status};
pub use timing::Timing;

use crate::StateMachine;
use crate::clock::{AgreedClock, Instant, Now, WallTime};
use crate::log::{ClusterId, DamageRecord, DiskWrite, Epoch, Index, LogWindow, Merged, Position, Vote};
use crate::voters::{ServerId, ServerName, Voter, VoterHistory, VoterSet};
use candidate::Candidate;
use coordinator_state::Coordinator;
use disk::DiskQueue;
use follower::Follower;
use founding::Founding;
use holes::Remainder;
use lending::Loan;
use publishing::Publishing;
use repairs::Repairs;
use requests::Requests;
use standstill::Extent;

/// One servidor. The [module's documentation](self) explains how to drive it.
#[derive(Debug)]
pub struct Replica<S: StateMachine> {
    shared: SharedState<S>,
    role: RoleState<S>,
}

/// The current role of a servidor. Methods that only one role may call are defined on that role's state and
/// receive [`SharedState`].
#[derive(Debug)]
enum RoleState<S: StateMachine> {
    Follower(Follower<S>),
    Candidate(Candidate<S>),
    Coordinator(Coordinator<S>),
}

impl<S: StateMachine> RoleState<S> {
    /// Whether a coordinator is known for the epoch of the last vote.
    fn has_coordinator(&self) -> bool {
        match self {
            Self::Follower(follower) => follower.coordinator.is_some(),
            Self::Candidate(_) => false,
            Self::Coordinator(_) => true,
        }
    }
}

/// Whether the current role continues, or which role comes next.
type RoleChange<S> = ControlFlow<RoleState<S>>;

/// The part of a servidor's state that every role has.
#[derive(Debug)]
struct SharedState<S: StateMachine> {
    settings: Settings,
    /// The newest cluster version that this build can apply.
    supported_version: u32,
    /// The oldest one at which it serves.
    oldest_served_version: u32,
    me: ServerId,
    rank: u64,
    rng: fastrand::Rng,

    log: LogWindow<S::Entry>,
    voter_history: VoterHistory,
    vote: Vote,
    /// The highest epoch heard of. The next candidacy uses a higher one.
    highest_epoch_seen: Epoch,
    commit: Index,
    state: S,
    around_apply: AroundApply<S::Entry>,
    disk: DiskQueue,
    damage: DamageRecord,
    /// While the log in memory ends before a hole in the stored one.
    remainder: Option<Remainder<S::Entry>>,
    repairs: Repairs<S>,
    /// By the numbers of their reads.
    loans: BTreeMap<u64, Loan>,

    peers: BTreeMap<ServerId, Peer>,
    /// How much of the committed log each voter's disk is known to have stored. A disk that reports less was
    /// rolled back: it was restored from an older copy and lost its newest writes.
    known_durable: BTreeMap<ServerId, Index>,
    clock: AgreedClock,
    requests: Requests<S>,
    publishing: Publishing<S::Publication>,
    availability: Availability,
    /// Whether this servidor has served clients since it started.
    has_served: bool,
    /// When this servidor last coordinated, or last got a heartbeat showing that the coordinator had recently
    /// received its acknowledgement. `None` before that, and after it stepped down (unless because of a
    /// higher epoch).
    last_contact: Option<Instant>,
    may_request_leadership_at: Instant,
    damage_offer: Option<fetching::DamageOffer>,
    stopping: bool,
    founding: Founding<S>,

    next_hello: Instant,
    /// Both clocks at the last input.
    last_input: Now,
    next_time_request: Instant,
    clock_samples: u32,
    pending_log_reads: BTreeMap<u64, LogRead>,
    next_log_read: u64,
    /// Entries appended since the last round of `poll_output`. They are written to disk as one write.
    unqueued_log_change: Option<UnqueuedLogChange<S>>,
    outputs: VecDeque<Output<S>>,
}

/// Gets each entry that is to be applied, and a function that applies it. It must call that function exactly once.
pub type AroundApply<E> = fn(&E, &mut dyn FnMut());

/// What is known of another servidor on one disk.
#[derive(Debug)]
struct Peer {
    /// When its last message arrived.
    heard: Instant,
    hello: Option<Hello>,
    /// The last reading of its wall clock, and when that arrived.
    wall: Option<(WallTime, Instant)>,
    extent: Option<Extent>,
}

/// A reply to [`Message::Fetch`] that waits for the disk.
#[derive(Debug, PartialEq)]
struct LogRead {
    to: ServerId,
    epoch: Epoch,
    previous: Position,
}

/// Log changes that are not in the disk's queue yet.
#[derive(Debug)]
struct UnqueuedLogChange<S: StateMachine> {
    after: Index,
    entries: Vec<Arc<S::Entry>>,
}

impl<S: StateMachine> Replica<S> {
    /// Processes one input. After one or more of them, call [`Replica::poll_output`] until it returns `None`.
    pub fn handle(&mut self, now: Now, input: Input<S>) {
        self.shared.notice_own_step(now);
        match input {
            Input::Received { from, cluster, message } => self.receive(now, &from, cluster, message),
            Input::Request(request) => self.on_request(now, request),
            Input::CancelRequest(token) => self.shared.requests.cancel(token),
            Input::Durable(id) => self.on_durable(now, id),
            Input::DiskFull(is_full) => self.shared.disk.set_full(is_full),
            Input::LogRead { read, entries } => self.on_log_read(now, read, entries),
            Input::LogExamined { read, found } => self.shared.on_log_examined(now.instant, read, found),
            Input::Damaged(range) => self.shared.on_damaged(now.instant, range),
            Input::RetryRepairs => self.shared.repairs.hurry(now.instant),
            Input::ForgetLostText(index) => self.shared.forget_lost_texts(now.instant, [index]),
            Input::Rank(rank) => self.shared.on_rank(rank),
            Input::FinishUpgrade => {
                if let RoleState::Coordinator(coordinator) = &self.role {
                    coordinator.finish_upgrade(&mut self.shared, now);
                }
            }
            Input::Stop => self.stop(now),
            Input::Tick => self.tick(now),
        }
        self.apply_committed(now.instant);
        self.shared.advance_repairs(now.instant);
        self.shared.restore_log(now.instant);
        self.update_availability(now);
    }

    /// Returns the next action for the driver, or `None` if there is nothing to do until the next input.
    #[must_use]
    pub fn poll_output(&mut self, now: Now) -> Option<Output<S>> {
        if self.shared.outputs.is_empty() {
            self.flush(now);
        }
        self.take_output()
    }

    /// Returns an action that the inputs have already caused. Unlike [`Replica::poll_output`], it ends no batch.
    #[must_use]
    pub fn take_output(&mut self) -> Option<Output<S>> {
        self.shared.outputs.pop_front()
    }

    /// The latest time for the next [`Input::Tick`], if nothing else happens.
    #[must_use]
    pub fn deadline(&self) -> Instant {
        let shared = &self.shared;
        let role = match &self.role {
            RoleState::Follower(follower) => follower.deadline(&shared.settings.timing),
            RoleState::Candidate(candidate) => candidate.deadline(),
            RoleState::Coordinator(coordinator) => coordinator.deadline(),
        };
        let own = role.min(shared.next_hello).min(shared.next_time_request);
        let repairs = [shared.repairs.deadline(), shared.next_remainder_read()];
        let serving = [shared.requests.deadline(), shared.stops_serving_at()];
        repairs.into_iter().chain(serving).flatten().fold(own, Instant::min)
    }

    /// The state machine, as of the last applied entry.
    pub fn state(&self) -> &S {
        &self.shared.state
    }

    /// This servidor's identity.
    pub fn me(&self) -> &ServerId {
        &self.shared.me
    }

    /// The cluster that the log belongs to; `None` while the log is empty.
    pub fn cluster(&self) -> Option<ClusterId> {
        self.shared.voter_history.cluster()
    }

    /// The voters of its log. Their [branch](VoterHistory::branch) is the cluster that its messages must name.
    #[must_use]
    pub fn voter_history(&self) -> &VoterHistory {
        &self.shared.voter_history
    }

    /// Whether this servidor has finished its work after an [`Input::Stop`], so that the process can end.
    pub fn drained(&self) -> bool {
        let shared = &self.shared;
        let coordinates_for_others = self.coordinates() && shared.voters().len() > 1;
        shared.stopping && shared.requests.len() == 0 && !coordinates_for_others && shared.disk.idle()
    }

    /// Whether the log has entries that are not applied yet.
    pub fn has_unapplied(&self) -> bool {
        self.shared.last_applied() < self.shared.log.last().index
    }

    /// The agreed time, by this servidor's estimate.
    pub fn agreed_time(&self, now: Now) -> WallTime {
        self.shared.clock.now(now)
    }

    fn receive(
        &mut self,
        now: Now,
        from: &ServerId,
        cluster: Option<ClusterId>,
        message: Message<S::Entry, S::Write>,
    ) {
        if self.shared.must_ignore(from, cluster) {
            return;
        }
        let shared = &mut self.shared;
        shared.record_contact(now.instant, from);
        if shared.is_too_damaged_for(&message) {
            return;
        }
        let mut role_change = Continue(());
        match (message, &mut self.role) {
            (Message::Hello(hello), _) => self.on_hello(now, from, hello),
            (Message::BootstrapEntry(entry), _) => self.on_bootstrap_entry(now, from, &entry),
            (Message::PreVote { round }, _) => self.on_pre_vote(now, from, round),
            (Message::PreVoteReply { round, granted, highest_epoch_seen }, _) => {
                role_change = self.on_pre_vote_reply(now, from, round, granted, highest_epoch_seen);
            }
            (Message::Election { round, rank, last }, _) => {
                role_change = self.on_election(now, from, round, rank, last);
            }
            (Message::RequestVote { epoch, last }, _) => self.on_request_vote(now, from, epoch, last),
            (Message::VoteGranted(vote), _) => role_change = self.on_vote_granted(now, from, vote),
            (Message::VoteWithTime { vote, time }, _) => {
                shared.clock.inherit(now.instant, time);
                role_change = self.on_vote_granted(now, from, vote);
            }
            (Message::EpochRejected { epoch }, _) => role_change = self.on_epoch_rejected(now, from, epoch),
            (Message::Batch(batch), _) => self.on_batch(now, from, batch),
            (Message::Heartbeat(heartbeat), _) => self.on_heartbeat(now, from, heartbeat),
            (Message::Fetch { epoch, after }, _) => self.on_fetch(from, epoch, after),
            (Message::Fetched { epoch, previous, entries }, _) => {
                role_change = self.on_fetched(now, from, epoch, previous, &entries);
            }
            (Message::CopiesRequest(request), _) => shared.on_copies_request(from, request),
            (Message::Copies(copies), _) => shared.on_copies(now.instant, from, copies),
            (Message::ExtentRequest { sent }, _) => shared.on_extent_request(from, sent),
            (Message::ExtentReply { sent, durable, applied }, _) => {
                let extent = Extent { asked_at: Instant::from_nanos(sent), durable, applied };
                shared.on_extent_reply(now.instant, from, extent);
            }
            (Message::DiskRolledBack { known_durable }, _) => {
                role_change = shared.on_disk_rolled_back(now, known_durable);
            }

            (Message::ElectionOk { round }, RoleState::Follower(follower)) => {
                follower.on_election_ok(shared, now, round);
            }
            (Message::TimeReply { sent, time, replied_at }, RoleState::Follower(follower)) => {
                follower.on_time_reply(shared, now, from, sent, time, replied_at);
            }
            (Message::TransferLeadership { epoch }, RoleState::Follower(follower)) => {
                role_change = follower.on_transfer_leadership(shared, now, from, epoch);
            }
            (Message::Ack(ack), RoleState::Coordinator(coordinator)) => {
                coordinator.on_ack(shared, now, from, ack);
            }
            (Message::Submit(submission), RoleState::Coordinator(coordinator)) => {
                coordinator.on_submit(shared, now, from, submission);
            }
            (Message::TimeRequest { sent }, RoleState::Coordinator(coordinator)) => {
                coordinator.on_time_request(shared, now, from, sent);
            }
            (Message::RequestTransfer, RoleState::Coordinator(coordinator)) => {
                coordinator.on_request_transfer(shared, now, from);
            }
            // This servidor has left the role that handles these messages. The sender retries if needed.
            (
                Message::ElectionOk { .. } | Message::TimeReply { .. } | Message::TransferLeadership { .. },
                _,
            )
            | (
                Message::Ack(_) | Message::Submit(_) | Message::TimeRequest { .. } | Message::RequestTransfer,
                _,
            ) => {}
        }
        self.change_role(now, role_change);
    }

    /// Switches to the next role, if the current one has ended.
    fn change_role(&mut self, now: Now, change: RoleChange<S>) {
        let ControlFlow::Break(role) = change else { return };
        if self.coordinates() {
            self.shared.clock.follow(now);
        }
        self.shared.pending_log_reads.clear();
        self.role = role;
    }

    fn tick(&mut self, now: Now) {
        let shared = &mut self.shared;
        let role_change = match &mut self.role {
            RoleState::Follower(follower) => follower.tick(shared, now),
            RoleState::Candidate(candidate) => candidate.tick(shared, now),
            RoleState::Coordinator(coordinator) => coordinator.tick(shared, now),
        };
        self.change_role(now, role_change);
        if now.instant >= self.shared.next_hello {
            self.send_hello(now);
        }
        if now.instant >= self.shared.next_time_request {
            match &self.role {
                RoleState::Follower(follower) => follower.request_time(&mut self.shared, now),
                RoleState::Candidate(_) | RoleState::Coordinator(_) => self.shared.discipline_clock(now),
            }
        }
        let expired = self.shared.requests.expire(now.instant);
        self.shared.answer_all(expired);
    }

    fn on_durable(&mut self, now: Now, id: WriteId) {
        for vote in self.shared.disk.completed(id) {
            self.on_vote_durable(now, &vote);
        }
        let shared = &mut self.shared;
        shared.on_repairs_durable(now.instant, id);
        shared.send_bootstrap_entry();
        match &mut self.role {
            RoleState::Follower(follower) => follower.acknowledge_progress(shared),
            RoleState::Candidate(candidate) => {
                let role_change = candidate.try_become_coordinator(shared, now);
                self.change_role(now, role_change);
            }
            RoleState::Coordinator(coordinator) => coordinator.advance_commit(shared),
        }
    }

    /// Turns everything that has gathered since the last round of `poll_output` into outputs.
    fn flush(&mut self, now: Now) {
        self.forward_requests(now);
        if let RoleState::Coordinator(coordinator) = &mut self.role {
            coordinator.broadcast_new_entries(&mut self.shared);
        }
        self.shared.persist_log(now.instant);
    }
}

impl<S: StateMachine> SharedState<S> {
    fn record_contact(&mut self, now: Instant, from: &ServerId) {
        let peer = self.peers.entry(from.clone()).or_insert(Peer {
            heard: now,
            hello: None,
            wall: None,
            extent: None,
        });
        peer.heard = now;
    }

    fn last_applied(&self) -> Index {
        self.state.summary().last_applied
    }

    fn cluster_version(&self) -> u32 {
        self.state.summary().cluster_version
    }

    fn persist(&mut self, now: Instant, write: DiskWrite<S::Entry>) -> WriteId {
        let id = self.disk.push(now, &write, self.last_applied());
        self.outputs.push_back(Output::Persist { id, write });
        id
    }

    /// Queues the log's changes for the disk.
    fn persist_log(&mut self, now: Instant) {
        if let Some(UnqueuedLogChange { after, entries }) = self.unqueued_log_change.take() {
            self.persist(now, DiskWrite::Append { after, entries, committed: self.commit });
        }
    }

    /// Flushes pending log changes, then queues `write` after them.
    fn persist_behind_log(&mut self, now: Instant, write: DiskWrite<S::Entry>) -> WriteId {
        self.persist_log(now);
        self.persist(now, write)
    }

    /// Makes the log continue with `entries` after `previous`, which must be in the log.
    fn truncate_and_append(&mut self, now: Instant, previous: Position, entries: &[Arc<S::Entry>]) {
        let merged = self.log.merge(previous, entries, self.commit);
        let Merged::Changed { after, entries, .. } = merged else { return };
        self.owe_remainder(now, after);
        let replaced: Vec<Index> = self.damage.lost_texts.range(after + 1..).copied().collect();
        self.forget_lost_texts(now, replaced);
        if after < self.voter_history.last_change_index() {
            self.voter_history.truncate(after);
        }
        let last_change = self.voter_history.last_change_index();
        self.voter_history.extend(&entries);
        if self.voter_history.last_change_index() != last_change {
            self.rank = self.voter_set().rank_of(&self.me.name).unwrap_or(self.rank);
        }
        match &mut self.unqueued_log_change {
            Some(change) if change.after + change.entries.len() as Index == after => {
                change.entries.extend(entries);
            }
            _ => {
                self.persist_log(now);
                self.unqueued_log_change = Some(UnqueuedLogChange { after, entries });
            }
        }
    }

    /// The last index up to which the log is on this servidor's disk. Changes that are not queued yet do not
    /// count.
    fn durable_index(&self) -> Index {
        match &self.unqueued_log_change {
            Some(change) => self.disk.durable().min(change.after),
            None => self.disk.durable(),
        }
    }

    fn voter_set(&self) -> &VoterSet {
        self.voter_history.current()
    }

    fn voters(&self) -> &[Voter] {
        self.voter_set().voters()
    }

    fn is_voter(&self) -> bool {
        self.voter_set().contains(&self.me)
    }

    /// Whether the servidor of this name is a desired member, as of the last applied entry. Before the first
    /// applied entry, true for every name.
    fn is_desired(&self, name: &str) -> bool {
        self.last_applied() == 0 || self.state.summary().desired_members.contains(name)
    }

    /// What a servidor's wall clock shows now, judging by its last reading.
    fn estimated_wall_clock(&self, id: &ServerId, now: Now) -> Option<WallTime> {
        if *id == self.me {
            return Some(now.wall);
        }
        let (wall, at) = self.peers.get(id)?.wall?;
        Some(wall.plus(now.instant.duration_since(at)))
    }

    fn disk_is_unavailable(&self, now: Instant) -> bool {
        self.disk.is_unavailable(now, self.settings.timing.disk_write_timeout)
    }

    fn send(&mut self, to: &str, message: Message<S::Entry, S::Write>) {
        self.outputs.push_back(Output::Send { to: to.to_owned(), message });
    }

    /// Sends to every other voter, in order of their names, so that a repeated run sends in the same order.
    fn send_to_voters(&mut self, message: &Message<S::Entry, S::Write>) {
        let names = self.voters().iter().map(|voter| voter.id.name.clone());
        let others: Vec<ServerName> = names.filter(|name| *name != self.me.name).collect();
        for name in others {
            self.send(&name, message.clone());
        }
    }

    fn notice(&mut self, notice: Notice<S::Entry>) {
        self.outputs.push_back(Output::Notice(notice));
    }

    fn answer_all(&mut self, answers: impl IntoIterator<Item = (RequestToken, Answer<S::Refusal>)>) {
        self.outputs.extend(answers.into_iter().map(|(token, answer)| Output::Answer { token, answer }));
    }
}
