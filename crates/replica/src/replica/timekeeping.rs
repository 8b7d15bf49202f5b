//! Requests the coordinator's time (Cristian 1989). The reply also shows whether a client's `min_index` can
//! exist.

use std::sync::Arc;

use super::coordinator_state::Coordinator;
use super::follower::Follower;
use super::{Message, Notice, Replica, RoleState, SharedState};
use crate::StateMachine;
use crate::clock::{ClockNews, Instant, LARGE_STEP_NANOS, Lamport, Now, WallTime};
use crate::log::Header;
use crate::voters::ServerId;

/// How many samples to take in quick succession at first, so that [`Cristian`](crate::clock::Cristian) can
/// choose the best.
const FIRST_SAMPLES: u32 = 5;

impl<S: StateMachine> Follower<S> {
    /// Asks the coordinator for the time. The first requests follow each other quickly.
    pub(super) fn request_time(&self, shared: &mut SharedState<S>, now: Now) {
        let interval = shared.settings.timing.time_request_interval;
        shared.next_time_request = now.instant + interval;
        let Some((coordinator, _)) = &self.coordinator else { return };
        if shared.clock_samples < FIRST_SAMPLES {
            shared.next_time_request = now.instant + interval / 10;
        }
        shared.send(&coordinator.name, Message::TimeRequest { sent: now.instant.as_nanos() });
    }

    pub(super) fn on_time_reply(
        &mut self,
        shared: &mut SharedState<S>,
        now: Now,
        from: &ServerId,
        sent: u64,
        time: WallTime,
        replied_at: u64,
    ) {
        let sent = Instant::from_nanos(sent);
        if !self.follows(from) || sent > now.instant {
            return;
        }
        shared.clock.observe(sent, now.instant, time);
        shared.observe_voters(now);
        shared.clock_samples = shared.clock_samples.saturating_add(1);
        if self.beyond_log_check.is_none() && shared.requests.waits_beyond(shared.log.last().index) {
            self.beyond_log_check = Some((sent, replied_at));
        }
    }

    /// Rejects reads that claim an index beyond the log, if they arrived before this servidor asked the
    /// coordinator for the time. `majority_confirmed_at` shows that a majority still followed the coordinator
    /// when it replied, so no coordinator of a later epoch had committed anything.
    pub(super) fn end_beyond_log_check(
        &mut self,
        shared: &mut SharedState<S>,
        now: Now,
        majority_confirmed_at: u64,
    ) {
        let check = self.beyond_log_check.filter(|(_, replied_at)| *replied_at <= majority_confirmed_at);
        let Some((asked_at, _)) = check else { return };
        self.beyond_log_check = None;
        let last = shared.log.last().index.max(self.coordinator_last);
        let answers = shared.requests.reject_reads_beyond(last, asked_at);
        shared.answer_all(answers);
        if shared.requests.waits_beyond(last) {
            self.request_time(shared, now);
        }
    }
}

impl<S: StateMachine> Coordinator<S> {
    pub(super) fn on_time_request(&self, shared: &mut SharedState<S>, now: Now, from: &ServerId, sent: u64) {
        let (time, replied_at) = (shared.clock.now(now), now.instant.as_nanos());
        shared.send(&from.name, Message::TimeReply { sent, time, replied_at });
    }
}

impl<S: StateMachine> Replica<S> {
    /// What the voters' wall clocks show. It differs from the agreed time only after a step of theirs.
    pub fn wall_time(&self, now: Now) -> WallTime {
        self.shared.clock.wall_time(now)
    }

    /// Lets a coordinator's agreed time take a large step to the wall time, which it never does by itself, not even at a start.
    pub fn step_clock(&mut self, now: Now) {
        self.shared.clock.step(now);
    }

    /// Returns what has happened to a coordinator's agreed time since the last call.
    pub fn take_clock_news(&mut self) -> ClockNews {
        self.shared.clock.take_news()
    }

    /// On a coordinator, appends an entry of the application at once, ahead of all writes that wait.
    pub fn append_own(&mut self, now: Now, make_entry: impl FnOnce(Header) -> S::Entry) {
        let RoleState::Coordinator(coordinator) = &self.role else { return };
        let entry = make_entry(coordinator.next_header(&self.shared, now, Lamport::default()));
        self.shared.truncate_and_append(now.instant, self.shared.log.last(), &[Arc::new(entry)]);
    }
}

impl<S: StateMachine> SharedState<S> {
    /// Tells the others at once if this host's wall clock has taken a large step.
    pub(super) fn notice_own_step(&mut self, now: Now) {
        let before = std::mem::replace(&mut self.last_input, now);
        let expected = before.wall.plus(now.instant.duration_since(before.instant));
        if now.wall.nanos_after(expected).saturating_abs() > LARGE_STEP_NANOS {
            self.next_hello = now.instant;
            self.clock.note_step();
            self.observe_voters(now);
        }
    }

    /// Works out the wall time from what is known of the voters' clocks.
    pub(super) fn observe_voters(&mut self, now: Now) {
        let walls =
            self.voters().iter().filter_map(|voter| self.estimated_wall_clock(&voter.id, now)).collect();
        self.clock.observe_voters(now, walls, self.voters().len());
    }

    /// Compares the agreed time with the voters' clocks, if this servidor keeps that time.
    pub(super) fn discipline_clock(&mut self, now: Now) {
        self.next_time_request = now.instant + self.settings.timing.time_request_interval;
        let walls = self.walls_of_others(now);
        if let Some(ahead) = self.clock.discipline(now, walls) {
            self.notice(Notice::WrongTime(ahead));
        }
        self.observe_voters(now);
    }

    /// What the wall clocks of the other voters show, as far as they are known.
    pub(super) fn walls_of_others(&self, now: Now) -> Vec<WallTime> {
        let others = self.voters().iter().filter(|voter| voter.id != self.me);
        others.filter_map(|voter| self.estimated_wall_clock(&voter.id, now)).collect()
    }
}
