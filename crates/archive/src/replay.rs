//! Applies entries to find out what they erase, and when.

use papo_chat::{ChatState, timekeeping};
use papo_protocol::clock::LARGE_STEP_NANOS;
use papo_protocol::log::{Entry, ErasableData, Index};

pub(crate) struct Replay {
    pub(crate) chat: ChatState,
    /// The erasures of the entries up to here are done already.
    erased_upto: Index,
    /// The erasures of entries whose timestamps are far behind the wall clock.
    undated: Vec<ErasableData>,
}

impl Replay {
    /// Begins with an empty chat, and reports the erasures of the entries after `erased_upto`.
    pub(crate) fn after(erased_upto: Index) -> Self {
        Self { chat: ChatState::new(), erased_upto, undated: Vec::new() }
    }

    /// Returns the erasures that count from the time of this entry.
    ///
    /// While the chat doubts a jump of the clock, its timestamps may be too early by the whole jump. What it erases meanwhile
    /// counts from the entry that ends the doubt, or the archive would keep it for less than the promised time.
    pub(crate) fn apply(&mut self, entry: &Entry) -> Vec<ErasableData> {
        let result = self.chat.apply(entry);
        if entry.index > self.erased_upto {
            self.undated.extend(result.erasures());
        }
        if timekeeping::wall_time(&self.chat).nanos_after(entry.time) > LARGE_STEP_NANOS {
            return Vec::new();
        }
        std::mem::take(&mut self.undated)
    }

    pub(crate) const fn has_undated(&self) -> bool {
        !self.undated.is_empty()
    }
}
