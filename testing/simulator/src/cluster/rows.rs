//! The rows of a log on a simulated disk: how they are damaged, and what the store then does when it reads, erases or starts.
//!
//! A damaged row keeps its entry in [`Content::log`], for the checks. No process can read it there.

use std::ops::RangeInclusive;
use std::sync::Arc;

use papo_protocol::log::{Entry, ErasableData, Findings, Index, Position, StoredEntry};

use super::disk::Content;
use crate::checks::p3_convergence::at;
use crate::checks::p18_whole::{self, RowState, StoredLog};
use crate::checks::require;

impl Content {
    /// Returns the index of the last row, whether or not it can be read.
    pub fn last_index(&self) -> Index {
        self.log.len() as Index
    }

    pub(super) fn last(&self) -> Position {
        self.log.last().map(|entry| entry.position()).unwrap_or_default()
    }

    /// Returns where the log ends, or has ended before it lost its end.
    pub(super) fn former_end(&self) -> Position {
        self.last().max(self.record.owed)
    }

    /// Whether all rows can be read, and no end is lost.
    pub fn is_whole(&self) -> bool {
        self.bad_rows.is_empty() && self.record.owed <= self.last()
    }

    fn state(&self, index: Index) -> RowState {
        self.bad_rows.get(&index).copied().unwrap_or(RowState::Whole)
    }

    pub(crate) fn stored_log(&self) -> StoredLog {
        let rows = self.log.iter().map(|entry| (entry.position(), self.state(entry.index))).collect();
        StoredLog { disk: self.id, rows, owed: self.record.owed }
    }

    /// The same as others see it: a text that was stored as lost is no copy.
    pub(crate) fn lent_log(&self) -> StoredLog {
        let mut log = self.stored_log();
        for (_, state) in log.rows.iter_mut().filter(|(row, _)| self.record.lost_texts.contains(&row.index)) {
            *state = RowState::TextDamaged.min(*state);
        }
        log
    }

    /// Returns an entry, if its row is whole.
    pub(super) fn read(&self, index: Index) -> Option<&Arc<Entry>> {
        self.log.get(at(index)).filter(|_| self.state(index) == RowState::Whole)
    }

    /// Returns whatever can be read of these entries.
    pub(super) fn examine(&self, range: RangeInclusive<Index>) -> Findings {
        let found = |index| {
            let mut entry = Arc::clone(self.log.get(at(index))?);
            match self.state(index) {
                RowState::Unreadable => return None,
                RowState::TextDamaged => drop(Arc::make_mut(&mut entry).take_plaintexts()),
                RowState::Whole => {}
            }
            Some(StoredEntry { entry, is_whole: self.state(index) == RowState::Whole })
        };
        Findings { entries: range.clone().filter_map(found).collect(), range }
    }

    /// Erases a text or a name from its entry. Returns the entry's index if its row stays damaged.
    pub(super) fn erase(&mut self, what: ErasableData) -> Option<Index> {
        let (index, state) = (what.index(), self.state(what.index()));
        let entry = Arc::make_mut(&mut self.log[at(index)]);
        match state {
            RowState::Unreadable => return Some(index),
            RowState::TextDamaged if !entry.has_no_text_besides(what) => return Some(index),
            RowState::TextDamaged | RowState::Whole => entry.erase(what),
        }
        self.bad_rows.remove(&index);
        None
    }

    pub(super) fn repair(&mut self, copies: Vec<Arc<Entry>>) {
        copies.iter().for_each(|copy| require(p18_whole::is_copy(copy, &self.log[at(copy.index)])));
        if std::mem::take(&mut self.refuses_next_repair) {
            return;
        }
        for mut copy in copies {
            let row = &mut self.log[at(copy.index)];
            if copy.lacks_bytes() {
                // The bytes are in a file of their own.
                Arc::make_mut(&mut copy).set_bytes(row.chunk().and_then(|chunk| chunk.data.clone()));
            }
            self.bad_rows.remove(&copy.index);
            *row = copy;
        }
    }

    /// Damages a row. Does nothing if there is none, or if it has no text to damage.
    pub(super) fn damage(&mut self, index: Index, state: RowState) {
        let has_text = |entry: &Entry| entry.clone().take_plaintexts().iter().any(Option::is_some);
        if self.log.get(at(index)).is_some_and(|entry| state == RowState::Unreadable || has_text(entry)) {
            self.bad_rows.insert(index, state.min(self.state(index)));
        }
    }

    /// Drops the rows after this one.
    pub(super) fn truncate(&mut self, after: Index) {
        self.log.truncate(usize::try_from(after).expect("logs are short"));
        self.bad_rows.split_off(&(after + 1));
    }

    /// Loses the rows after this one. The note still tells where the log has ended.
    pub(super) fn cut(&mut self, after: Index) {
        self.record.owed = self.former_end();
        self.truncate(after);
        self.committed = self.committed.min(after);
        self.snapshot = None;
    }

    /// Loses all writes since `checkpoint`, except what the note repeats.
    pub(super) fn lose_wal(&mut self, checkpoint: Self) {
        let (owed, damaged_since) = (self.former_end(), std::mem::take(&mut self.bad_rows));
        (self.log, self.bad_rows) = (checkpoint.log, checkpoint.bad_rows);
        (self.committed, self.record) = (checkpoint.committed, checkpoint.record);
        damaged_since.into_iter().for_each(|(index, state)| self.damage(index, state));
        self.record.owed = owed;
        self.snapshot = None;
    }

    pub(super) fn ends_unreadably(&self) -> bool {
        self.state(self.last_index()) == RowState::Unreadable
    }

    /// Drops the unreadable rows at the end, as a start does.
    pub(super) fn drop_unreadable_end(&mut self) {
        let readable = (1..=self.last_index()).rev().find(|index| self.state(*index) > RowState::Unreadable);
        self.cut(readable.unwrap_or(0));
    }
}
