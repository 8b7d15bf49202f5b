//! The wall clock and its waits, as they follow from the entries of a log.

use std::time::Duration;

use papo_protocol::clock::{LARGE_STEP_NANOS, SLEW_DIVISOR, WallTime};
use papo_protocol::log::{Entry, Epoch, Index, Payload};
use papo_protocol::{ClockReading, ClockState, ForkStep};
use serde::{Deserialize, Serialize};

use super::wait::{LONG_WAIT, SHORT_WAIT, Wait};
use crate::{DueTime, Rules};

/// Its methods take the present timestamp, from which they work out the wall time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LoggedClock {
    /// The epoch of the last entry, and the first entry of that epoch.
    epoch: Epoch,
    epoch_began: Index,
    /// The timestamp and the offset of the last reading.
    read_at: WallTime,
    offset: i64,
    /// The entry of the last large step, and the wall time after it.
    last_step: (Index, WallTime),
    due: Option<Wait>,
    erasing: Option<Wait>,
}

impl LoggedClock {
    /// Takes the next entry, and returns the reading that it holds or implies. `previous` is the timestamp before it.
    pub(crate) fn follow(&mut self, entry: &Entry, previous: WallTime, rules: Rules) -> Option<ClockReading> {
        let continues_epoch = std::mem::replace(&mut self.epoch, entry.epoch) == entry.epoch;
        if !continues_epoch {
            self.epoch_began = entry.index;
        }
        let gap = ClockReading::new(0, entry.time.nanos_after(previous));
        let reading = match entry.payload {
            Payload::Clock(reading) => reading,
            // A restore dates its entries by the clock of its machine.
            Payload::Fork(ForkStep::Begin { .. }) => gap,
            // Before readings were logged, a second empty entry in an epoch marked a jump.
            Payload::Noop if continues_epoch && !rules.logs_clock() => gap,
            _ => return None,
        };
        self.read(entry.index, entry.time, reading);
        Some(reading)
    }

    /// Takes a reading that comes before all entries after `index`.
    pub(crate) fn read(&mut self, index: Index, timestamp: WallTime, reading: ClockReading) {
        let expected = self.wall_at(timestamp.shifted(reading.jump.saturating_neg()));
        let wall = timestamp.shifted(reading.offset);
        if wall.nanos_after(expected).saturating_abs() > LARGE_STEP_NANOS {
            self.last_step = (index, wall);
        }
        self.due = Wait::after(self.due, expected, wall, SHORT_WAIT);
        self.erasing = Wait::after(self.erasing, expected, wall, LONG_WAIT);
        self.read_at = timestamp;
        self.offset = reading.offset;
    }

    pub(super) const fn end_waits(&mut self) {
        self.due = None;
        self.erasing = None;
    }

    pub(crate) const fn epoch_began(&self) -> Index {
        self.epoch_began
    }

    pub(crate) const fn offset(&self) -> i64 {
        self.offset
    }

    pub(crate) fn wall_at(&self, timestamp: WallTime) -> WallTime {
        if self.offset >= 0 {
            return timestamp.shifted(self.offset);
        }
        let elapsed = timestamp.nanos_after(self.read_at).max(0).saturating_mul(SLEW_DIVISOR.into());
        self.read_at.shifted(self.offset).shifted(elapsed).min(timestamp)
    }

    /// Whether a wait has ended since the last reading.
    pub(crate) fn has_ended_wait(&self, timestamp: WallTime) -> bool {
        [self.due, self.erasing].iter().flatten().any(|wait| wait.until <= self.wall_at(timestamp))
    }

    /// Whether the clock has taken a step ahead that may still turn out to be brief.
    pub(crate) fn is_doubted(&self, timestamp: WallTime) -> bool {
        self.due.is_some_and(|wait| wait.delays(self.wall_at(timestamp)))
    }

    /// `confirmed` is a wall time that the clocks of a majority have reached.
    pub(crate) fn due_time(&self, timestamp: WallTime, confirmed: WallTime) -> DueTime {
        let wall = self.wall_at(timestamp).min(confirmed);
        let certain = self.time_during(self.due, timestamp).min(confirmed);
        let step = self.is_doubted(timestamp).then_some(self.last_step);
        DueTime { wall, certain, timestamp, step }
    }

    pub(crate) fn erasing_time(&self, timestamp: WallTime) -> WallTime {
        self.time_during(self.erasing, timestamp).min(timestamp)
    }

    fn time_during(&self, wait: Option<Wait>, timestamp: WallTime) -> WallTime {
        let wall = self.wall_at(timestamp);
        wait.filter(|wait| wait.delays(wall)).map_or(wall, |wait| wall.shifted(-wait.steps))
    }

    pub(crate) fn state(&self, timestamp: WallTime) -> ClockState {
        let wall = self.wall_at(timestamp);
        let span = |nanos: i64| Duration::from_nanos(nanos.max(0).unsigned_abs());
        let left = |wait: Option<Wait>| span(wait.map_or(0, |wait| wait.until.nanos_after(wall)));
        let due = self.due.filter(|wait| wait.delays(wall));
        let erasing = self.erasing.filter(|wait| wait.delays(wall));
        ClockState {
            step: span(erasing.or(due).map_or(0, |wait| wait.steps)),
            due_waits: left(due),
            erasing_waits: left(erasing),
            ahead: span(timestamp.nanos_after(wall)),
        }
    }
}
