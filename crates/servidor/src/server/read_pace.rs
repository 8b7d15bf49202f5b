//! Slows the checks of files down while the log grows, so that a check on demand does not slow writers down.

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use papo_protocol::log::Index;

/// The time between two reads while people write, which allows 5 MiB a second.
const PAUSE: Duration = Duration::from_millis(50);
/// People count as writing for this long after an entry was applied.
const BUSY: Duration = Duration::from_millis(100);

/// The reads that can wait.
pub(super) struct ReadPace<T> {
    waiting: VecDeque<T>,
    applied: Index,
    busy_until: Instant,
    next_read: Instant,
}

impl<T> ReadPace<T> {
    pub(super) const fn new(now: Instant) -> Self {
        Self { waiting: VecDeque::new(), applied: 0, busy_until: now, next_read: now }
    }

    pub(super) fn add(&mut self, read: T) {
        self.waiting.push_back(read);
    }

    /// Returns a read whose turn it is. Call it in every turn of the loop.
    pub(super) fn next(&mut self, now: Instant, applied: Index) -> Option<T> {
        if std::mem::replace(&mut self.applied, applied) != applied {
            self.busy_until = now + BUSY;
        }
        if now < self.busy_until && now < self.next_read {
            return None;
        }
        let read = self.waiting.pop_front()?;
        self.next_read = now + PAUSE;
        Some(read)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_pause_only_while_the_log_grows() {
        let start = Instant::now();
        let mut pace = ReadPace::new(start);
        (1..=4).for_each(|read| pace.add(read));
        let turns =
            [Duration::ZERO, PAUSE / 2, PAUSE, PAUSE, BUSY, BUSY].map(|time| pace.next(start + time, 7));
        assert_eq!(turns, [Some(1), None, Some(2), None, Some(3), Some(4)]);
    }
}
