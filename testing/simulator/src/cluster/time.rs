//! Virtual time in nanoseconds since the start of the run, and the clocks that servidores read from it.

use std::time::Duration;

use papo_protocol::clock::{Instant, Now, WallTime};

/// A moment or a duration in virtual time, in nanoseconds.
pub type Time = u64;

/// A microsecond.
pub const US: Time = 1_000;
/// A millisecond.
pub const MS: Time = 1_000_000;
/// A second.
pub const S: Time = 1_000_000_000;
/// An hour, by which wall clocks can move in both directions.
pub const HOUR: i64 = 3_600 * S as i64;

const MILLION: i64 = 1_000_000;

/// The true wall time at the start, in Unix nanoseconds: a day in November 2023.
pub const START: i64 = 1_700_000_000_000_000_000;

/// The clocks of one process: a monotonic clock with an arbitrary start, and the host's wall clock, which may be wrong and may
/// jump. Both may drift.
#[derive(Clone, Debug, Default)]
pub struct Clocks {
    /// The start of the process, or of its latest drift.
    started: Time,
    base: u64,
    /// How fast both clocks run, in parts per million.
    drift: i64,
    /// How far the wall clock is ahead, in nanoseconds.
    pub offset: i64,
}

impl Clocks {
    /// Returns clocks that are fast by `drift` parts per million. The wall clock is ahead by `offset` nanoseconds.
    pub fn new(drift: i64, offset: i64) -> Self {
        Self { started: 0, base: 0, drift, offset }
    }

    /// Restarts the monotonic clock for a new process.
    pub fn restart(&mut self, now: Time, base: u64) {
        self.started = now;
        self.base = base;
    }

    /// Makes both clocks fast by `drift` parts per million from `now` on.
    pub(super) fn begin_to_drift(&mut self, now: Time, drift: i64) {
        let before = self.read(now);
        self.base = before.instant.as_nanos();
        self.started = now;
        self.drift = drift;
        self.offset += before.wall.as_nanos() - self.read(now).wall.as_nanos();
    }

    /// Advances both clocks.
    pub(super) fn skip(&mut self, span: Time) {
        self.base += span;
        self.offset += span.cast_signed();
    }

    /// Returns what the process reads at `now`.
    pub fn read(&self, now: Time) -> Now {
        let elapsed = self.stretched(now - self.started);
        let wall = START + self.offset + i64::try_from(self.stretched(now)).expect("runs are short");
        Now { instant: Instant::from_nanos(self.base + elapsed), wall: WallTime::from_nanos(wall) }
    }

    /// Returns the first moment at which the monotonic clock shows `instant` or later.
    pub fn moment(&self, instant: Instant) -> Time {
        let elapsed = instant.as_nanos().saturating_sub(self.base);
        let rate = u64::try_from(MILLION + self.drift).expect("clocks go forward");
        let mut moment = self.started + scaled(elapsed.min(1 << 60), MILLION.unsigned_abs(), rate);
        while self.read(moment).instant < instant && moment < 1 << 60 {
            moment += 1;
        }
        moment
    }

    fn stretched(&self, span: Time) -> Time {
        let extra = scaled(span, self.drift.unsigned_abs(), MILLION.unsigned_abs());
        if self.drift < 0 { span - extra } else { span + extra }
    }
}

/// Returns `span * times / by`, rounded down, without overflow and without 128-bit numbers: clocks are read all the time.
fn scaled(span: Time, times: u64, by: u64) -> Time {
    span / by * times + span % by * times / by
}

/// Converts a duration of virtual time to the core's type.
pub fn span(time: Time) -> Duration {
    Duration::from_nanos(time)
}
