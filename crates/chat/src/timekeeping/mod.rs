//! What the log knows of the servidores' wall clocks, which may all be wrong at once.
//!
//! Timestamps never go back, and do not follow a step ahead until it has lasted. So they may differ from the wall clock. The
//! coordinator then logs a [`ClockReading`], from which a replay gets the wall time of each entry, and the waits after a step.
//!
//! **Keeps** the last reading, the waits, and the spans in which timestamps were too early.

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

use crate::operation::ApplyContext;
use crate::{ChatState, LoggedClock};

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Timekeeping {
    pub(crate) clock: LoggedClock,
    /// The entry since which timestamps differ from the wall clock, and its timestamp.
    differs_since: Option<(Index, WallTime)>,
    /// Spans of wall time, by their end, in which entries got timestamps as early as the span's start.
    backdated: BTreeMap<WallTime, WallTime>,
    /// The sum of the large steps that timestamps have taken, in nanoseconds.
    skipped: i64,
    /// The latest wall time that a reading has shown.
    pub(crate) latest: WallTime,
}

/// The wall time at the last applied entry.
pub fn wall_time(chat: &ChatState) -> WallTime {
    chat.timekeeping.clock.wall_at(chat.time())
}

/// The wall time at which an operation first happened. A backup has only its timestamp, which may be in the future.
pub(crate) fn wall_time_of(chat: &ChatState, context: ApplyContext) -> WallTime {
    let is_in_future = context.time.nanos_after(wall_time(chat)) > LARGE_STEP_NANOS;
    if !context.is_imported || is_in_future && chat.cluster.rules().logs_clock() {
        wall_time(chat)
    } else {
        context.time
    }
}

/// The wall time without a step that may still turn out to be brief.
pub(crate) fn certain_time(chat: &ChatState) -> WallTime {
    if !chat.cluster.rules().logs_clock() {
        return chat.time();
    }
    chat.timekeeping.clock.due_time(chat.time(), WallTime::NEVER).certain
}

/// The time by which applying an entry may erase or forget what is old.
pub(crate) fn erasing_time(chat: &ChatState) -> WallTime {
    if chat.cluster.rules().logs_clock() {
        chat.timekeeping.clock.erasing_time(chat.time())
    } else {
        chat.time()
    }
}

/// The latest time that the clock may have shown when it dated a session.
pub(crate) fn latest_time(chat: &ChatState) -> WallTime {
    chat.timekeeping.latest.max(chat.time()).max(wall_time(chat))
}

/// A time that takes no large steps, so that none of them shortens what is measured by it.
pub(crate) fn steady_time(chat: &ChatState) -> WallTime {
    chat.time().shifted(chat.timekeeping.skipped.saturating_neg())
}

impl Timekeeping {
    /// Returns a timestamp before which everything was really written before the wall time `time`.
    pub fn timestamp_before(&self, time: WallTime) -> WallTime {
        let span = self.backdated.range(time..).next();
        span.map_or(time, |(_, start)| time.min(*start))
    }

    pub(crate) const fn logged_clock(&self) -> &LoggedClock {
        &self.clock
    }
}

/// Whether a link that ends at `until` is valid. One that a wrong clock has dated in the future is not, or it would outlast its lifetime.
pub(super) fn is_within_lifetime(until: WallTime, lifetime: Duration, now: WallTime) -> bool {
    now < until && until.nanos_after(now.plus(lifetime)) <= LARGE_STEP_NANOS
}

impl Timekeeping {
    /// A log without readings does not say when a wait began. Only a jump right at the start of an epoch follows none.
    pub(crate) fn note_jump(&mut self, entry: &Entry, previous: WallTime) {
        if entry.time.nanos_after(previous) > LARGE_STEP_NANOS && self.clock.epoch_began() + 1 < entry.index {
            let wait = i64::try_from(wait::SHORT_WAIT.as_nanos()).unwrap_or(i64::MAX);
            self.backdated.insert(entry.time, previous.shifted(-wait));
        }
    }

    pub(crate) fn note(&mut self, entry: &Entry, reading: ClockReading) {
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
