//! How far a long task is, how fast it goes, and when it will end.

use std::fmt;
use std::time::{Duration, Instant};

use crate::span;

/// The rate is that of the last one to two such periods, because tasks change their pace.
const PERIOD: Duration = Duration::from_secs(15);

/// The state of a task at one moment.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Progress {
    /// What is counted, in the plural.
    pub unit: &'static str,
    /// How many are done.
    pub done: u64,
    /// How many there are, if that is known.
    pub total: Option<u64>,
    /// How many were done in a second, recently.
    pub rate: f64,
}

impl Progress {
    /// The time left at the present rate; `None` without a total, or while nothing moves.
    pub fn time_left(&self) -> Option<Duration> {
        Duration::try_from_secs_f64(self.total?.saturating_sub(self.done) as f64 / self.rate).ok()
    }
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { unit, done, total, rate } = *self;
        match total.map(|total| total.max(done)) {
            Some(total) => {
                let percent = (u128::from(done) * 100).checked_div(total.into()).unwrap_or(100);
                write!(f, "{done} of {total} {unit} ({percent} %)")?;
            }
            None => write!(f, "{done} {unit}")?,
        }
        write!(f, ", {rate:.0} a second")?;
        self.time_left()
            .filter(|left| !left.is_zero())
            .map_or(Ok(()), |left| write!(f, ", {} left", span(left)))
    }
}

/// Measures the rate of a task.
#[derive(Clone, Copy, Debug)]
pub struct Meter {
    unit: &'static str,
    /// Two earlier moments, and how much was done then.
    older: (Instant, u64),
    newer: (Instant, u64),
}

impl Meter {
    /// Starts to measure a task of which `done` is done already.
    pub const fn new(unit: &'static str, now: Instant, done: u64) -> Self {
        Self { unit, older: (now, done), newer: (now, done) }
    }

    /// Notes how far the task is now.
    pub fn read(&mut self, now: Instant, done: u64, total: Option<u64>) -> Progress {
        if now.duration_since(self.newer.0) >= PERIOD {
            self.older = std::mem::replace(&mut self.newer, (now, done));
        }
        let (seconds, since) = (now.duration_since(self.older.0).as_secs_f64(), self.older.1);
        let rate = if seconds > 0.0 { done.saturating_sub(since) as f64 / seconds } else { 0.0 };
        Progress { unit: self.unit, done, total, rate }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_left_follows_the_recent_rate() {
        let start = Instant::now();
        let mut meter = Meter::new("records", start, 1000);
        let mut read =
            |seconds, done, total| meter.read(start + Duration::from_secs(seconds), done, total).to_string();
        assert_eq!(read(0, 1000, Some(100_000)), "1000 of 100000 records (1 %), 0 a second");
        assert_eq!(
            read(20, 41_000, Some(100_000)),
            "41000 of 100000 records (41 %), 2000 a second, 29.5 s left"
        );
        assert_eq!(
            read(40, 43_000, Some(100_000)),
            "43000 of 100000 records (43 %), 100 a second, 9 min left"
        );
        assert_eq!(read(40, 43_000, None), "43000 records, 100 a second");
        assert_eq!(read(40, 43_000, Some(0)), "43000 of 43000 records (100 %), 100 a second");
    }
}
