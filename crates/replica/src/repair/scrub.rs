//! The slow check of the stored log, which finds damage while the other copies are still good.

use std::ops::RangeInclusive;
use std::time::Duration;

use crate::clock::Instant;
use crate::log::Index;

/// The most entries of one step. A long read would hold up erasures.
const STEP: Index = 1024;
/// The pause after a step is this many times as long as the step took, so that writers do not notice it.
const PAUSE_FACTOR: u32 = 49;
/// A sweep pauses no longer than this for each new entry, so only a busy log slows it down.
const PAUSE_PER_WRITE: Duration = Duration::from_millis(1);
/// The rest after a pass grows with the log: a million entries are read every quarter of an hour or so.
const REST_PER_ENTRY: Duration = Duration::from_millis(1);
const SHORTEST_REST: Duration = Duration::from_secs(5);

/// Decides when to read which entries. One step runs at a time.
#[derive(Debug)]
pub struct Scrub {
    /// The last entry that the pass has read.
    read: Index,
    due: Instant,
    sweep: Option<Sweep>,
    /// While a step runs: where it begins, and how far the log reached then.
    step: Option<(Index, Index)>,
    /// How far the log reached at the step before.
    last: Index,
}

/// A pass that begins at once, and pauses only as far as the log grows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sweep {
    /// How many entries it has read.
    pub read: Index,
    /// How many the log had when it began.
    pub entries: Index,
}

impl Scrub {
    /// Continues after the entry at which an [earlier process](Scrub::bookmark) has stopped.
    pub const fn new(now: Instant, bookmark: Index) -> Self {
        Self { read: bookmark, due: now, sweep: None, step: None, last: 0 }
    }

    /// What a restart should keep, so that a servidor which never runs for long still gets through its log.
    pub const fn bookmark(&self) -> Index {
        self.read
    }

    /// Begins a sweep of the log, which ends at `last`.
    pub fn begin_sweep(&mut self, now: Instant, last: Index) {
        (self.read, self.due) = (0, now);
        self.sweep = Some(Sweep { read: 0, entries: last });
    }

    /// How far the last sweep has come.
    pub const fn sweep(&self) -> Option<Sweep> {
        self.sweep
    }

    /// Whether a sweep has yet to end.
    pub fn is_sweeping(&self) -> bool {
        self.sweep.is_some_and(|sweep| sweep.read < sweep.entries)
    }

    /// When [`Scrub::next_step`] has to be called, unless a step is running.
    pub fn deadline(&self) -> Option<Instant> {
        self.step.is_none().then_some(self.due)
    }

    /// Returns the entries to read now, if the stored log ends at `last`. Answer with [`Scrub::step_done`].
    pub fn next_step(&mut self, now: Instant, last: Index) -> Option<RangeInclusive<Index>> {
        if self.step.is_some() || now < self.due {
            return None;
        }
        // A log that keeps growing must not keep a pass from ending.
        if self.read >= last || self.read >= self.last && self.last > 0 && !self.is_sweeping() {
            self.sweep = self.sweep.map(|sweep| Sweep { read: sweep.entries, ..sweep });
            self.due = now + SHORTEST_REST.max(REST_PER_ENTRY * u32::try_from(last).unwrap_or(u32::MAX));
            (self.read, self.last) = (0, last);
            return None;
        }
        self.step = Some((self.read + 1, last));
        Some(self.read + 1..=last.min(self.read + STEP))
    }

    /// Notes that a step has read the entries up to `read`, and how long that `took`.
    pub fn step_done(&mut self, now: Instant, read: Index, took: Duration) {
        let Some((first, last)) = self.step.take() else { return };
        // Otherwise a sweep has begun meanwhile.
        if first == self.read + 1 {
            self.read = read;
        }
        let written = last.saturating_sub(std::mem::replace(&mut self.last, last));
        let mut pause = took * PAUSE_FACTOR;
        if self.is_sweeping() {
            pause = pause.min(PAUSE_PER_WRITE * u32::try_from(written).unwrap_or(u32::MAX));
        }
        self.due = now + pause;

        if let Some(sweep) = &mut self.sweep {
            sweep.read = sweep.read.max(self.read).min(sweep.entries);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TOOK: Duration = Duration::from_millis(2);

    /// Takes the next step when it is due, and returns how long that was in coming, and its entries.
    fn step(scrub: &mut Scrub, now: &mut Instant, last: Index) -> (Duration, RangeInclusive<Index>) {
        let before = *now;
        loop {
            *now = scrub.deadline().expect("no step runs");
            if let Some(range) = scrub.next_step(*now, last) {
                scrub.step_done(*now, *range.end(), TOOK);
                return (now.duration_since(before), range);
            }
        }
    }

    #[test]
    fn a_pass_goes_on_at_the_bookmark_and_ends_although_the_log_grows() {
        let (mut now, pause) = (Instant::ZERO, TOOK * PAUSE_FACTOR);
        let mut scrub = Scrub::new(now, 1000);
        assert_eq!(step(&mut scrub, &mut now, 2500), (Duration::ZERO, 1001..=2024));
        assert_eq!(step(&mut scrub, &mut now, 2510), (pause, 2025..=2510));
        assert_eq!(step(&mut scrub, &mut now, 2520), (pause + SHORTEST_REST, 1..=1024));
    }

    #[test]
    fn a_sweep_pauses_only_as_far_as_the_log_grows() {
        let mut now = Instant::ZERO;
        let mut scrub = Scrub::new(now, 0);
        step(&mut scrub, &mut now, 4000);
        scrub.begin_sweep(now, 4000);
        assert_eq!(step(&mut scrub, &mut now, 4000), (Duration::ZERO, 1..=1024));
        assert_eq!(step(&mut scrub, &mut now, 4003), (Duration::ZERO, 1025..=2048));
        assert_eq!(step(&mut scrub, &mut now, 5000), (PAUSE_PER_WRITE * 3, 2049..=3072));
        assert!(scrub.is_sweeping());
        assert_eq!(step(&mut scrub, &mut now, 5000), (TOOK * PAUSE_FACTOR, 3073..=4096));
        assert_eq!(scrub.sweep(), Some(Sweep { read: 4000, entries: 4000 }));
    }

    #[test]
    fn a_step_from_before_a_sweep_does_not_count_for_it() {
        let mut scrub = Scrub::new(Instant::ZERO, 1500);
        scrub.next_step(Instant::ZERO, 2000).expect("it is due");
        scrub.begin_sweep(Instant::ZERO, 2000);
        scrub.step_done(Instant::ZERO, 2000, TOOK);
        assert_eq!(scrub.sweep(), Some(Sweep { read: 0, entries: 2000 }));
    }
}
