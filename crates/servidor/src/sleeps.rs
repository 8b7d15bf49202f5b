//! Tells a sleep of this machine from a step of its clock. Linux counts a sleep in its uptime, but not in the monotonic clock.

use std::time::Duration;

use papo_core::clock::Now;

/// The uptime is read only after the wall clock has gained this much on the monotonic one.
const SHORTEST_SLEEP: Duration = Duration::from_secs(5);

/// The clocks at the last reading of the uptime.
pub(crate) struct Sleeps {
    read_at: Now,
    uptime: Option<Duration>,
}

impl Sleeps {
    pub(crate) fn new(now: Now) -> Self {
        Self { read_at: now, uptime: uptime() }
    }

    /// Returns for how long the machine has slept since the last call, if it has.
    pub(crate) fn take(&mut self, now: Now) -> Option<Duration> {
        let awake = now.instant.duration_since(self.read_at.instant);
        let gained = now.wall.nanos_after(self.read_at.wall.plus(awake));
        if Duration::from_nanos(gained.unsigned_abs()) < SHORTEST_SLEEP {
            return None;
        }
        let before = std::mem::replace(self, Self::new(now));
        self.uptime?.checked_sub(before.uptime? + awake).filter(|slept| *slept >= SHORTEST_SLEEP)
    }
}

fn uptime() -> Option<Duration> {
    let text = std::fs::read_to_string("/proc/uptime").ok()?;
    Duration::try_from_secs_f64(text.split(' ').next()?.parse().ok()?).ok()
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;

    #[test]
    fn a_step_is_a_sleep_only_as_far_as_the_uptime_has_grown() {
        let clock = papo_service::Clock::start();
        let ahead = |hours| Now { wall: clock.now().wall.plus(Duration::from_hours(hours)), ..clock.now() };
        let mut sleeps = Sleeps::new(ahead(0));
        assert_eq!(sleeps.take(ahead(1)), None);
        sleeps.uptime = sleeps.uptime.map(|uptime| uptime.saturating_sub(Duration::from_secs(20)));
        assert!(sleeps.take(ahead(2)).is_some_and(|slept| slept < Duration::from_mins(1)));
    }
}
