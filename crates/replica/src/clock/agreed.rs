//! The time that the cluster agrees on: the coordinator's clock, as each servidor estimates it.
//!
//! A coordinator measures time with its *monotonic* clock, so that a jump of its wall clock has no effect.
//! When it takes over, it continues from the agreed time, but within [`MAX_DISAGREEMENT`] of the median of
//! the voters' wall clocks. So one wrong clock cannot shift the agreed time.
//!
//! All clocks may be wrong at first, as on machines that start with a wrong date and are then corrected. So
//! the coordinator regularly compares the agreed time with that median, and corrects it if they differ by
//! more than [`MAX_DISAGREEMENT`]. If the agreed time is behind, it jumps ahead. If it is ahead, it runs
//! [`SLEW_DIVISOR`] times slower until the clocks have caught up.
//!
//! A jump ahead can never be taken back. So the agreed time takes one of more than [`LARGE_STEP_NANOS`] only
//! when the application [asks for it](AgreedClock::step).
//!
//! Limitation: the estimate may go backwards on a follower. Entry timestamps never do; the log enforces that.

use std::time::Duration;

use super::cristian::{Cristian, Estimate};
use super::{Instant, Now, WallTime};

/// How far a new coordinator's time may be from the median of the voters' wall clocks.
pub const MAX_DISAGREEMENT: Duration = Duration::from_millis(500);

/// How many times slower the agreed time runs while it is ahead of the voters' clocks. A lead of three hours
/// is gone after little more than three hours. Applications replay their logs by it, so it must not change.
pub const SLEW_DIVISOR: u32 = 10;

/// Five minutes. Clocks that move by more at once may all be wrong.
pub const LARGE_STEP_NANOS: i64 = 300_000_000_000;

/// Up to this lead, the agreed time counts as the wall time. It is steadier than readings that have crossed the network.
const SMALL_LEAD_NANOS: i64 = 10_000_000_000;

/// What has happened to a coordinator's agreed time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClockNews {
    /// It was taken over from the log, because neither this servidor nor its voters knew it, and it has seen no step.
    pub is_start: bool,
    /// It has jumped ahead by this many nanoseconds.
    pub jump: i64,
    /// It was taken over this many nanoseconds after the timestamp of the last entry.
    pub gap: i64,
}

/// One servidor's idea of the agreed time.
#[derive(Clone, Debug, Default)]
pub struct AgreedClock {
    /// Set while this servidor coordinates.
    time_base: Option<TimeBase>,
    coordinator_clock: Cristian,
    /// The last estimate under an earlier coordinator, kept until the new one has answered.
    inherited: Option<Estimate>,
    /// The median of the voters' wall clocks at an instant, if enough of them are known.
    voters_time: Option<(Instant, WallTime)>,
    has_seen_step: bool,
    news: ClockNews,
}

/// The agreed time at an instant. From there on it follows the monotonic clock.
#[derive(Clone, Copy, Debug)]
struct TimeBase {
    since: Instant,
    time: WallTime,
    is_slewing: bool,
}

impl TimeBase {
    fn now(&self, now: Instant) -> WallTime {
        let elapsed = now.duration_since(self.since);
        self.time.plus(if self.is_slewing { elapsed / SLEW_DIVISOR } else { elapsed })
    }
}

impl AgreedClock {
    /// The agreed time at `now`: the best estimate, or this host's wall clock if there is none.
    pub fn now(&self, now: Now) -> WallTime {
        if let Some(time_base) = &self.time_base {
            return time_base.now(now.instant);
        }
        self.estimate(now.instant).map_or(now.wall, |estimate| estimate.time)
    }

    /// What the voters' wall clocks show. Unlike the agreed time, it follows their steps at once, in both directions.
    pub fn wall_time(&self, now: Now) -> WallTime {
        let agreed = self.now(now);
        let wall = self.voters_time.map_or(agreed, |(at, time)| time.plus(now.instant.duration_since(at)));
        let is_near = (-SMALL_LEAD_NANOS..=LARGE_STEP_NANOS).contains(&wall.nanos_after(agreed));
        if is_near { agreed } else { wall }
    }

    /// Records the known wall clocks of `voters` voters. The agreed time breaks a tie between them.
    pub fn observe_voters(&mut self, now: Now, mut walls: Vec<WallTime>, voters: usize) {
        let is_majority = 2 * walls.len() > voters;
        if walls.len().is_multiple_of(2) {
            walls.push(self.now(now));
        }
        self.voters_time = is_majority.then(|| (now.instant, median(walls)));
    }

    /// On a coordinator, lets the agreed time jump ahead to the wall time, however far that is.
    pub fn step(&mut self, now: Now) {
        let time = self.wall_time(now).max(self.now(now));
        if let Some(time_base) = &mut self.time_base {
            *time_base = TimeBase { since: now.instant, time, is_slewing: false };
        }
    }

    /// Notes that this host's wall clock has taken a large step, which no pause of the cluster explains.
    pub const fn note_step(&mut self) {
        self.has_seen_step = true;
    }

    /// Returns what has happened since the last call.
    pub fn take_news(&mut self) -> ClockNews {
        std::mem::take(&mut self.news)
    }

    /// The offset of the agreed time from this host's wall clock in nanoseconds, and its maximum error. A
    /// coordinator's error is zero by definition. `None` if there is no estimate.
    pub fn offset(&self, now: Now) -> Option<(i64, Duration)> {
        if self.time_base.is_some() {
            return Some((self.now(now).nanos_after(now.wall), Duration::ZERO));
        }
        self.estimate(now.instant).map(|estimate| (estimate.time.nanos_after(now.wall), estimate.bound))
    }

    /// Records the coordinator's answer to a request.
    pub fn observe(&mut self, sent: Instant, received: Instant, time: WallTime) {
        self.coordinator_clock.observe(sent, received, time);
    }

    /// The agreed time as this servidor has heard it, if it has heard it since its start.
    pub fn known_time(&self, now: Instant) -> Option<WallTime> {
        self.estimate(now).map(|estimate| estimate.time)
    }

    /// Continues from a voter's estimate, unless this servidor has its own.
    pub fn inherit(&mut self, now: Instant, time: WallTime) {
        self.inherited.get_or_insert(Estimate { time, at: now, bound: MAX_DISAGREEMENT });
    }

    /// Begins to coordinate. `walls` are the known wall clocks of the other voters. The agreed time does not
    /// go back before `min_time`, the time of the last entry.
    pub fn take_over(&mut self, now: Now, mut walls: Vec<WallTime>, min_time: WallTime) {
        let slack = i64::try_from(MAX_DISAGREEMENT.as_nanos()).unwrap_or(i64::MAX);
        walls.push(now.wall);
        // The previous agreed time is included in the median, and breaks a tie between two clocks.
        let previous = self.estimate(now.instant).map(|estimate| estimate.time);
        walls.extend(previous);
        let median = median(walls).max(min_time);
        let reached = previous.unwrap_or(min_time).max(min_time);
        let near_median = self.now(now).clamp(median.shifted(-slack), median.shifted(slack)).max(min_time);
        let is_far = near_median.nanos_after(reached) > LARGE_STEP_NANOS;
        let time = if is_far { reached } else { near_median };
        self.news = ClockNews {
            is_start: previous.is_none() && !self.has_seen_step,
            jump: time.nanos_after(reached).max(0),
            gap: time.nanos_after(min_time),
        };
        self.time_base = Some(TimeBase { since: now.instant, time, is_slewing: false });
        self.coordinator_clock.reset();
        self.inherited = None;
    }

    /// On a coordinator, corrects the agreed time towards the voters' wall clocks; `walls` are those of the
    /// others. When a correction begins, returns by how many nanoseconds the agreed time was ahead of them
    /// (or behind, if negative).
    pub fn discipline(&mut self, now: Now, mut walls: Vec<WallTime>) -> Option<i64> {
        let TimeBase { is_slewing, .. } = self.time_base?;
        let time = self.now(now);
        walls.push(now.wall);
        let median = median(walls);
        let ahead = time.nanos_after(median);
        let slack = i64::try_from(MAX_DISAGREEMENT.as_nanos()).unwrap_or(i64::MAX);
        let jumps = (-LARGE_STEP_NANOS..-slack).contains(&ahead);
        let time_base = if jumps {
            self.news.jump = self.news.jump.saturating_sub(ahead);
            TimeBase { since: now.instant, time: median, is_slewing: false }
        } else {
            TimeBase { since: now.instant, time, is_slewing: ahead > if is_slewing { 0 } else { slack } }
        };
        self.time_base = Some(time_base);
        (jumps || (time_base.is_slewing && !is_slewing)).then_some(ahead)
    }

    /// Follows another coordinator. Until it has answered, the agreed time continues from the last estimate.
    pub fn follow(&mut self, now: Now) {
        self.inherited = match self.time_base.take() {
            Some(time_base) => {
                Some(Estimate { time: time_base.now(now.instant), at: now.instant, bound: Duration::ZERO })
            }
            None => self.estimate(now.instant),
        };
        self.coordinator_clock.reset();
    }

    fn estimate(&self, now: Instant) -> Option<Estimate> {
        self.coordinator_clock.estimate(now).or_else(|| {
            let old = self.inherited?;
            Some(Estimate { time: old.time.plus(now.duration_since(old.at)), at: now, bound: old.bound })
        })
    }
}

/// The median of `clocks`; the Unix epoch if there are none. Of two middle values, returns the earlier: a
/// clock in the future does more harm than one in the past.
pub fn median(mut clocks: Vec<WallTime>) -> WallTime {
    clocks.sort_unstable();
    clocks.get(clocks.len().saturating_sub(1) / 2).copied().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    const S: i64 = 1_000_000_000;

    fn now(seconds: u64, wall: i64) -> Now {
        Now { instant: Instant::from_nanos(seconds * S as u64), wall: WallTime::from_nanos(wall * S) }
    }

    fn walls(seconds: &[i64]) -> Vec<WallTime> {
        seconds.iter().map(|s| WallTime::from_nanos(s * S)).collect()
    }

    #[test]
    fn a_new_coordinator_continues_the_agreed_time() {
        let mut clock = AgreedClock::default();
        clock.observe(now(0, 0).instant, now(0, 0).instant, WallTime::from_nanos(100 * S));
        clock.take_over(now(1, 0), walls(&[0, 0]), WallTime::UNIX_EPOCH);
        // The clocks show 0 and the agreed time is 101, but they may differ by half a second at most.
        assert_eq!(clock.now(now(1, 0)), WallTime::from_nanos(S / 2));
        let mut clock = AgreedClock::default();
        clock.observe(now(0, 0).instant, now(0, 0).instant, WallTime::from_nanos(100 * S));
        clock.take_over(now(1, 100), walls(&[101, 101]), WallTime::UNIX_EPOCH);
        assert_eq!(clock.now(now(2, 100)), WallTime::from_nanos(102 * S));
    }

    #[test]
    fn one_wrong_clock_is_outvoted() {
        let far = 4_102_444_800;
        let mut clock = AgreedClock::default();
        clock.take_over(now(1, far), walls(&[1_000, 1_000]), WallTime::from_nanos(900 * S));
        assert_eq!(clock.now(now(1, far)).as_nanos() / S, 1_000);
        let mut pair = AgreedClock::default();
        pair.take_over(now(1, far), walls(&[1_000]), WallTime::from_nanos(900 * S));
        assert_eq!(pair.now(now(1, far)).as_nanos() / S, 1_000, "the earlier of two wins");
    }

    #[test]
    fn the_agreed_time_never_goes_back_before_the_last_entry() {
        let reached = WallTime::from_nanos(900 * S);
        let mut clock = AgreedClock::default();
        clock.take_over(now(1, 5), walls(&[6]), reached);
        assert_eq!(clock.now(now(2, 6)), WallTime::from_nanos(901 * S));
    }

    #[test]
    fn the_previous_agreed_time_breaks_a_tie_between_two_clocks() {
        for (own, other) in [(5, 1_000), (1_000, 5), (4_102_444_800, 1_000)] {
            let mut clock = AgreedClock::default();
            clock.observe(now(1, own).instant, now(1, own).instant, WallTime::from_nanos(1_000 * S));
            clock.take_over(now(1, own), walls(&[other]), WallTime::UNIX_EPOCH);
            assert_eq!(clock.now(now(1, own)), WallTime::from_nanos(1_000 * S), "{own} and {other}");
        }
    }

    #[test]
    fn a_jump_of_the_wall_clock_has_no_effect_on_a_coordinator() {
        let mut clock = AgreedClock::default();
        clock.take_over(now(1, 1_000), walls(&[1_000, 1_000]), WallTime::from_nanos(900 * S));
        assert_eq!(clock.now(now(11, 5)), WallTime::from_nanos(1_010 * S));
    }

    #[test]
    fn a_time_ahead_of_all_clocks_runs_slower_until_they_catch_up() {
        let mut clock = AgreedClock::default();
        clock.take_over(now(0, 10_900), walls(&[10_900, 10_900]), WallTime::from_nanos(10_800 * S));
        // The date is corrected: all clocks were 900 seconds ahead.
        assert_eq!(clock.discipline(now(1, 10_001), walls(&[10_001, 10_001])), Some(900 * S));
        let mut last = clock.now(now(1, 10_001));
        for second in 2..=1_001 {
            let wall = 10_000 + second;
            assert_eq!(
                clock.discipline(now(second as u64, wall), walls(&[wall, wall])),
                None,
                "reported once"
            );
            let time = clock.now(now(second as u64, wall));
            assert!(time > last);
            last = time;
        }
        assert_eq!(last, WallTime::from_nanos(11_001 * S));
    }

    #[test]
    fn a_time_behind_the_median_jumps_to_it() {
        let mut clock = AgreedClock::default();
        clock.take_over(now(0, 100), walls(&[100, 100]), WallTime::UNIX_EPOCH);
        assert_eq!(clock.discipline(now(1, 900), walls(&[101, 101])), None);
        assert_eq!(clock.now(now(1, 900)), WallTime::from_nanos(101 * S));
        assert_eq!(clock.discipline(now(2, 302), walls(&[302, 102])), Some(-200 * S));
        assert_eq!(clock.now(now(3, 303)), WallTime::from_nanos(303 * S));
    }

    #[test]
    fn a_large_step_moves_the_wall_time_at_once_and_the_agreed_time_on_request() {
        let mut clock = AgreedClock::default();
        clock.take_over(now(0, 100), walls(&[100, 100]), WallTime::UNIX_EPOCH);
        let later = now(1, 900);
        for outvoted in [&[900][..], &[900, 101], &[900, 101, 101], &[5, 101]] {
            clock.observe_voters(later, walls(outvoted), 3);
            assert_eq!(clock.wall_time(later), WallTime::from_nanos(101 * S), "{outvoted:?}");
        }
        clock.observe_voters(later, walls(&[900, 900, 101]), 3);
        assert_eq!(clock.discipline(later, walls(&[900, 101])), None);
        assert_eq!(clock.wall_time(later), later.wall);
        assert_eq!(clock.now(later), WallTime::from_nanos(101 * S));
        clock.step(later);
        assert_eq!(clock.now(later), later.wall);
    }

    #[test]
    fn the_last_estimate_is_kept_until_the_new_coordinator_answers() {
        let mut clock = AgreedClock::default();
        clock.observe(now(0, 0).instant, now(0, 0).instant, WallTime::from_nanos(50 * S));
        clock.follow(now(1, 0));
        assert_eq!(clock.now(now(3, 0)), WallTime::from_nanos(53 * S));
        clock.observe(now(3, 0).instant, now(3, 0).instant, WallTime::from_nanos(60 * S));
        assert_eq!(clock.now(now(4, 0)), WallTime::from_nanos(61 * S));
    }

    #[test]
    fn a_former_coordinator_keeps_its_time_until_the_new_one_answers() {
        let mut clock = AgreedClock::default();
        clock.take_over(now(1, 50), walls(&[50, 50]), WallTime::UNIX_EPOCH);
        clock.follow(now(2, 7));
        assert_eq!(clock.now(now(3, 7)), WallTime::from_nanos(52 * S));
        clock.observe(now(4, 7).instant, now(4, 7).instant, WallTime::from_nanos(60 * S));
        assert_eq!(clock.now(now(5, 7)), WallTime::from_nanos(61 * S));
    }

    #[test]
    fn offset_includes_its_error_bound() {
        let mut clock = AgreedClock::default();
        assert_eq!(clock.offset(now(1, 1)), None, "no coordinator was asked yet");
        clock.observe(now(1, 1).instant, now(3, 1).instant, WallTime::from_nanos(100 * S));
        let (offset, bound) = clock.offset(now(3, 1)).expect("the coordinator answered");
        assert_eq!(offset, 100 * S, "a second after the answer was made, by a clock that shows one");
        assert!(bound >= Duration::from_secs(1) && bound < Duration::from_millis(1_001), "{bound:?}");
        clock.take_over(now(4, 101), walls(&[102, 102]), WallTime::UNIX_EPOCH);
        assert_eq!(clock.offset(now(9, 100)), Some((7 * S, Duration::ZERO)), "it is the reference");
    }
}
