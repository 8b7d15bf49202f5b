//! Spaces the reads of all bots of a gateway. With many busy bots, each read then brings many events, and writers keep their share.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use tokio::time::Instant;

/// The time between two reads.
const SPACING: Duration = Duration::from_millis(10);
/// The longest wait, because a command may be among the events.
const LONGEST: Duration = Duration::from_secs(1);

/// The time from which the next read may begin.
pub(super) struct Pace(Mutex<Instant>);

impl Pace {
    pub(super) fn new() -> Self {
        Self(Mutex::new(Instant::now()))
    }

    /// Returns when a read may begin that is due now.
    pub(super) fn reserve(&self, now: Instant) -> Instant {
        let mut next = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let turn = (*next).clamp(now, now + LONGEST);
        *next = turn + SPACING;
        turn
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_bot_never_waits_and_many_wait_a_second_at_most() {
        let pace = Pace::new();
        let now = Instant::now();
        let waits: Vec<_> = (0..1000).map(|_| pace.reserve(now) - now).collect();
        assert_eq!([waits[0], waits[1], waits[999]], [Duration::ZERO, SPACING, LONGEST]);
        let later = now + 2 * LONGEST;
        assert_eq!(pace.reserve(later), later);
    }
}
