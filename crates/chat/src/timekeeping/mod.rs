//! What the log knows of the servidores' wall clocks, which may all be wrong at once.
//!
//! Timestamps never go back, and do not follow a step ahead until it has lasted. So they may differ from the wall clock. The
//! coordinator then logs a [`ClockReading`], from which a replay gets the wall time of each entry, and the waits after a step.
//!
//! **Keeps** the last reading, the waits, and the spans in which timestamps were too early.
//!
//! **Uses** no subject, except that it tells `logins` and `mail` when the clock is set back.

pub(super) mod due_time;
pub(super) mod logged_clock;
pub(super) mod operations;
pub(super) mod spent_ids;
mod wait;

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::ClockReading;
use papo_protocol::clock::{LARGE_STEP_NANOS, WallTime};
use papo_protocol::log::{Entry, Index};
use serde::{Deserialize, Serialize};

use self::logged_clock::LoggedClock;
use super::ChatState;
use super::operation::ApplyContext;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Timekeeping {
    clock: LoggedClock,
    /// The entry since which timestamps differ from the wall clock, and its timestamp.
    differs_since: Option<(Index, WallTime)>,
    /// Spans of wall time, by their end, in which entries got timestamps as early as the span's start.
    backdated: BTreeMap<WallTime, WallTime>,
    /// The sum of the large steps that timestamps have taken, in nanoseconds.
    skipped: i64,
    /// The latest wall time that a reading has shown.
    latest: WallTime,
}

impl ChatState {
    /// The wall time at the last applied entry.
    pub fn wall_time(&self) -> WallTime {
        self.timekeeping.clock.wall_at(self.time())
    }

    /// The wall time at which an operation first happened. A backup has only its timestamp, which may be in the future.
    pub(super) fn wall_time_of(&self, context: ApplyContext) -> WallTime {
        let is_in_future = context.time.nanos_after(self.wall_time()) > LARGE_STEP_NANOS;
        if !context.is_imported || is_in_future && self.rules().logs_clock() {
            self.wall_time()
        } else {
            context.time
        }
    }

    /// The wall time without a step that may still turn out to be brief.
    pub(super) fn certain_time(&self) -> WallTime {
        if !self.rules().logs_clock() {
            return self.time();
        }
        self.timekeeping.clock.due_time(self.time(), WallTime::NEVER).certain
    }

    /// The time by which applying an entry may erase or forget what is old.
    pub(super) fn erasing_time(&self) -> WallTime {
        if self.rules().logs_clock() { self.timekeeping.clock.erasing_time(self.time()) } else { self.time() }
    }

    /// The latest time that the clock may have shown when it dated a session.
    pub(super) fn latest_time(&self) -> WallTime {
        self.timekeeping.latest.max(self.time()).max(self.wall_time())
    }

    /// A time that takes no large steps, so that none of them shortens what is measured by it.
    pub(super) fn steady_time(&self) -> WallTime {
        self.time().shifted(self.timekeeping.skipped.saturating_neg())
    }

    /// Returns a timestamp before which everything was really written before the wall time `time`.
    pub fn timestamp_before(&self, time: WallTime) -> WallTime {
        let span = self.timekeeping.backdated.range(time..).next();
        span.map_or(time, |(_, start)| time.min(*start))
    }

    pub(crate) const fn logged_clock(&self) -> &LoggedClock {
        &self.timekeeping.clock
    }

    /// Advances to the time of the entry that is applied next.
    pub(super) fn advance_time(&mut self, entry: &Entry) {
        let wall_before = self.wall_time();
        let rules = self.rules();
        let previous = std::mem::replace(&mut self.applied.time, entry.time);
        let Some(reading) = self.timekeeping.clock.follow(entry, previous, rules) else { return };
        if !self.rules().logs_clock() {
            return self.timekeeping.note_jump(entry, previous);
        }
        self.timekeeping.note(entry, reading);
        let now = self.wall_time();
        self.timekeeping.latest = self.timekeeping.latest.max(now);
        if wall_before.nanos_after(now) > LARGE_STEP_NANOS {
            self.set_back_second_factors(now);
            self.forget_mails_after(now);
        }
    }
}

/// Whether a link that ends at `until` is valid. One that a wrong clock has dated in the future is not, or it would outlast its lifetime.
pub(super) fn is_within_lifetime(until: WallTime, lifetime: Duration, now: WallTime) -> bool {
    now < until && until.nanos_after(now.plus(lifetime)) <= LARGE_STEP_NANOS
}

impl Timekeeping {
    /// A log without readings does not say when a wait began. Only a jump right at the start of an epoch follows none.
    fn note_jump(&mut self, entry: &Entry, previous: WallTime) {
        if entry.time.nanos_after(previous) > LARGE_STEP_NANOS && self.clock.epoch_began() + 1 < entry.index {
            let wait = i64::try_from(wait::SHORT_WAIT.as_nanos()).unwrap_or(i64::MAX);
            self.backdated.insert(entry.time, previous.shifted(-wait));
        }
    }

    fn note(&mut self, entry: &Entry, reading: ClockReading) {
        if reading.offset != 0 {
            self.differs_since.get_or_insert((entry.index, entry.time));
            return;
        }
        let differed_since = self.differs_since.take();
        if reading.jump <= LARGE_STEP_NANOS {
            return;
        }
        self.skipped = self.skipped.saturating_add(reading.jump);
        if let Some((index, start)) = differed_since
            && index + 1 < entry.index
        {
            self.backdated.insert(entry.time, start);
        }
    }
}
