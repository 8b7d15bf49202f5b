//! How often a disk has damaged its log. One accident is no reason to replace it, however many entries that harms.

use std::time::Duration;

use papo_protocol::clock::WallTime;
use serde::{Deserialize, Serialize};

/// An occasion counts for this long.
const REMEMBERED: Duration = Duration::from_hours(24 * 30);
/// More occasions tell an operator nothing new.
const MOST_OCCASIONS: usize = 100;

/// The repairs of one disk's log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DamageHistory {
    /// How many entries were repaired.
    pub(crate) mended: u64,
    occasions: Vec<WallTime>,
    /// Whether the search for more damage of the last occasion goes on.
    is_open: bool,
}

impl DamageHistory {
    /// Notes damage, and how many entries were repaired. Returns whether it begins an occasion.
    pub(crate) fn note_damage(&mut self, now: WallTime, mended: u64) -> bool {
        self.mended += mended;
        let is_new = !std::mem::replace(&mut self.is_open, true);
        if is_new {
            self.occasions.insert(0, now);
            self.occasions.truncate(MOST_OCCASIONS);
        }
        is_new
    }

    /// Notes that the whole log was read since the occasion began, and that nothing waits for a repair.
    pub(crate) const fn end_occasion(&mut self) {
        self.is_open = false;
    }

    pub(crate) fn recent_occasions(&self, now: WallTime) -> u64 {
        self.occasions.iter().filter(|time| time.plus(REMEMBERED) > now).count() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_that_one_check_finds_is_one_occasion_and_old_ones_do_not_count() {
        let day = |number: u64| WallTime::UNIX_EPOCH.plus(Duration::from_hours(24 * number));
        let mut history = DamageHistory::default();
        assert_eq!([history.note_damage(day(1), 40), history.note_damage(day(1), 1)], [true, false]);
        history.end_occasion();
        assert!(history.note_damage(day(10), 1));
        assert_eq!([10, 31, 40].map(|number| history.recent_occasions(day(number))), [2, 1, 0]);
        assert_eq!(history.mended, 42);
    }
}
