use std::ops::{Add, Sub};
use std::time::Duration;

use super::WallTime;

/// A point on a monotonic clock, in nanoseconds since some fixed moment of this process.
///
/// Unlike `std::time::Instant`, it cannot read the clock: the caller (a servidor or the simulator) supplies
/// the time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Instant(u64);

impl Instant {
    /// The moment that all instants of this process are measured from.
    pub const ZERO: Self = Self(0);

    /// The instant `nanos` nanoseconds after [`Instant::ZERO`].
    pub const fn from_nanos(nanos: u64) -> Self {
        Self(nanos)
    }

    /// Nanoseconds since [`Instant::ZERO`].
    pub const fn as_nanos(self) -> u64 {
        self.0
    }

    /// The time from `earlier` to `self`; zero if `earlier` is later.
    pub fn duration_since(self, earlier: Self) -> Duration {
        Duration::from_nanos(self.0.saturating_sub(earlier.0))
    }
}

impl Add<Duration> for Instant {
    type Output = Self;

    fn add(self, span: Duration) -> Self {
        Self(self.0.saturating_add(u64::try_from(span.as_nanos()).unwrap_or(u64::MAX)))
    }
}

impl Sub for Instant {
    type Output = Duration;

    fn sub(self, earlier: Self) -> Duration {
        self.duration_since(earlier)
    }
}

/// Both clocks of this process, read at the same moment. Every input of a replica comes with one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Now {
    /// For timeouts and round trips.
    pub instant: Instant,
    /// This machine's own wall clock, uncorrected.
    pub wall: WallTime,
}
