//! Following a coordinator: a follower takes the coordinator's entries, and acknowledges them once they are
//! durable.
//!
//! `match_index` is the last entry up to which this servidor's log equals the coordinator's. In each new
//! epoch it starts at the commit index, because every coordinator's log contains what is committed. It grows
//! with each batch or heartbeat that matches the log. A follower acknowledges only durable entries up to
//! `match_index`, and commits only up to there.

use std::collections::BTreeMap;
use std::ops::ControlFlow::{Break, Continue};
use std::sync::Arc;
use std::time::Duration;

use super::coordinator::{MAX_LOG_BYTES, MAX_UNAPPLIED};
use super::election::ElectionPhase;
use super::{
    Ack, Batch, Heartbeat, Message, Notice, Replica, RoleChange, RoleState, SharedState, StepDownReason,
    Timing,
};
use crate::StateMachine;
use crate::clock::{Instant, Now};
use crate::log::{DiskWrite, Epoch, Index, LogEntry, Position, Vote};
use crate::voters::ServerId;

/// How many batches that arrived after a gap are kept while the gap is fetched.
const MAX_BATCHES_AFTER_GAP: usize = 64;
/// How many bytes they may take.
const MAX_BYTES_AFTER_GAP: usize = MAX_LOG_BYTES / 2;

/// The state of a servidor that follows a coordinator, or looks for one.
#[derive(Debug)]
pub(super) struct Follower<S: StateMachine> {
    /// When the coordinator, or a candidate that may become it, was last heard.
    pub(super) heard: Option<Instant>,
    /// The coordinator of the epoch in [`SharedState::vote`], once it is known, and since when it is
    /// followed.
    pub(super) coordinator: Option<(ServerId, Instant)>,
    /// The current step of the search for a coordinator.
    pub(super) phase: Option<ElectionPhase>,
    /// When the search for a coordinator starts, if nothing is heard until then.
    pub(super) election_due_at: Instant,
    /// Whether this servidor has already deferred once. It then campaigns regardless of rank.
    pub(super) has_deferred: bool,
    /// The last index up to which this servidor's log is known to equal the coordinator's.
    pub(super) match_index: Index,
    pub(super) coordinator_last: Index,
    pub(super) coordinator_commit: Index,
    /// Since when the coordinator has had entries to commit without committing any.
    stalled_since: Option<Instant>,
    /// Since when the coordinator is known to have entries that this servidor lacks.
    pub(super) lacks_since: Option<Instant>,
    pub(super) fetch_sent_at: Option<Instant>,
    /// The coordinator's monotonic clock in its last heartbeat.
    pub(super) heartbeat_sent_at: u64,
    pub(super) transfer_requested_at: Option<Instant>,
    /// The sequence number of the next submission to the coordinator; `None` before the first.
    pub(super) next_submission: Option<u64>,
    /// A check whether waiting reads claim an index beyond the log: when this servidor asked the coordinator
    /// (by its own clock), and when the coordinator replied (by the coordinator's clock).
    pub(super) beyond_log_check: Option<(Instant, u64)>,
    /// Batches that arrived after a gap, by the index that they follow.
    batches_after_gap: BTreeMap<Index, Batch<S::Entry>>,
    /// The match index of the last acknowledgement.
    acknowledged: Index,
}

impl<S: StateMachine> Follower<S> {
    /// Creates a follower that knows no coordinator, and starts to look for one at `election_due_at`.
    pub(super) fn new(election_due_at: Instant, commit: Index) -> Self {
        Self {
            heard: None,
            coordinator: None,
            phase: None,
            election_due_at,
            has_deferred: false,
            match_index: commit,
            coordinator_last: 0,
            coordinator_commit: 0,
            stalled_since: None,
            lacks_since: None,
            fetch_sent_at: None,
            heartbeat_sent_at: 0,
            transfer_requested_at: None,
            next_submission: None,
            beyond_log_check: None,
            batches_after_gap: BTreeMap::new(),
            acknowledged: 0,
        }
    }

    /// Records a message from the coordinator, or from a candidate that may become it. This ends any search
    /// for another one.
    pub(super) fn note_contact(&mut self, now: Instant, election_timeout: Duration) {
        self.heard = Some(now);
        self.election_due_at = now + election_timeout;
        self.phase = None;
    }

    /// Whether the coordinator, or a candidate that may become it, was heard within `limit`.
    pub(super) fn heard_within(&self, now: Instant, limit: Duration) -> bool {
        self.heard.is_some_and(|heard| now.duration_since(heard) < limit)
    }

    /// Records how far the coordinator has appended and committed.
    fn note_progress(&mut self, now: Instant, last: Index, commit: Index) {
        if commit >= last {
            self.stalled_since = None;
        } else if commit > self.coordinator_commit || self.stalled_since.is_none() {
            self.stalled_since = Some(now);
        }
        self.coordinator_commit = self.coordinator_commit.max(commit);
    }

    /// Whether the coordinator has had entries to commit for `limit` without committing any. A majority
    /// follows it but does not store its entries, so another coordinator may do better.
    pub(super) fn is_stalled(&self, now: Instant, limit: Duration) -> bool {
        self.stalled_since.is_some_and(|since| now.duration_since(since) >= limit)
    }

    /// Whether a coordinator is known, and was heard within `limit`.
    pub(super) fn has_live_coordinator(&self, now: Instant, limit: Duration) -> bool {
        self.coordinator.is_some() && self.heard_within(now, limit)
    }

    pub(super) fn follows(&self, id: &ServerId) -> bool {
        self.coordinator.as_ref().is_some_and(|(coordinator, _)| coordinator == id)
    }

    /// When to start looking for a coordinator, or to take the next step of the search, if nothing is heard.
    pub(super) fn next_election_step_at(&self) -> Instant {
        self.phase.as_ref().map_or(self.election_due_at, ElectionPhase::until)
    }

    /// When to act if nothing is heard.
    pub(super) fn deadline(&self, timing: &Timing) -> Instant {
        let election_step = self.next_election_step_at();
        self.fetch_due_at(timing).map_or(election_step, |fetch| fetch.min(election_step))
    }

    /// When to fetch missing entries, if they have not arrived by then.
    pub(super) fn fetch_due_at(&self, timing: &Timing) -> Option<Instant> {
        let lacks = self.lacks_since.filter(|_| self.coordinator.is_some())? + timing.fetch_delay;
        Some(self.fetch_sent_at.map_or(lacks, |sent| lacks.max(sent + timing.retry)))
    }

    /// Records that the coordinator's log reaches to `last`, and that this servidor's log matches it up to
    /// `match_index`.
    pub(super) fn record_match(&mut self, now: Instant, last: Index, match_index: Index) {
        self.coordinator_last = self.coordinator_last.max(last);
        self.match_index = self.match_index.max(match_index);
        if self.match_index < self.coordinator_last {
            self.lacks_since.get_or_insert(now);
        } else {
            self.lacks_since = None;
        }
    }

    pub(super) fn tick(&mut self, shared: &mut SharedState<S>, now: Now) -> RoleChange<S> {
        let fetch_due_at = self.fetch_due_at(&shared.settings.timing);
        if now.instant >= self.next_election_step_at() {
            self.advance_election(shared, now)?;
        }
        if fetch_due_at.is_some_and(|at| now.instant >= at) {
            self.fetch_missing(shared, now.instant);
        }
        Continue(())
    }

    fn take_heartbeat(
        &mut self,
        shared: &mut SharedState<S>,
        now: Now,
        heartbeat: Heartbeat,
    ) -> RoleChange<S> {
        let last_acked_heartbeat = Instant::from_nanos(heartbeat.last_acked_heartbeat);
        let ack_delay = Instant::from_nanos(heartbeat.sent).duration_since(last_acked_heartbeat);
        if ack_delay < shared.settings.timing.election_timeout {
            shared.last_contact = Some(now.instant);
        }
        shared.publishing.published_elsewhere(heartbeat.published);
        for (id, index) in heartbeat.known_durable {
            if id == shared.me && shared.has_forgotten(index) {
                return Break(shared.replace_disk_id(now));
            }
            shared.record_known_durable(&id, index);
        }
        self.heartbeat_sent_at = heartbeat.sent;
        let match_index = if shared.log.holds(heartbeat.last) { heartbeat.last.index } else { 0 };
        self.record_match(now.instant, heartbeat.last.index, match_index);
        self.note_progress(now.instant, heartbeat.last.index, heartbeat.commit);
        self.learn_commit(shared, heartbeat.commit);
        self.acknowledge(shared);
        self.end_beyond_log_check(shared, now, heartbeat.majority_confirmed_at);
        self.request_transfer(shared, now);
        Continue(())
    }

    fn take_batch(&mut self, shared: &mut SharedState<S>, now: Now, batch: Batch<S::Entry>) {
        if !shared.log.holds(batch.previous) {
            let end = batch.previous.index + batch.entries.len() as Index;
            self.record_match(now.instant, end, 0);
            self.keep_batch_after_gap(batch);
            // Batches arrive in order, so what is missing before this one was lost.
            self.fetch_missing(shared, now.instant);
            return;
        }
        self.take_entries(shared, now.instant, batch.previous, &batch.entries);
        self.learn_commit(shared, batch.commit);
        self.take_batches_after_gap(shared, now.instant);
    }

    /// Appends entries that follow a position which this servidor's log contains.
    pub(super) fn take_entries(
        &mut self,
        shared: &mut SharedState<S>,
        now: Instant,
        previous: Position,
        entries: &[Arc<S::Entry>],
    ) {
        shared.truncate_and_append(now, previous, entries);
        let end = previous.index + entries.len() as Index;
        self.record_match(now, end, end);
    }

    /// Keeps a batch until the gap before it is closed. If two batches start at the same index, keeps the
    /// longer one.
    fn keep_batch_after_gap(&mut self, batch: Batch<S::Entry>) {
        let batches = &mut self.batches_after_gap;
        let after = batch.previous.index;
        let is_longer = batches.get(&after).is_none_or(|kept| kept.entries.len() < batch.entries.len());
        let kept = batches.values().flat_map(|batch| &batch.entries);
        let has_room = batches.len() < MAX_BATCHES_AFTER_GAP
            && kept.map(|entry| entry.approximate_size()).sum::<usize>() < MAX_BYTES_AFTER_GAP;
        if is_longer && (has_room || batches.contains_key(&after)) {
            batches.insert(after, batch);
        }
    }

    pub(super) fn take_batches_after_gap(&mut self, shared: &mut SharedState<S>, now: Instant) {
        while let Some(first) = self.batches_after_gap.first_entry() {
            let end = first.get().previous.index + first.get().entries.len() as Index;
            if end > self.match_index && !shared.log.holds(first.get().previous) {
                return;
            }
            let batch = first.remove();
            if end > self.match_index {
                self.take_entries(shared, now, batch.previous, &batch.entries);
            }
            self.learn_commit(shared, batch.commit);
        }
    }

    /// Commits what the coordinator has committed, as far as this servidor's log matches.
    fn learn_commit(&self, shared: &mut SharedState<S>, commit: Index) {
        shared.commit = shared.commit.max(commit.min(self.match_index));
    }

    /// Acknowledges what is durable here, if that is more than before.
    pub(super) fn acknowledge_progress(&mut self, shared: &mut SharedState<S>) {
        if self.match_index.min(shared.durable_index()) > self.acknowledged {
            self.acknowledge(shared);
        }
    }

    /// Acknowledges what is durable here, and the coordinator's last heartbeat.
    fn acknowledge(&mut self, shared: &mut SharedState<S>) {
        let Some((coordinator, _)) = &self.coordinator else { return };
        self.acknowledged = self.match_index.min(shared.durable_index());
        let ack = Ack {
            epoch: shared.vote.epoch,
            match_index: self.acknowledged,
            heartbeat_sent_at: self.heartbeat_sent_at,
        };
        shared.send(&coordinator.name, Message::Ack(ack));
    }
}

impl<S: StateMachine> Replica<S> {
    pub(super) fn on_batch(&mut self, now: Now, from: &ServerId, batch: Batch<S::Entry>) {
        if let Some((follower, shared)) = self.follow_coordinator(now, from, batch.epoch)
            && !shared.has_disk_backlog()
        {
            follower.take_batch(shared, now, batch);
        }
    }

    pub(super) fn on_heartbeat(&mut self, now: Now, from: &ServerId, heartbeat: Heartbeat) {
        if let Some((follower, shared)) = self.follow_coordinator(now, from, heartbeat.epoch) {
            if shared.notify_if_log_differs(from, heartbeat.last)
                || shared.notify_if_digest_differs(from, heartbeat.applied)
            {
                return;
            }
            let role_change = follower.take_heartbeat(shared, now, heartbeat);
            self.change_role(now, role_change);
        }
    }

    /// Follows `from` as the coordinator of `epoch`. Returns `None` if this servidor has accepted a later
    /// epoch, or knows another coordinator of this one.
    ///
    /// A coordinator was elected by a majority, so an epoch has at most one. A candidate that hears another
    /// coordinator of its epoch has lost, and follows it.
    fn follow_coordinator(
        &mut self,
        now: Now,
        from: &ServerId,
        epoch: Epoch,
    ) -> Option<(&mut Follower<S>, &mut SharedState<S>)> {
        let shared = &mut self.shared;
        shared.highest_epoch_seen = shared.highest_epoch_seen.max(epoch);
        if epoch < shared.vote.epoch {
            let rejection = Message::EpochRejected { epoch: shared.vote.epoch };
            shared.send(&from.name, rejection);
            return None;
        }
        // A servidor may coordinate again in a newer epoch with a different log. So match index and buffered
        // batches are reset for each epoch.
        let is_new_epoch = epoch > shared.vote.epoch;
        let is_followed = matches!(&self.role, RoleState::Follower(follower) if follower.follows(from));
        if !is_new_epoch && !is_followed && self.role.has_coordinator() {
            shared.notice(Notice::RivalCoordinator(from.clone(), epoch));
            return None;
        }
        if is_new_epoch {
            if matches!(self.role, RoleState::Coordinator(_)) {
                shared.notice(Notice::SteppedDown(StepDownReason::HigherEpoch));
            }
            shared.vote = Vote { epoch, candidate: from.name.clone() };
            shared.persist_behind_log(now.instant, DiskWrite::Vote(shared.vote.clone()));
        }
        if is_new_epoch || !is_followed {
            let mut follower = Follower::new(now.instant, shared.commit);
            follower.coordinator = Some((from.clone(), now.instant));
            self.change_role(now, Break(RoleState::Follower(follower)));
            self.shared.clock.follow(now);
            self.shared.clock_samples = 0;
            self.shared.next_time_request = now.instant;
            self.shared.notice(Notice::Follows(from.clone(), epoch));
        }
        let RoleState::Follower(follower) = &mut self.role else { return None };
        follower.note_contact(now.instant, self.shared.settings.timing.election_timeout);
        Some((follower, &mut self.shared))
    }
}

impl<S: StateMachine> SharedState<S> {
    /// Whether the disk is so far behind that new entries are refused, because memory is limited. The
    /// coordinator still has them.
    pub(super) fn has_disk_backlog(&self) -> bool {
        let (last, durable) = (self.log.last().index, self.durable_index());
        // Durable entries do not count: refusing more would not help to commit them.
        last - durable > MAX_UNAPPLIED
            || (durable < last && self.log.bytes_in_memory() > MAX_LOG_BYTES * 2)
            || self.disk.is_crowded()
    }
}
