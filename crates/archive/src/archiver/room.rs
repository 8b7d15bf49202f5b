//! Makes room in a place that seems full. Servers have too many ways of saying so, so any lasting failure to write counts.

use std::time::Duration;

use papo_protocol::clock::WallTime;

use super::{Archiver, RETRY_PAUSE};
use crate::Error;
use crate::format::{FILES, parse_chunk_name};

/// For how long writing must fail before the place counts as full.
const LASTING: Duration = Duration::from_secs(8);
/// After this time, the turns become rarer, because each downloads one piece and uploads another.
const HOPELESS: Duration = Duration::from_mins(1);

pub(super) struct Shortage {
    since: WallTime,
    has_withdrawn_chunks: bool,
}

impl Archiver {
    pub(super) fn seems_full(&self) -> bool {
        self.has_failed_for(LASTING)
    }

    /// A longer pause before the next turn than usual, if the place has long refused the log.
    pub fn back_off(&self) -> Option<Duration> {
        (self.is_stuck && self.has_failed_for(HOPELESS)).then_some(RETRY_PAUSE)
    }

    fn has_failed_for(&self, time: Duration) -> bool {
        self.shortage.as_ref().is_some_and(|it| self.now >= it.since.plus(time))
    }

    pub(super) fn make_room(&mut self) -> Result<(), Error> {
        let refuses_pieces = self.is_stuck || self.chores.failure.is_some();
        if !refuses_pieces && !self.files.is_refused() && self.writer.failure.is_none() {
            self.shortage = None;
            return Ok(());
        }
        let shortage = self.shortage.get_or_insert(Shortage { since: self.now, has_withdrawn_chunks: false });
        if !refuses_pieces || self.now < shortage.since.plus(LASTING) {
            return Ok(());
        }
        let must_withdraw = self.is_stuck && !shortage.has_withdrawn_chunks && !self.running.is_copying();
        // Erasing usually writes before it removes, and there is no room for that.
        self.erase_due_chunks();
        if must_withdraw {
            self.withdraw_early_chunks()?;
        }
        Ok(())
    }

    /// Removes the chunks that have arrived before their entries, and may have taken the room for those.
    fn withdraw_early_chunks(&mut self) -> Result<(), Error> {
        let last = self.index();
        let mut early = Vec::new();
        self.archive.place.list(FILES, &mut |name, _| {
            if parse_chunk_name(&name).is_some_and(|(index, _)| index > last) {
                early.push(name);
            }
        })?;
        self.files.forget_entries_after(last);
        for name in early {
            self.inventory.forget(&name);
            self.archive.place.remove(&name)?;
        }
        if let Some(shortage) = &mut self.shortage {
            shortage.has_withdrawn_chunks = true;
        }
        Ok(())
    }
}
