//! The coordinator's work: appending and committing.
//!
//! The coordinator gives each write the next index. It sends new entries while writing them to its own disk,
//! and counts itself towards the majority only once they are durable. When a majority has an entry of the
//! coordinator's own epoch on disk, that entry and everything before it is committed. Entries of older epochs
//! are never committed by counting (Ongaro 2014, §3.6.2). So each epoch begins with an empty entry, which
//! commits what was inherited.
//!
//! A coordinator that has heard nothing from a majority for
//! [`Timing::election_timeout`](super::Timing::election_timeout) steps down: by then the others may have
//! another one.

use std::ops::ControlFlow::{Break, Continue};
use std::sync::Arc;
use std::time::Duration;

use super::coordinator_state::{Coordinator, Progress};
use super::follower::Follower;
use super::{
    Ack, Batch, Heartbeat, Message, Notice, Output, RoleChange, RoleState, SharedState, StepDownReason,
    Submission,
};
use crate::StateMachine;
use crate::clock::{Instant, Lamport, Now};
use crate::log::{Control, Epoch, Header, Index, LogEntry};
use crate::voters::{ServerId, ServerName};

/// How many entries of the log may wait to be applied. Further writes stay with the servidor that received
/// them, which forwards them again.
pub(super) const MAX_UNAPPLIED: Index = 16_384;

/// How many bytes the entries in memory may take before the coordinator accepts no more writes. Followers
/// accept twice as much, so that they have room for everything that the coordinator has appended.
pub(super) const MAX_LOG_BYTES: usize = 16 << 20;

/// The maximum number of entries in one batch, large enough that a flood leaves in few messages.
/// [`FETCH_BYTES`](super::FETCH_BYTES) limits their size.
const BATCH_ENTRIES: usize = 1_024;

impl<S: StateMachine> Coordinator<S> {
    /// Starts an epoch: appends the empty entry, announces the coordinator, and sends the first heartbeat.
    pub(super) fn begin(shared: &mut SharedState<S>, now: Now, epoch: Epoch) -> Self {
        shared.clock.take_over(now, shared.walls_of_others(now), shared.log.last_timestamps().1);
        shared.observe_voters(now);
        shared.notice(Notice::Coordinates(epoch));
        let mut coordinator = Self::new(now, epoch, shared.log.last(), shared.commit);
        let unapplied = shared.last_applied() + 1..=shared.log.last().index;
        let entry = |index| &**shared.log.get(index).expect("what is not applied is in memory");
        shared.state.begin_epoch(unapplied.map(entry));
        coordinator.append_internal(shared, now, Control::Noop);
        coordinator.raise_to_served_version(shared, now);
        shared.outputs.push_back(Output::Announce { epoch });
        coordinator.send_heartbeat(shared, now);
        coordinator.publish(shared);
        coordinator
    }

    /// Appends an internal entry that no client requested.
    pub(super) fn append_internal(
        &self,
        shared: &mut SharedState<S>,
        now: Now,
        control: Control,
    ) -> Arc<S::Entry> {
        let entry =
            Arc::new(S::Entry::from_control(self.next_header(shared, now, Lamport::default()), control));
        shared.truncate_and_append(now.instant, shared.log.last(), &[Arc::clone(&entry)]);
        entry
    }

    /// Appends the writes of a submission, one after the other. If one cannot be appended now, it stays with
    /// its sender, and so does everything after it. The sender submits all of them again, to this coordinator
    /// or to the next.
    pub(super) fn on_submit(
        &mut self,
        shared: &mut SharedState<S>,
        now: Now,
        from: &ServerId,
        Submission { sequence, writes }: Submission<S::Write>,
    ) {
        let expected = self.expected_submissions.get(from).copied().unwrap_or(0);
        if sequence != 0 && sequence != expected {
            return;
        }
        let is_complete =
            self.accepts_writes() && writes.into_iter().all(|write| self.append_write(shared, now, write));
        self.expected_submissions.insert(from.clone(), sequence + u64::from(is_complete));
    }

    /// Appends a write, unless the log has it already. Returns false if that is not possible now.
    fn append_write(&self, shared: &mut SharedState<S>, now: Now, write: S::Write) -> bool {
        // An entry that the other voters have committed stays in memory until this disk has it too. So
        // unapplied entries are counted, not uncommitted ones.
        let unapplied = shared.log.last().index - shared.last_applied();
        if unapplied >= MAX_UNAPPLIED || shared.log.bytes_in_memory() >= MAX_LOG_BYTES {
            return false;
        }
        let info = S::describe(&write);
        if info.required_version > shared.cluster_version() {
            // The sender has already applied the upgrade; this servidor has not.
            return false;
        }
        let header = self.next_header(shared, now, info.lamport);
        if let Some(entry) = shared.state.make_entry(header, write) {
            shared.truncate_and_append(now.instant, shared.log.last(), &[Arc::new(entry)]);
        }
        true
    }

    pub(super) fn next_header(&self, shared: &SharedState<S>, now: Now, lamport: Lamport) -> Header {
        let (last_lamport, time) = shared.log.last_timestamps();
        Header {
            index: shared.log.last().index + 1,
            epoch: self.epoch,
            lamport: last_lamport.receive(lamport),
            // No two entries share a time, so a time can name one.
            time: time.plus(Duration::from_micros(1)).max(shared.clock.now(now)),
        }
    }

    /// Broadcasts the entries appended since the last round of `poll_output`, with the commit index.
    ///
    /// The commit index gets a batch of its own only when it reaches the end of the log. Until then another
    /// batch or commit follows. If the disks stall instead, the next heartbeat carries it.
    pub(super) fn broadcast_new_entries(&mut self, shared: &mut SharedState<S>) {
        let last = shared.log.last().index;
        while self.sent.index < last || (shared.commit == last && self.broadcast_commit < last) {
            let previous = self.sent;
            let entries = shared.log.slice(previous.index + 1, BATCH_ENTRIES, super::fetching::FETCH_BYTES);
            let entries = entries.expect("what was not broadcast yet is in memory");
            if let Some(end) = entries.last() {
                self.sent = end.header().position();
            }
            self.broadcast_commit = shared.commit;
            let batch = Batch { epoch: self.epoch, previous, entries, commit: shared.commit };
            shared.outputs.push_back(Output::Broadcast(Message::Batch(batch)));
        }
    }

    pub(super) fn on_ack(&mut self, shared: &mut SharedState<S>, now: Now, from: &ServerId, ack: Ack) {
        if ack.epoch != self.epoch || ack.match_index > shared.log.last().index {
            return;
        }
        let heartbeat = Instant::from_nanos(ack.heartbeat_sent_at).min(now.instant);
        let progress = self
            .progress
            .entry(from.clone())
            .or_insert(Progress { match_index: 0, last_acked_heartbeat: self.since });
        progress.match_index = progress.match_index.max(ack.match_index);
        progress.last_acked_heartbeat = progress.last_acked_heartbeat.max(heartbeat);
        shared.record_known_durable(from, progress.match_index.min(shared.commit));
        self.advance_commit(shared);
        self.advance_transfer(shared, now);
        self.reject_reads_beyond_log(shared, now.instant);
    }

    /// Commits what a majority has on disk, if that includes an entry of this epoch.
    pub(super) fn advance_commit(&self, shared: &mut SharedState<S>) {
        let own = shared.durable_index();
        let match_index = |id: &ServerId| if *id == shared.me { own } else { self.match_index(id) };
        let index = shared.voter_set().quorum_value(match_index);
        if index > shared.commit && index >= self.noop_index {
            shared.commit = index;
        }
    }

    /// Whether the epoch's first entry is committed, and with it everything inherited.
    pub(super) fn noop_is_committed(&self, shared: &SharedState<S>) -> bool {
        shared.commit >= self.noop_index
    }

    pub(super) fn tick(&mut self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        if let Some(reason) = self.reason_to_step_down(shared, now.instant) {
            if reason == StepDownReason::Disk && self.broadcast_commit < shared.commit {
                // If all disks have stalled, no successor tells the followers what is committed, and their exports would lack it.
                self.send_heartbeat(shared, now);
            }
            return self.step_down(shared, now, reason);
        }
        if self.transfer.as_ref().is_some_and(|transfer| now.instant >= transfer.until) {
            self.transfer = None;
        }
        if now.instant >= self.next_heartbeat {
            self.send_heartbeat(shared, now);
        }
        if now.instant >= self.next_membership_check {
            self.next_membership_check = now.instant + shared.settings.timing.membership_check_interval;
            self.reconcile_voters(shared, now);
        }
        if now.instant >= self.next_announcement {
            self.next_announcement = now.instant + shared.settings.timing.tips;
            shared.outputs.push_back(Output::Announce { epoch: self.epoch });
        }
        if shared.stopping {
            self.transfer_to_best(shared, now);
        }
        Continue(())
    }

    fn reason_to_step_down(&self, shared: &SharedState<S>, now: Instant) -> Option<StepDownReason> {
        if !shared.is_voter() && shared.commit >= shared.voter_history.last_change_index() {
            return Some(StepDownReason::Removed);
        }
        if shared.disk_is_unavailable(now) {
            return Some(StepDownReason::Disk);
        }
        let unconfirmed = now.duration_since(self.majority_confirmed_at(shared, now));
        (unconfirmed > shared.settings.timing.election_timeout).then_some(StepDownReason::NoMajority)
    }

    /// The latest time at which a majority is known to have followed this coordinator, as for a leader lease.
    /// No coordinator of a later epoch had committed anything by then.
    fn majority_confirmed_at(&self, shared: &SharedState<S>, now: Instant) -> Instant {
        let confirmed_at = |id: &ServerId| match self.progress(id) {
            _ if *id == shared.me => now,
            Some(progress) => progress.last_acked_heartbeat,
            None => self.since,
        };
        shared.voter_set().quorum_value(confirmed_at)
    }

    /// Rejects the reads that claim an index beyond this log, if they arrived before a majority last
    /// confirmed this coordinator. No coordinator of a later epoch had committed anything by then.
    pub(super) fn reject_reads_beyond_log(&self, shared: &mut SharedState<S>, now: Instant) {
        let last = shared.log.last().index;
        if shared.requests.waits_beyond(last) {
            let answers = shared.requests.reject_reads_beyond(last, self.majority_confirmed_at(shared, now));
            shared.answer_all(answers);
        }
    }

    pub(super) fn on_epoch_rejected(
        &self,
        shared: &mut SharedState<S>,
        now: Now,
        epoch: Epoch,
    ) -> RoleChange<S> {
        if epoch > self.epoch {
            return self.step_down(shared, now, StepDownReason::HigherEpoch);
        }
        Continue(())
    }

    fn step_down(&self, shared: &mut SharedState<S>, now: Now, reason: StepDownReason) -> RoleChange<S> {
        shared.notice(Notice::SteppedDown(reason));
        let mut follower = Follower::new(now.instant, shared.commit);
        match reason {
            // Another servidor is about to coordinate, or already does.
            StepDownReason::HigherEpoch => {
                follower.note_contact(now.instant, shared.settings.timing.election_timeout);
            }
            StepDownReason::Disk | StepDownReason::Removed => {
                shared.postpone_leadership_request(now);
                shared.last_contact = None;
                if let Some(successor) = self.best_successor(shared, now) {
                    shared.send(&successor.name, Message::TransferLeadership { epoch: self.epoch });
                }
            }
            StepDownReason::NoMajority => shared.last_contact = None,
        }
        Break(RoleState::Follower(follower))
    }

    fn send_heartbeat(&mut self, shared: &mut SharedState<S>, now: Now) {
        let own = (shared.me.clone(), shared.durable_index().min(shared.commit));
        let others = shared.known_durable.iter().map(|(id, index)| (id.clone(), *index));
        let known_durable = others.chain([own]).filter(|(id, _)| shared.voter_set().contains(id));
        let heartbeat = Heartbeat {
            epoch: self.epoch,
            last: shared.log.last(),
            commit: shared.commit,
            published: shared.publishing.published(),
            sent: now.instant.as_nanos(),
            majority_confirmed_at: self.majority_confirmed_at(shared, now.instant).as_nanos(),
            last_acked_heartbeat: 0,
            known_durable: known_durable.collect(),
            applied: Some((shared.last_applied(), shared.state.summary().digest)),
        };
        self.next_heartbeat = now.instant + shared.settings.timing.heartbeat;
        // Learners get heartbeats too, since these tell them what they lack.
        for name in shared.others_heard_lately(now.instant) {
            let last_acked_heartbeat = self.last_acked_heartbeat(&name).as_nanos();
            shared.send(&name, Message::Heartbeat(Heartbeat { last_acked_heartbeat, ..heartbeat.clone() }));
        }
    }

    /// Publishes what is not known to be published.
    pub(super) fn publish(&self, shared: &mut SharedState<S>) {
        while let Some(publication) = shared.publishing.next_to_publish() {
            shared.outputs.push_back(Output::Publish(publication));
        }
    }
}

impl<S: StateMachine> SharedState<S> {
    /// The names of all other voters, and of every other servidor heard within
    /// [`Timing::disk_silence`](super::Timing::disk_silence), in order.
    fn others_heard_lately(&self, now: Instant) -> Vec<ServerName> {
        let voters = self.voters().iter().map(|voter| voter.id.name.clone());
        let limit = self.settings.timing.disk_silence;
        let heard = self.peers.iter().filter(|(_, peer)| now.duration_since(peer.heard) < limit);
        let mut names: Vec<ServerName> = voters.chain(heard.map(|(id, _)| id.name.clone())).collect();
        names.sort_unstable();
        names.dedup();
        names.retain(|name| *name != self.me.name);
        names
    }
}
