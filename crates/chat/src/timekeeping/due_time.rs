//! Decides what is due while a step of the clock may still turn out to be an error.

use std::collections::BTreeSet;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

/// An item of a queue of timed work: its time, and two ids.
type Timed = (WallTime, Index, Index);

/// The present moment, for work that cannot be undone. A plain [`WallTime`] converts to one that nobody doubts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DueTime {
    pub(crate) wall: WallTime,
    /// The wall time without the doubted step.
    pub(crate) certain: WallTime,
    /// The timestamp that an entry would get now.
    pub(crate) timestamp: WallTime,
    /// The entry of the doubted step, and the wall time after it.
    pub(super) step: Option<(Index, WallTime)>,
}

impl From<WallTime> for DueTime {
    fn from(time: WallTime) -> Self {
        Self { wall: time, certain: time, timestamp: time, step: None }
    }
}

impl DueTime {
    /// Returns the items that are due. `chosen_by` gives the entry that has set an item's time.
    ///
    /// A later time that is chosen after the step is kept, because the step has not made it due.
    pub(crate) fn select(
        self,
        queue: &BTreeSet<Timed>,
        chosen_by: impl Fn(&Timed) -> Index,
    ) -> impl Iterator<Item = &Timed> {
        let after_step = self.step.map_or(WallTime::NEVER, |(_, time)| time.max(self.certain.shifted(1)));
        let due_anyway = queue.iter().take_while(move |(time, ..)| *time <= self.certain);
        let chosen_since = queue
            .range((after_step, 0, 0)..)
            .take_while(move |(time, ..)| *time <= self.wall)
            .filter(move |item| !self.has_stepped_since(chosen_by(item)));
        due_anyway.chain(chosen_since)
    }

    /// Whether a doubted step lies between that entry and now.
    pub(crate) fn has_stepped_since(self, entry: Index) -> bool {
        self.step.is_some_and(|(step, _)| entry <= step)
    }

    /// The timestamp from which the age of messages is counted.
    pub(crate) fn certain_timestamp(self) -> WallTime {
        if self.step.is_some() { self.timestamp.min(self.certain) } else { self.timestamp }
    }
}
