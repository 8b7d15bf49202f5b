//! Sums that shrink with time. Unlike a token bucket, they need no limit to do so, and each servidor can have its own.

use papo_protocol::clock::WallTime;
use serde::{Deserialize, Serialize};

const HOUR_NANOS: i64 = 3_600_000_000_000;

/// A sum that loses one part in `HOURS` at each full hour.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(super) struct Fading<const HOURS: u32> {
    sum: u64,
    /// The hour at which it had that value.
    hour: i64,
}

impl<const HOURS: u32> Fading<HOURS> {
    pub(super) fn at(self, time: WallTime) -> u64 {
        let hours = time.as_nanos() / HOUR_NANOS - self.hour;
        if hours <= 0 {
            return self.sum;
        }
        (self.sum as f64 * (1.0 - 1.0 / f64::from(HOURS)).powf(hours as f64)) as u64
    }

    pub(super) fn add(&mut self, time: WallTime, amount: u64) {
        *self = Self { sum: self.at(time) + amount, hour: time.as_nanos() / HOUR_NANOS };
    }
}
