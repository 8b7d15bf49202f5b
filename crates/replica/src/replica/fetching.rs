//! Catching up: a servidor that lacks entries fetches them in limited steps. A follower asks its coordinator,
//! and a candidate asks the voter with the most up-to-date log.
//!
//! If a request or its answer is lost, a timer leads to another one
//! ([`Timing::retry`](super::Timing::retry)).

use std::ops::ControlFlow::Continue;
use std::sync::Arc;
use std::time::Duration;

use super::follower::Follower;
use super::{LogRead, Message, Output, Replica, RoleChange, RoleState, SharedState};
use crate::StateMachine;
use crate::clock::{Instant, Now};
use crate::log::{Epoch, Index, LogEntry, Position};
use crate::repair::Condition;
use crate::voters::ServerId;

/// The maximum number of entries in one reply to a fetch.
pub const FETCH_ENTRIES: usize = 2048;
/// The approximate maximum size of one reply to a fetch, in bytes.
pub const FETCH_BYTES: usize = 512 << 10;
/// How long a servidor that could not read an entry leaves the leadership to others.
const AFTER_DAMAGE: Duration = Duration::from_mins(1);
/// How soon it offers the leadership again, if it still coordinates or does so again. The pause doubles up to [`AFTER_DAMAGE`].
const FIRST_PAUSE: Duration = Duration::from_secs(1);

/// The latest offer of leadership because an entry could not be read.
#[derive(Clone, Copy, Debug)]
pub(super) struct DamageOffer {
    at: Instant,
    pause: Duration,
}

impl<S: StateMachine> Follower<S> {
    /// Fetches the entries after `match_index` from the coordinator, unless a recent request may still be
    /// answered.
    pub(super) fn fetch_missing(&mut self, shared: &mut SharedState<S>, now: Instant) {
        let Some((coordinator, _)) = &self.coordinator else { return };
        if self.fetch_sent_at.is_some_and(|at| now.duration_since(at) < shared.settings.timing.retry) {
            return;
        }
        self.fetch_sent_at = Some(now);
        if !shared.has_disk_backlog() {
            let fetch = Message::Fetch { epoch: shared.vote.epoch, after: self.match_index };
            shared.send(&coordinator.name, fetch);
        }
    }

    fn take_fetched(
        &mut self,
        shared: &mut SharedState<S>,
        now: Now,
        previous: Position,
        entries: &[Arc<S::Entry>],
    ) {
        self.note_contact(now.instant, shared.settings.timing.election_timeout);
        let end = previous.index + entries.len() as Index;
        if end <= self.match_index || shared.has_disk_backlog() {
            return;
        }
        self.take_entries(shared, now.instant, previous, entries);
        self.take_batches_after_gap(shared, now.instant);
        // Only progress leads to the next request. Otherwise a late or repeated reply would start a
        // second chain of requests beside the first.
        self.fetch_sent_at = None;
        if self.match_index < self.coordinator_last {
            self.fetch_missing(shared, now.instant);
        }
    }
}

impl<S: StateMachine> Replica<S> {
    /// Answers a fetch if this servidor is the coordinator, or voted for the candidate that asks.
    pub(super) fn on_fetch(&mut self, from: &ServerId, epoch: Epoch, after: Index) {
        let shared = &mut self.shared;
        let may_serve_log = match &self.role {
            RoleState::Coordinator(_) => true,
            // A candidate copies the log of one of its voters. Once that voter follows another coordinator,
            // its log may change and must not be served.
            RoleState::Follower(follower) => {
                let is_unchanged = follower.coordinator.is_none() && shared.log.last().epoch < epoch;
                is_unchanged && shared.vote.candidate == from.name
            }
            RoleState::Candidate(_) => false,
        };
        if epoch != shared.vote.epoch || !may_serve_log || after > shared.log.last().index {
            return;
        }
        let asked = LogRead { to: from.clone(), epoch, previous: shared.log.position_at(after) };
        match shared.log.slice(after + 1, FETCH_ENTRIES, FETCH_BYTES) {
            Some(entries) => self.send_entries(asked, entries),
            None => shared.read_log(asked),
        }
    }

    /// Sends what the disk has returned. If that is nothing, this copy is damaged.
    pub(super) fn on_log_read(&mut self, now: Now, read: u64, mut entries: Vec<Arc<S::Entry>>) {
        if self.shared.take_remainder(now.instant, read, &entries) {
            return;
        }
        self.shared.finish_retry(read, &entries);
        let Some(asked) = self.shared.pending_log_reads.remove(&read) else { return };
        let repair = self.shared.repairs.condition(asked.previous.index + 1);
        if entries.is_empty() && matches!(repair, None | Some(Condition::Unmended)) {
            self.let_another_send(now);
        }
        if entries.is_empty() && repair.is_some() && asked.epoch == self.shared.vote.epoch {
            return self.skip_damaged_run(asked);
        }
        // Only committed entries are sent from disk; later ones may have been replaced during the read.
        entries.retain(|entry| entry.header().index <= self.shared.commit);
        if asked.epoch == self.shared.vote.epoch && !entries.is_empty() {
            self.send_entries(asked, entries);
        }
    }

    /// Lets a servidor that has the damaged entries itself go on after them. It may have the only good copies, which are of no use
    /// until it has caught up with the erasures. Any other servidor ignores this answer.
    fn skip_damaged_run(&mut self, asked: LogRead) {
        let Some(run) = self.shared.repairs.run_with(asked.previous.index + 1) else { return };
        let previous = self.shared.log.position_at(self.shared.commit.min(*run.end()));
        self.send_entries(LogRead { previous, ..asked }, Vec::new());
    }

    fn send_entries(&mut self, LogRead { to, epoch, previous }: LogRead, entries: Vec<Arc<S::Entry>>) {
        self.shared.send(&to.name, Message::Fetched { epoch, previous, entries });
    }

    /// Offers the leadership to another servidor, whose copy of the log may be whole, because this one could not be repaired.
    fn let_another_send(&mut self, now: Now) {
        let shared = &mut self.shared;
        if let RoleState::Coordinator(coordinator) = &mut self.role
            // An offer may fail, or go to a disk that was just emptied. But all copies may be damaged, and each transfer makes writes wait.
            && shared.damage_offer.is_none_or(|last| now.instant >= last.at + last.pause)
        {
            let pause = shared.damage_offer.map_or(FIRST_PAUSE, |last| AFTER_DAMAGE.min(last.pause * 2));
            shared.damage_offer = Some(DamageOffer { at: now.instant, pause });
            shared.may_request_leadership_at = now.instant + AFTER_DAMAGE;
            coordinator.transfer_to_best(shared, now);
        }
    }

    pub(super) fn on_fetched(
        &mut self,
        now: Now,
        from: &ServerId,
        epoch: Epoch,
        previous: Position,
        entries: &[Arc<S::Entry>],
    ) -> RoleChange<S> {
        let shared = &mut self.shared;
        if epoch != shared.vote.epoch {
            return Continue(());
        }
        if !shared.log.holds(previous) {
            if matches!(&self.role, RoleState::Follower(follower) if follower.follows(from)) {
                shared.notify_if_log_differs(from, previous);
            }
            return Continue(());
        }
        match &mut self.role {
            RoleState::Candidate(candidate) => {
                candidate.copy_entries(shared, now, from, previous, entries)?;
            }
            RoleState::Follower(follower) if follower.follows(from) => {
                follower.take_fetched(shared, now, previous, entries);
            }
            RoleState::Follower(_) | RoleState::Coordinator(_) => {}
        }
        Continue(())
    }
}

impl<S: StateMachine> SharedState<S> {
    /// Returns the number of a new read from the disk.
    pub(super) fn number_read(&mut self) -> u64 {
        self.next_log_read += 1;
        self.next_log_read - 1
    }

    /// Has the disk read entries that are no longer in memory.
    fn read_log(&mut self, asked: LogRead) {
        // The disk may take longer than the other servidor waits before it asks again. If each repeated
        // request restarted the read, no answer would ever be in time.
        if self.pending_log_reads.values().any(|read| *read == asked) {
            return;
        }
        self.pending_log_reads.retain(|_, read| read.to.name != asked.to.name);
        let read = self.number_read();
        self.outputs.push_back(Output::ReadLog {
            read,
            from: asked.previous.index + 1,
            count: FETCH_ENTRIES,
        });
        self.pending_log_reads.insert(read, asked);
    }
}
