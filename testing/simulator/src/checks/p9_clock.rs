//! P9: timestamps never go backwards, and one wrong clock does not change the time of the chat. Nor do all clocks, if they
//! are wrong only briefly while the chat runs.

use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Entry;

use super::{Check, broken};
use crate::cluster::time::{MS, START, Time};

const P: &str = "P9 clock";

/// More than the small jumps of a run add up to. The chat may follow those at once.
const TOLERANCE: Duration = Duration::from_mins(30);

/// How long a majority may take to tell the coordinator of a step, and to commit what it has dated meanwhile.
const HEARING: Time = 250 * MS;

/// The time that a right clock shows.
#[derive(Clone, Copy, Debug, Default)]
pub struct TrueTime {
    /// The virtual time of the run.
    pub elapsed: Time,
    /// The sum of the lasting steps, and the highest value that it has had.
    steps: i64,
    furthest: i64,
    /// When the last step was, and how large.
    last_step: (Time, i64),
    is_lead_excused: bool,
}

impl TrueTime {
    /// Returns the present time.
    pub fn now(&self) -> WallTime {
        WallTime::from_nanos(START + self.elapsed.cast_signed() + self.steps)
    }

    /// Returns the present time without a step ahead that a coordinator may not have heard of from a majority yet.
    pub fn heard(&self) -> WallTime {
        let (at, nanos) = self.last_step;
        if self.elapsed < at + HEARING { self.now().shifted(-nanos.max(0)) } else { self.now() }
    }

    /// Returns the latest time by which the chat may have acted so far.
    pub fn latest(&self) -> WallTime {
        self.now().shifted(self.furthest - self.steps).plus(TOLERANCE)
    }

    /// Records a lasting step.
    pub fn step(&mut self, nanos: i64) {
        self.last_step = (self.elapsed, nanos);
        self.skip(nanos);
    }

    /// Records time that passes in an instant, for the monotonic clocks too.
    pub fn skip(&mut self, nanos: i64) {
        self.steps += nanos;
        self.furthest = self.furthest.max(self.steps);
    }

    /// Allows timestamps in the future from now on.
    pub fn excuse_lead(&mut self) {
        self.is_lead_excused = true;
    }

    /// Checks the timestamp of a new entry.
    ///
    /// # Errors
    /// If it is in the future without an excuse.
    pub fn allows(&self, entry: &Entry) -> Check {
        if entry.time > self.latest() && !self.is_lead_excused {
            return broken(P, format!("the timestamp of {} is in the future", entry.index));
        }
        Ok(())
    }
}

/// Checks that `entry` may follow `before` in the log.
///
/// # Errors
/// If its time is earlier.
pub fn follows(before: &Entry, entry: &Entry) -> Check {
    if entry.time < before.time {
        return broken(P, format!("time runs backwards from {} to {}", before.index, entry.index));
    }
    Ok(())
}

/// Checks that the time of `entry` is at most `within` from `truth`, the true time, both in nanoseconds.
///
/// # Errors
/// If it is further away, which only a wrong clock explains.
pub fn near(entry: &Entry, truth: i64, within: i64) -> Check {
    let off = entry.time.as_nanos().abs_diff(truth);
    if off > within.unsigned_abs() {
        return broken(
            P,
            format!("one wrong clock was believed: {} is off by {} s", entry.index, off / 1_000_000_000),
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::testing::{entry, sentence};
    use super::*;

    #[test]
    fn a_timestamp_is_found_if_the_true_time_has_never_reached_it() {
        const HOUR: i64 = 3_600_000_000_000;
        let mut time = TrueTime::default();
        let ahead = entry(1, 1, 1, START + HOUR);
        assert!(sentence(time.allows(&ahead)).contains("in the future"));
        time.step(HOUR);
        time.step(-HOUR);
        assert_eq!(time.allows(&ahead), Ok(()));
    }

    #[test]
    fn time_that_goes_backwards_or_drifts_is_found() {
        assert_eq!(follows(&entry(1, 1, 1, 5), &entry(2, 1, 2, 5)), Ok(()));
        assert!(sentence(follows(&entry(1, 1, 1, 5), &entry(2, 1, 2, 4))).contains("backwards from 1 to 2"));
        assert_eq!(near(&entry(1, 1, 1, 5), 7, 3), Ok(()));
        assert!(sentence(near(&entry(1, 1, 1, 5_000_000_000), 1, 3)).contains("off by 4 s"));
    }
}
