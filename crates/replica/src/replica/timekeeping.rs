//! Requests the coordinator's time (Cristian 1989). The reply also shows whether a client's `min_index` can
//! exist.

use super::coordinator_state::Coordinator;
use super::follower::Follower;
use super::{Message, Notice, SharedState};
use crate::StateMachine;
use crate::clock::{Instant, Now, WallTime};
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

impl<S: StateMachine> SharedState<S> {
    /// Compares the agreed time with the voters' clocks, if this servidor keeps that time.
    pub(super) fn discipline_clock(&mut self, now: Now) {
        self.next_time_request = now.instant + self.settings.timing.time_request_interval;
        let walls = self.walls_of_others(now);
        if let Some(ahead) = self.clock.discipline(now, walls) {
            self.notice(Notice::WrongTime(ahead));
        }
    }

    /// What the wall clocks of the other voters show, as far as they are known.
    pub(super) fn walls_of_others(&self, now: Now) -> Vec<WallTime> {
        let others = self.voters().iter().filter(|voter| voter.id != self.me);
        others.filter_map(|voter| self.estimated_wall_clock(&voter.id, now)).collect()
    }
}
