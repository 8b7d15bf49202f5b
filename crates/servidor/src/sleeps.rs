//! Tells a sleep of this machine from a step of its clock. The uptime counts a sleep, but the monotonic clock does not.
//!
//! A virtual machine on a laptop cannot tell them apart: it stops with its host, and only its wall clock is set forward afterwards.

use std::time::Duration;

use papo_protocol::clock::Now;

/// The uptime is read only after the wall clock has gained this much on the monotonic one.
const SHORTEST_SLEEP: Duration = Duration::from_secs(5);
/// The longest step that can pass for a sleep without the uptime: a long weekend.
const LONGEST_UNSEEN_SLEEP: Duration = Duration::from_hours(4 * 24);

/// The clocks at the last reading of the uptime.
pub(crate) struct Sleeps {
    read_at: Now,
    uptime: Option<Duration>,
    /// Whether the machine may sleep without noticing it.
    may_sleep_unseen: bool,
}

impl Sleeps {
    pub(crate) fn new(now: Now, may_sleep_unseen: bool) -> Self {
        Self { read_at: now, uptime: uptime(), may_sleep_unseen }
    }

    /// Returns for how long the machine has slept since the last call, if it has.
    pub(crate) fn take(&mut self, now: Now) -> Option<Duration> {
        let awake = now.instant.duration_since(self.read_at.instant);
        let gained = now.wall.nanos_after(self.read_at.wall.plus(awake));
        let step = Duration::from_nanos(gained.unsigned_abs());
        if step < SHORTEST_SLEEP {
            return None;
        }
        let after = Self::new(now, self.may_sleep_unseen);
        let before = std::mem::replace(self, after);
        if self.may_sleep_unseen && gained > 0 && step <= LONGEST_UNSEEN_SLEEP {
            return Some(step);
        }
        self.uptime?.checked_sub(before.uptime? + awake).filter(|slept| *slept >= SHORTEST_SLEEP)
    }
}

/// On macOS, this clock counts a sleep, unlike that of `Instant`.
#[cfg(target_os = "macos")]
fn uptime() -> Option<Duration> {
    rustix::time::clock_gettime(rustix::time::ClockId::Monotonic).try_into().ok()
}

#[cfg(not(target_os = "macos"))]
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
        let mut sleeps = Sleeps::new(ahead(0), false);
        assert_eq!(sleeps.take(ahead(1)), None);
        sleeps.uptime = sleeps.uptime.map(|uptime| uptime.saturating_sub(Duration::from_secs(20)));
        assert!(sleeps.take(ahead(2)).is_some_and(|slept| slept < Duration::from_mins(1)));
    }

    #[test]
    fn in_a_virtual_machine_a_step_ahead_of_up_to_four_days_is_a_sleep() {
        let start = papo_service::Clock::start().now();
        let ahead = |hours| Now { wall: start.wall.plus(Duration::from_hours(hours)), ..start };
        let mut sleeps = Sleeps::new(start, true);
        let slept = [9, 9, 2, 2 + 96, 2 + 96 + 97].map(|hours| sleeps.take(ahead(hours)));
        assert_eq!(slept, [Some(9), None, None, Some(96), None].map(|hours| hours.map(Duration::from_hours)));
    }
}
