//! The log in memory: the epochs of the whole log, and its most recent entries.
//!
//! Older entries are only on the disk, and are read when a replica has to catch up. Of each epoch, the window
//! keeps the position of the first entry. This is enough to compare any position with another log.
//!
//! Out of scope: compaction. The log is the history.

use std::collections::VecDeque;
use std::sync::Arc;

use super::{Epoch, Index, LogEntry, Position};
use crate::clock::{Lamport, WallTime};

/// How many entries stay in memory for slightly lagging replicas, even if all are applied.
const KEEP_ENTRIES: usize = 4096;

/// The approximate limit for the size of those entries, in bytes.
const KEEP_BYTES: usize = 4 << 20;

/// The log in memory.
#[derive(Clone, Debug)]
pub struct LogWindow<E> {
    /// The first position of each epoch.
    epoch_starts: Vec<Position>,
    last: Position,
    tail: VecDeque<Arc<E>>,
    tail_bytes: usize,
}

/// What [`LogWindow::merge`] changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Merged<E> {
    /// All entries were already there.
    Nothing,
    /// Everything after `after` was dropped, and `entries` were appended.
    Changed {
        /// The last index that was kept.
        after: Index,
        /// The entries that now follow it.
        entries: Vec<Arc<E>>,
        /// The dropped entries, in order.
        dropped: Vec<Arc<E>>,
    },
}

impl<E> Default for LogWindow<E> {
    fn default() -> Self {
        Self { epoch_starts: Vec::new(), last: Position::default(), tail: VecDeque::new(), tail_bytes: 0 }
    }
}

impl<E: LogEntry> LogWindow<E> {
    /// A log of which only the last entry is in memory.
    pub(crate) fn ending_with(epoch_starts: Vec<Position>, last: Arc<E>) -> Self {
        Self {
            epoch_starts,
            last: last.header().position(),
            tail_bytes: last.approximate_size(),
            tail: [last].into(),
        }
    }

    /// The first position of each epoch that has begun by `index`.
    pub(crate) fn epoch_starts_up_to(&self, index: Index) -> Vec<Position> {
        self.epoch_starts.iter().copied().take_while(|start| start.index <= index).collect()
    }

    /// The position of the last entry; the default for an empty log.
    pub fn last(&self) -> Position {
        self.last
    }

    /// The Lamport clock and time of the last entry, which is always in memory. The next entry must not be
    /// earlier.
    pub fn last_timestamps(&self) -> (Lamport, WallTime) {
        self.tail
            .back()
            .map(|entry| entry.header())
            .map_or((Lamport::default(), WallTime::UNIX_EPOCH), |last| (last.lamport, last.time))
    }

    /// The epoch of the entry at `index`: 0 for index 0, `None` beyond the end.
    pub fn epoch_at(&self, index: Index) -> Option<Epoch> {
        if index == 0 {
            return Some(0);
        }
        if index > self.last.index {
            return None;
        }
        let run = self.epoch_starts.partition_point(|start| start.index <= index);
        Some(self.epoch_starts[run - 1].epoch)
    }

    /// The index of the last entry of this epoch, if the log has any.
    pub(crate) fn end_of_epoch(&self, epoch: Epoch) -> Option<Index> {
        let run = self.epoch_starts.binary_search_by_key(&epoch, |start| start.epoch).ok()?;
        Some(self.epoch_starts.get(run + 1).map_or(self.last.index, |next| next.index - 1))
    }

    /// Whether the log holds exactly this position.
    pub fn holds(&self, position: Position) -> bool {
        self.epoch_at(position.index) == Some(position.epoch)
    }

    /// The position at `index`, which must be in the log.
    pub fn position_at(&self, index: Index) -> Position {
        let epoch = self.epoch_at(index).expect("asked for a position within the log");
        Position { epoch, index }
    }

    /// The entry at `index`, if it is in memory.
    pub fn get(&self, index: Index) -> Option<&Arc<E>> {
        let first = self.first_in_memory();
        if index < first { None } else { self.tail.get(usize::try_from(index - first).ok()?) }
    }

    /// Returns the entries from `from` on: at most `max`, about `max_bytes` in total, but at least one if
    /// there is any. `None` if `from` is no longer in memory.
    pub fn slice(&self, from: Index, max: usize, max_bytes: usize) -> Option<Vec<Arc<E>>> {
        let first = self.first_in_memory();
        if from < first {
            return None;
        }
        let skip = usize::try_from(from - first).ok()?;
        let mut bytes = 0;
        Some(
            self.tail
                .iter()
                .skip(skip)
                .take(max)
                .take_while(|entry| {
                    let fits = bytes == 0 || bytes < max_bytes;
                    bytes += entry.approximate_size();
                    fits
                })
                .cloned()
                .collect(),
        )
    }

    /// Appends the next entry.
    ///
    /// # Panics
    /// If it does not follow the last one.
    pub fn append(&mut self, entry: Arc<E>) {
        let position = entry.header().position();
        assert_eq!(position.index, self.last.index + 1, "entries are appended in order");
        assert!(position.epoch >= self.last.epoch, "epochs never fall along the log");
        if position.epoch > self.last.epoch {
            self.epoch_starts.push(position);
        }
        self.last = position;
        self.tail_bytes += entry.approximate_size();
        self.tail.push_back(entry);
    }

    /// Merges `entries`, which follow `previous` in the authoritative log.
    ///
    /// Entries that are already there stay. The first entry that differs is dropped together with everything
    /// after it (Ongaro 2014, §3.5), but never a committed entry.
    ///
    /// # Panics
    /// If `previous` is not in this log, or if the logs differ at or below `committed`. Such a difference means that
    /// two coordinators committed different entries. Stopping prevents further divergence.
    pub fn merge(&mut self, previous: Position, entries: &[Arc<E>], committed: Index) -> Merged<E> {
        assert!(self.holds(previous), "entries are merged where the logs are known to be the same");
        let fresh = entries.iter().position(|entry| !self.holds(entry.header().position()));
        let Some(fresh) = fresh else { return Merged::Nothing };
        let after = entries[fresh].header().index - 1;
        let dropped = self.truncate(after, committed);
        let entries = entries[fresh..].to_vec();
        for entry in &entries {
            self.append(Arc::clone(entry));
        }
        Merged::Changed { after, entries, dropped }
    }

    fn truncate(&mut self, after: Index, committed: Index) -> Vec<Arc<E>> {
        if after >= self.last.index {
            return Vec::new();
        }
        assert!(after >= committed, "a committed entry would be dropped: index {} of {committed}", after + 1);
        let first = self.first_in_memory();
        assert!(after + 1 >= first, "what is not committed is always in memory");
        let keep = usize::try_from(after + 1 - first).expect("the tail is in memory");
        let dropped = self.tail.split_off(keep);
        self.tail_bytes -= dropped.iter().map(|entry| entry.approximate_size()).sum::<usize>();
        self.epoch_starts.retain(|start| start.index <= after);
        self.last = Position { index: after, epoch: self.epoch_starts.last().map_or(0, |start| start.epoch) };
        dropped.into()
    }

    /// Erases `what`, if its entry is in memory.
    pub fn erase(&mut self, what: E::Erasure) {
        let at = what.into().checked_sub(self.first_in_memory()).and_then(|at| usize::try_from(at).ok());
        if let Some(entry) = at.and_then(|at| self.tail.get_mut(at)) {
            self.tail_bytes -= entry.approximate_size();
            Arc::make_mut(entry).erase(what);
            self.tail_bytes += entry.approximate_size();
        }
    }

    /// Puts another copy of an entry in its place, if that is in memory.
    pub(crate) fn replace(&mut self, copy: Arc<E>) {
        let at =
            copy.header().index.checked_sub(self.first_in_memory()).and_then(|at| usize::try_from(at).ok());
        if let Some(entry) = at.and_then(|at| self.tail.get_mut(at)) {
            self.tail_bytes = self.tail_bytes - entry.approximate_size() + copy.approximate_size();
            *entry = copy;
        }
    }

    /// Replaces each entry in memory for which `read` returns another version.
    pub(crate) fn reload<F>(&mut self, mut read: impl FnMut(&E) -> Result<Option<E>, F>) -> Result<(), F> {
        for entry in &mut self.tail {
            let Some(whole) = read(entry)? else { continue };
            self.tail_bytes = self.tail_bytes - entry.approximate_size() + whole.approximate_size();
            *entry = Arc::new(whole);
        }
        Ok(())
    }

    /// The approximate size of the entries in memory, in bytes.
    pub fn bytes_in_memory(&self) -> usize {
        self.tail_bytes
    }

    /// Removes old applied entries from memory, except those kept for slightly lagging replicas.
    pub fn evict_applied(&mut self, applied: Index) {
        while let Some(oldest) = self.tail.front() {
            let surplus = self.tail.len() > KEEP_ENTRIES || self.tail_bytes > KEEP_BYTES;
            if !surplus || oldest.header().index >= applied || self.tail.len() == 1 {
                return;
            }
            self.tail_bytes -= oldest.approximate_size();
            self.tail.pop_front();
        }
    }

    fn first_in_memory(&self) -> Index {
        self.tail.front().map_or(self.last.index + 1, |entry| entry.header().index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::key_value::{Entry, Put};
    use crate::log::{Control, Header};

    fn entry(index: Index, epoch: Epoch) -> Arc<Entry> {
        let header = Header { index, epoch, lamport: Lamport::new(index), time: WallTime::UNIX_EPOCH };
        Arc::new(Entry::from_control(header, Control::Noop))
    }

    fn log(epochs: &[Epoch]) -> LogWindow<Entry> {
        let mut log = LogWindow::default();
        for (index, epoch) in (1..).zip(epochs) {
            log.append(entry(index, *epoch));
        }
        log
    }

    #[test]
    fn epochs_are_found_in_runs() {
        let log = log(&[1, 1, 2, 2, 5]);
        assert_eq!(
            (0..=6).map(|i| log.epoch_at(i)).collect::<Vec<_>>(),
            [Some(0), Some(1), Some(1), Some(2), Some(2), Some(5), None]
        );
    }

    #[test]
    fn merging_known_entries_keeps_the_longer_log() {
        let mut log = log(&[1, 1, 1, 1]);
        assert_eq!(
            log.merge(Position { epoch: 1, index: 1 }, &[entry(2, 1), entry(3, 1)], 0),
            Merged::Nothing
        );
        assert_eq!(log.last().index, 4);
    }

    #[test]
    fn a_differing_suffix_is_dropped_at_the_first_difference() {
        let mut log = log(&[1, 1, 2, 2]);
        let merged = log.merge(Position { epoch: 1, index: 1 }, &[entry(2, 1), entry(3, 3)], 2);
        let Merged::Changed { after, entries, dropped } = merged else { panic!("something changed") };
        assert_eq!((after, entries.len(), dropped.len()), (2, 1, 2));
        assert_eq!(log.last(), Position { epoch: 3, index: 3 });
        assert_eq!(log.epoch_at(2), Some(1));
    }

    #[test]
    #[should_panic(expected = "a committed entry would be dropped")]
    fn a_committed_entry_is_never_dropped() {
        log(&[1, 1, 2]).merge(Position { epoch: 1, index: 1 }, &[entry(2, 3)], 2);
    }

    /// A batch in flight, or the disk's queue, may still hold another copy, which is not erased.
    #[test]
    fn slice_omits_erased_text() {
        let mut log = log(&[1]);
        let sent = Arc::new(Entry::Put(entry(2, 1).header(), Put::new(1, "key", "segredo")));
        log.append(Arc::clone(&sent));
        let bytes = log.bytes_in_memory();
        log.erase(2);
        let entries = log.slice(1, 10, 1 << 20).expect("all is in memory");
        assert_eq!((sent.value(), entries[1].value()), (Some("segredo"), Some("")));
        assert_eq!(log.bytes_in_memory(), bytes - 7);
    }

    #[test]
    fn eviction_keeps_the_last_entry() {
        let mut log = LogWindow::default();
        for index in 1..=10_000 {
            log.append(entry(index, 1));
        }
        log.evict_applied(10_000);
        assert_eq!(log.get(10_000).map(|e| e.header().index), Some(10_000));
        assert_eq!(log.get(1), None);
        assert_eq!(log.slice(1, 10, 1 << 20), None);
        assert_eq!(log.slice(9_999, 10, 1 << 20).map(|e| e.len()), Some(2));
    }
}
