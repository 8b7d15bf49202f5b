//! Reads candidates in the order in which they were written, which an import makes differ from that of the log.
//!
//! Each piece of work waits under the latest moment that it could yield. So a stretch is opened only when its turn has come.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use papo_protocol::log::{Entry, Index};

use super::deadline::{Deadline, Late};
use super::stretch::Stretch;
use crate::history::reads::lookup::first_since;
use crate::views::Tables;
use crate::views::imports::{Block, has_imports};

/// The place of an entry in the order of writing. Every entry has one for good, so an index is enough to continue a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Moment {
    micros: u64,
    pub(super) index: Index,
}

impl Moment {
    pub(super) const END: Self = Self { micros: u64::MAX, index: Index::MAX };

    fn of(entry: &Entry, is_imported_message: bool) -> Self {
        let time = if is_imported_message { entry.first_written().0 } else { entry.time };
        Self { micros: time.as_micros(), index: entry.index }
    }
}

enum Work {
    /// The stretch with this number, whose candidates are not known yet.
    Open(usize),
    /// Ascending candidates that were written as they arrived.
    Live(Vec<Index>),
    /// Imported messages of one block.
    Imported(Vec<Index>),
    Yield(Box<Entry>),
}

/// Yields entries. `F` gives the candidates of a stretch by its number, ascending.
pub(super) struct NewestFirst<'a, F> {
    tables: &'a dyn Tables,
    candidates: F,
    before: Moment,
    /// From this entry on, none has arrived before that moment.
    live_before: Index,
    /// The number tells work of the same moment apart.
    queue: BTreeMap<(Moment, usize), Work>,
    pushed: usize,
}

impl<'a, F: FnMut(usize, Deadline<'_>) -> Result<Vec<Index>, Late>> NewestFirst<'a, F> {
    /// Leaves out the entry `before`, and all that were written after it.
    pub(super) fn new(
        tables: &'a dyn Tables,
        stretches: &[Stretch],
        before: Option<Index>,
        candidates: F,
    ) -> Self {
        let (before, live_before) = match before.map(|index| (index, tables.entry(index))) {
            Some((0, _)) => (Moment { micros: 0, index: 0 }, 0),
            Some((index, Some(entry))) if Block::of(tables, index).is_imported(index) => {
                let moment = Moment::of(&entry, true);
                (moment, first_since(tables, moment.micros + 1))
            }
            Some((index, Some(entry))) => (Moment::of(&entry, false), index),
            Some((_, None)) | None => (Moment::END, Index::MAX),
        };
        let mut this = Self { tables, candidates, before, live_before, queue: BTreeMap::new(), pushed: 0 };
        for (number, Stretch { entries, micros, imported }) in stretches.iter().enumerate() {
            let only_imports_are_left = *entries.start() >= live_before;
            let micros = imported.as_ref().filter(|_| only_imports_are_left).unwrap_or(micros);
            this.push_range(entries, micros, Work::Open(number));
        }
        this
    }

    fn push(&mut self, latest: Moment, work: Work) {
        self.pushed += 1;
        self.queue.insert((latest, self.pushed), work);
    }

    fn push_range(&mut self, entries: &RangeInclusive<Index>, micros: &RangeInclusive<u64>, work: Work) {
        let earliest = Moment { micros: *micros.start(), index: *entries.start() };
        if earliest < self.before {
            self.push(Moment { micros: *micros.end(), index: *entries.end() }, work);
        }
    }

    fn open(&mut self, mut live: Vec<Index>, latest: Moment) {
        let Some((first, last)) = live.first().zip(live.last()) else { return };
        let tables = self.tables;
        if has_imports(tables, &(*first..=*last)) {
            for (block, entries) in Block::group(tables, &std::mem::take(&mut live)) {
                let (imported, others): (Vec<_>, Vec<_>) =
                    entries.iter().partition(|entry| block.is_imported(**entry));
                live.extend(others);
                if let Some((&first, &last)) = imported.first().zip(imported.last()) {
                    self.push_range(&(first..=last), &block.micros(tables), Work::Imported(imported));
                }
            }
        }
        live.retain(|entry| *entry < self.live_before);
        self.push(latest, Work::Live(live));
    }

    /// Queues an entry, unless an earlier page had it. Returns its moment.
    fn read(&mut self, index: Index, is_imported: bool) -> Option<Moment> {
        let entry = self.tables.entry(index)?;
        let moment = Moment::of(&entry, is_imported);
        if moment < self.before {
            self.push(moment, Work::Yield(Box::new(entry)));
        }
        Some(moment)
    }

    /// `None` at the end, and at an entry that cannot be read. Once it is late, it must not be asked again.
    pub(super) fn next(&mut self, deadline: Deadline<'_>) -> Result<Option<(Moment, Entry)>, Late> {
        while let Some(((latest, _), work)) = self.queue.pop_last() {
            match work {
                Work::Open(stretch) => {
                    deadline.check()?;
                    let candidates = (self.candidates)(stretch, deadline)?;
                    self.open(candidates, latest);
                }
                Work::Live(mut entries) => {
                    let Some(last) = entries.pop() else { continue };
                    let Some(Moment { micros, .. }) = self.read(last, false) else { break };
                    self.push(Moment { micros, index: last - 1 }, Work::Live(entries));
                }
                Work::Imported(entries) => {
                    deadline.check()?;
                    if !entries.into_iter().all(|entry| self.read(entry, true).is_some()) {
                        break;
                    }
                }
                Work::Yield(entry) => return Ok(Some((latest, *entry))),
            }
        }
        Ok(None)
    }
}
