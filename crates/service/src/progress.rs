//! How far a long task is, how fast it goes, and when it will end.

use std::fmt;
use std::time::Duration;

use indicatif::ProgressBar;

use crate::span;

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

/// Measures the rate of a task. The last seconds count most, because tasks change their pace.
#[derive(Debug)]
pub struct Meter {
    unit: &'static str,
    done_before: u64,
    /// indicatif offers its estimate only through a bar.
    hidden: ProgressBar,
}

impl Meter {
    /// Starts to measure a task of which `done` is done already.
    pub fn new(unit: &'static str, done: u64) -> Self {
        Self { unit, done_before: done, hidden: ProgressBar::hidden() }
    }

    /// Notes how far the task is now.
    pub fn read(&self, done: u64, total: Option<u64>) -> Progress {
        self.hidden.set_position(done.saturating_sub(self.done_before));
        Progress { unit: self.unit, done, total, rate: self.hidden.per_sec() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_left_follows_the_rate() {
        let line = |done, total, rate| Progress { unit: "records", done, total, rate }.to_string();
        assert_eq!(line(1000, Some(100_000), 0.0), "1000 of 100000 records (1 %), 0 a second");
        assert_eq!(
            line(41_000, Some(100_000), 2000.0),
            "41000 of 100000 records (41 %), 2000 a second, 29.5 s left"
        );
        assert_eq!(line(43_000, None, 100.0), "43000 records, 100 a second");
        assert_eq!(line(43_000, Some(0), 100.0), "43000 of 43000 records (100 %), 100 a second");
    }

    #[test]
    fn what_was_done_before_the_start_does_not_raise_the_rate() {
        let meter = Meter::new("records", 1_000_000);
        std::thread::sleep(Duration::from_millis(10));
        let rate = meter.read(1_000_010, None).rate;
        assert!(0.0 < rate && rate <= 1000.0, "{rate}");
    }
}
