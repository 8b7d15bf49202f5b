//! A wait after a step of the wall clock. Until it ends, work goes by the time that the clock would show without the step.

use std::time::Duration;

use papo_protocol::clock::{LARGE_STEP_NANOS, WallTime};
use serde::{Deserialize, Serialize};

pub(super) const SHORT_WAIT: Duration = Duration::from_mins(10);
pub(super) const LONG_WAIT: Duration = Duration::from_hours(24);
/// Four days, so that a machine which was off for a long weekend waits only briefly.
const HUGE_STEP_NANOS: i64 = 4 * 86_400 * 1_000_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Wait {
    /// The sum of the steps that have not lasted, in nanoseconds. Steps back count too, so that their correction delays nothing.
    pub(super) steps: i64,
    /// The wall time at which it ends. So a restart neither ends it, nor begins it anew.
    pub(super) until: WallTime,
}

impl Wait {
    /// Returns the wait after the clock has gone from `expected` to `wall`. After a huge step, it lasts for `longest`.
    pub(super) fn after(
        earlier: Option<Self>,
        expected: WallTime,
        wall: WallTime,
        longest: Duration,
    ) -> Option<Self> {
        let earlier = earlier.filter(|wait| expected < wait.until);
        let step = wall.nanos_after(expected);
        if step.saturating_abs() <= LARGE_STEP_NANOS {
            return earlier;
        }
        // A step back may have been the correction, so it excuses only the step ahead that undoes it.
        let is_undone = |wait: &Self| wait.steps.saturating_add(step).saturating_abs() <= LARGE_STEP_NANOS;
        let earlier = earlier.filter(|wait| wait.steps > 0 || step < 0 || is_undone(wait));
        let steps = earlier.map_or(0, |wait| wait.steps).saturating_add(step);
        let until = match earlier {
            _ if steps <= HUGE_STEP_NANOS => wall.plus(SHORT_WAIT),
            // A laptop that sleeps every night must come to the end of a long wait.
            Some(wait) if wait.steps > HUGE_STEP_NANOS && step <= HUGE_STEP_NANOS => {
                wait.until.shifted(step.min(0)).max(wall.plus(SHORT_WAIT))
            }
            _ => wall.plus(longest),
        };
        (steps.saturating_abs() > LARGE_STEP_NANOS).then_some(Self { steps, until })
    }

    /// Whether it delays anything at that wall time.
    pub(super) fn delays(self, wall: WallTime) -> bool {
        self.steps > 0 && wall < self.until
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_back_excuses_only_its_own_correction() {
        let hour = |count| WallTime::UNIX_EPOCH.plus(Duration::from_hours(count));
        let back = Wait::after(None, hour(10), hour(7), LONG_WAIT);
        assert_eq!(Wait::after(back, hour(7), hour(10), LONG_WAIT), None);
        for later in [hour(8), hour(1000)] {
            let wait = Wait::after(back, hour(7), later, LONG_WAIT).unwrap();
            assert_eq!(later.shifted(-wait.steps), hour(7));
        }
    }
}
