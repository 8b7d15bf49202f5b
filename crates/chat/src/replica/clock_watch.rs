//! The coordinator's watch over the wall clock. After every input, it logs a reading if the clock differs from what the log implies.
//! So no other entry, and no decision about what is due, comes between a step and its reading.

use std::time::Duration;

use papo_protocol::clock::{Instant, LARGE_STEP_NANOS, Now, WallTime};
use papo_protocol::log::{Entry, Payload};
use papo_protocol::{ClockReading, ClockState};
use papo_replica::log::{Control, LogEntry};

use super::Replica;
use crate::{DueTime, LoggedClock, Rules, attention, schedule, timekeeping};

/// How far the wall time in the log may be off. Second factors allow for six times as much.
const TOLERANCE_NANOS: i64 = 5_000_000_000;
/// A start takes all the time since the last entry for a step. So an idle chat logs a reading this often,
const IDLE_INTERVAL: Duration = Duration::from_hours(24);
/// and this often while the wait after a quick restart would delay something, or prolong a wait.
const SHORT_INTERVAL: Duration = Duration::from_mins(3);
const DUE_SOON: Duration = Duration::from_mins(15);
/// How long the servidores of a machine that has woken may take to see the step.
const WAKING: Duration = Duration::from_secs(10);

#[derive(Debug, Default)]
pub(super) struct ClockWatch {
    /// `None` unless this servidor coordinates.
    foreseen: Option<Foreseen>,
    /// When the machine last woke, and for how long it had slept.
    sleep: Option<(Instant, Duration)>,
}

/// The clock at the end of the log, which may not be applied yet.
#[derive(Clone, Copy, Debug)]
struct Foreseen {
    /// What the state had when it was worked out.
    applied: (LoggedClock, u32),
    clock: LoggedClock,
    /// Whether the timestamps take a large jump that is not applied yet.
    has_jump: bool,
}

impl Replica {
    /// The present moment, for a coordinator that looks for due messages, reminders, mails and guests.
    pub fn due_time(&self, now: Now) -> DueTime {
        let (clock, timestamp) = self.clock_at(now);
        clock.due_time(timestamp, self.confirmed_time(now))
    }

    /// The time by which things are erased for their age. One wrong clock does not move it, nor does a step that has not lasted.
    pub fn erasing_time(&self, now: Now) -> WallTime {
        let (clock, timestamp) = self.clock_at(now);
        // Only by applying a jump does the state learn which timestamps before it are too early.
        let awaits_jump = self.clock_watch.foreseen.is_some_and(|foreseen| foreseen.has_jump);
        let latest = if awaits_jump { self.chat().time() } else { WallTime::NEVER };
        clock.erasing_time(timestamp).min(self.confirmed_time(now)).min(latest)
    }

    /// What an operator should know of the clock. Only a coordinator has anything to say.
    pub fn clock_state(&self, now: Now) -> ClockState {
        self.clock_watch
            .foreseen
            .map(|foreseen| foreseen.clock.state(self.agreed_time(now)))
            .unwrap_or_default()
    }

    /// Notes that this machine has just woken. Timestamps follow a step at once if the sleep explains it.
    pub const fn note_sleep(&mut self, now: Now, slept: Duration) {
        self.clock_watch.sleep = Some((now.instant, slept));
    }

    fn clock_at(&self, now: Now) -> (LoggedClock, WallTime) {
        if let Some(foreseen) = &self.clock_watch.foreseen {
            return (foreseen.clock, self.agreed_time(now));
        }
        // A follower may lack the last reading.
        let chat = self.chat();
        let is_current = self.trusted_time(now).is_some() && !self.has_unapplied();
        let latest = if is_current { chat.time().plus(IDLE_INTERVAL) } else { chat.time() };
        (*chat.timekeeping.logged_clock(), self.agreed_time(now).min(latest))
    }

    pub(super) fn watch_clock(&mut self, now: Now) {
        if !self.coordinates() {
            self.clock_watch.foreseen = None;
            return;
        }
        let mut clock = self.foresee().clock;
        let news = self.inner.take_clock_news();
        let timestamp = self.agreed_time(now);
        let wall = self.wall_time(now);
        let offset = wall.nanos_after(timestamp);
        // A chat that was stopped is expected to find a later time, unless it has doubted that time before.
        let is_expected = news.is_start && clock.offset() <= 0 || self.has_slept_for(now, offset);
        let is_outdated = clock.wall_at(timestamp).nanos_after(wall).saturating_abs() > TOLERANCE_NANOS
            || offset == 0 && clock.offset() != 0;
        // A predecessor may have told the time after a jump, and died before its reading of that jump was in this log.
        let has_inherited_jump = offset == 0 && clock.offset().min(news.gap) > LARGE_STEP_NANOS;
        let jump = if has_inherited_jump { news.gap } else { news.jump };
        if is_outdated || clock.has_ended_wait(timestamp) || self.is_idle_for_long(timestamp, wall) {
            self.log_reading(now, ClockReading::new(offset, jump));
            clock = self.foresee().clock;
        }
        if offset > LARGE_STEP_NANOS && (is_expected || !clock.is_doubted(timestamp)) {
            self.inner.step_clock(now);
            self.log_reading(now, ClockReading::new(0, offset));
        }
    }

    fn has_slept_for(&self, now: Now, nanos: i64) -> bool {
        let unexplained = Duration::from_nanos(nanos.saturating_sub(LARGE_STEP_NANOS).max(0).unsigned_abs());
        self.clock_watch
            .sleep
            .is_some_and(|(woke, slept)| now.instant < woke + WAKING && unexplained <= slept)
    }

    fn is_idle_for_long(&self, timestamp: WallTime, wall: WallTime) -> bool {
        let chat = self.chat();
        let is_idle_for = |span| timekeeping::wall_time(chat).plus(span) <= wall && !self.has_unapplied();
        let soon = wall.plus(DUE_SOON);
        let has_work_soon = || {
            schedule::due_messages(chat, soon).is_some()
                || attention::due_reminders(chat, soon).next().is_some()
        };
        is_idle_for(SHORT_INTERVAL)
            && (is_idle_for(IDLE_INTERVAL)
                || chat.timekeeping.logged_clock().is_doubted(timestamp)
                || has_work_soon())
    }

    fn log_reading(&mut self, now: Now, reading: ClockReading) {
        let payload = Payload::Clock(reading);
        self.inner.append_own(now, |header| Entry { payload, ..Entry::from_control(header, Control::Noop) });
        self.clock_watch.foreseen = None;
        self.foresee();
    }

    fn foresee(&mut self) -> &mut Foreseen {
        let chat = self.chat();
        let applied = (*chat.timekeeping.logged_clock(), chat.cluster.cluster_version());
        let known = self.clock_watch.foreseen.filter(|known| known.applied == applied);
        let foreseen = known.unwrap_or_else(|| {
            let (mut clock, mut version) = applied;
            let mut previous = chat.time();
            let mut has_jump = false;
            for entry in self.unapplied() {
                let reading = clock.follow(entry, previous, Rules::of(version));
                has_jump |= reading.is_some_and(|reading| reading.jump > LARGE_STEP_NANOS);
                version = version.max(entry.payload.sets_version().unwrap_or(0));
                previous = entry.time;
            }
            Foreseen { applied, clock, has_jump }
        });
        self.clock_watch.foreseen.insert(foreseen)
    }

    fn unapplied(&self) -> impl Iterator<Item = &Entry> {
        (self.chat().last_applied() + 1..).map_while(|index| self.recent_entry(index))
    }
}
