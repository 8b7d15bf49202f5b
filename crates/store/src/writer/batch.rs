//! Storing all queued writes in one transaction.

use std::collections::BTreeSet;
use std::sync::Arc;

use papo_protocol::log::{DiskWrite, Entry, Index, Position};
use rusqlite::{Connection, Transaction, TransactionBehavior};

use crate::disk_error::DiskError;
use crate::log::chunks::has_file;
use crate::log::{Encoder, Stamp, chunks_after, last, repair, values, version, words};
use crate::meta;

/// The end of the log, as of the last durable transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Tail {
    pub(super) last: Position,
    /// Each row carries the stamp of its transaction. If a transaction does not end with a row, `meta` holds its stamp. The later of the
    /// two is the current one, and no transaction has to write an extra page for it.
    pub(super) stamp: Stamp,
}

/// The result of a transaction, with the chunks whose files must go now.
#[derive(Debug)]
pub(super) struct Committed {
    pub(super) tail: Tail,
    pub(super) dropped: BTreeSet<Position>,
    pub(super) erased: Vec<Position>,
    /// How many bytes of texts were erased, by entry.
    pub(super) zeroed: Vec<(Index, u64)>,
    /// The damaged entries that it has met.
    pub(super) damaged: Vec<Index>,
    /// The places among the writes of those that have met a damaged page.
    pub(super) hindered: BTreeSet<usize>,
    /// The entries whose rows an erasure has not found.
    pub(super) missing: BTreeSet<Index>,
}

/// Stores `writes` and `peers` in one durable transaction. If it fails, nothing of it remains. The bytes of their chunks
/// must be durable already.
///
/// Erasures and repairs that meet a damaged page are left out. SQLite commits nothing after such a page, so all begins again.
pub(super) fn commit(
    connection: &mut Connection,
    encoder: &mut Encoder,
    tail: Tail,
    writes: &[DiskWrite],
    peers: Option<&[(String, String)]>,
) -> Result<Committed, DiskError> {
    let mut hindered = BTreeSet::new();
    'transaction: loop {
        // An immediate transaction has the write lock from the start, so that only the disk can make it fail later.
        let transaction = connection.transaction_with_behavior(TransactionBehavior::Immediate)?;
        let stamp = Stamp { batch: tail.stamp.batch + 1, ..tail.stamp };
        let (dropped, erased, zeroed, damaged, missing) = Default::default();
        let done = Committed {
            tail: Tail { stamp, ..tail },
            dropped,
            erased,
            zeroed,
            damaged,
            hindered: BTreeSet::new(),
            missing,
        };
        let mut batch = Batch { transaction, encoder, ends_with_own_entry: false, done };
        for (place, write) in writes.iter().enumerate() {
            match batch.write(write, hindered.contains(&place)) {
                Err(error) if error.is_corrupt() && hindered.insert(place) => {
                    drop(batch);
                    // One page may hide thousands of rows, and each would make all begin again.
                    if hindered.len() == 1 {
                        hindered.extend(hindered_erasures(connection, writes));
                    }
                    continue 'transaction;
                }
                written => written?,
            }
        }
        if let Some(peers) = peers {
            meta::put(&batch.transaction, &values::PEERS, &peers.to_vec())?;
        }
        return Ok(Committed { hindered, ..batch.commit()? });
    }
}

fn hindered_erasures(connection: &Connection, writes: &[DiskWrite]) -> impl Iterator<Item = usize> {
    (0..writes.len()).filter(
        move |place| matches!(writes[*place], DiskWrite::Erase(what) if words::is_on_damaged_page(connection, what)),
    )
}

struct Batch<'a> {
    transaction: Transaction<'a>,
    encoder: &'a mut Encoder,
    ends_with_own_entry: bool,
    done: Committed,
}

impl Batch<'_> {
    fn write(&mut self, write: &DiskWrite, is_hindered: bool) -> Result<(), DiskError> {
        match write {
            DiskWrite::Append { after, entries, committed } => {
                self.done.tail.stamp.committed = self.done.tail.stamp.committed.max(*committed);
                self.truncate(*after, is_hindered)?;
                self.append(entries)
            }
            DiskWrite::Vote(vote) => values::put_vote(&self.transaction, vote),
            DiskWrite::ReplaceDiskId(disk) => meta::put(&self.transaction, &values::DISK, disk),
            DiskWrite::NoteDamage(damage) => meta::put(&self.transaction, &values::DAMAGE, damage),
            DiskWrite::Erase(_) | DiskWrite::Repair(_) if is_hindered => Ok(()),
            DiskWrite::Erase(what) => {
                let erasure = words::erase(&self.transaction, *what)?;
                self.done.erased.extend(erasure.chunk);
                self.done.zeroed.push((what.index(), erasure.bytes));
                self.done.damaged.extend(erasure.met_damage.then_some(what.index()));
                self.done.missing.extend(erasure.is_missing.then_some(what.index()));
                Ok(())
            }
            DiskWrite::Repair(entries) => self.repair(entries),
        }
    }

    fn truncate(&mut self, after: Index, is_hindered: bool) -> Result<(), DiskError> {
        let end = self.done.tail.last.index;
        assert!(after <= end, "an append after {after} would leave a gap: the log ends at {end}");
        if after < end {
            self.done.dropped.extend(chunks_after(&self.transaction, after)?);
            // The damaged page may be that of a neighbour. The rewrite that it leads to removes what the cut leaves behind.
            words::truncate(&self.transaction, after, if is_hindered { 0 } else { words::NEIGHBOURS })?;
            version::truncate(&self.transaction, after)?;
            // The entries that follow correct the epoch, if that row is damaged.
            let kept = last(&self.transaction).ok().flatten().map_or(0, |row| row.entry.epoch);
            self.done.tail.last = Position { epoch: kept, index: after };
            self.ends_with_own_entry = false;
        }
        Ok(())
    }

    fn append(&mut self, entries: &[Arc<Entry>]) -> Result<(), DiskError> {
        let mut insert = self.transaction.prepare_cached(
            "INSERT INTO log (idx, epoch, lamport, time, batch, committed, body, crc, words)
             VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9)",
        )?;
        let Committed { tail, dropped, .. } = &mut self.done;
        for entry in entries {
            assert_eq!(entry.index, tail.last.index + 1, "the entries of an append follow one another");
            version::raise_for(&self.transaction, entry)?;
            self.encoder.put(&mut insert, entry, tail.stamp)?;
            if has_file(entry) {
                dropped.remove(&entry.position());
            }
            tail.last = entry.position();
            self.ends_with_own_entry = true;
        }
        Ok(())
    }

    fn repair(&mut self, entries: &[Arc<Entry>]) -> Result<(), DiskError> {
        let stored = &entries[..entries.partition_point(|entry| entry.index <= self.done.tail.last.index)];
        repair::store(&self.transaction, self.encoder, stored)?;
        // An erasure could not tell that the damaged row had a file.
        let erased = stored.iter().filter(|entry| entry.chunk().is_some() && !has_file(entry));
        self.done.erased.extend(erased.map(|entry| entry.position()));
        self.ends_with_own_entry = false;
        Ok(())
    }

    fn commit(self) -> Result<Committed, DiskError> {
        if !self.done.dropped.is_empty() {
            meta::put(&self.transaction, &values::DROPPED, &self.done.dropped.iter().copied().collect())?;
        }
        if !self.ends_with_own_entry {
            meta::put(&self.transaction, &values::STAMP, &self.done.tail.stamp)?;
        }
        self.transaction.commit()?;
        Ok(self.done)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::directory::DataDir;
    use crate::log::{self, LogReader};
    use crate::sqlite;
    use crate::writer::test_support::{append, said};

    /// Limits the size of the database, which is the only way to fill a disk without special rights.
    fn limit_pages(connection: &Connection, spare: i64) {
        let pages: i64 =
            connection.pragma_query_value(None, "page_count", |row| row.get(0)).expect("it has pages");
        connection
            .pragma_update_and_check(None, "max_page_count", pages + spare, |_| Ok(()))
            .expect("it takes a limit");
    }

    #[test]
    fn a_batch_that_fails_on_a_full_disk_can_be_retried() {
        let temporary = tempfile::tempdir().expect("there is room");
        let dir = DataDir::claim(temporary.path()).expect("nobody else has it");
        let mut opened = log::open(&dir).expect("it is made");
        let reader = LogReader::open(&dir).expect("it opens");
        let mut encoder = Encoder::default();
        let mut write = |connection: &mut Connection, tail, writes: &[DiskWrite]| {
            commit(connection, &mut encoder, tail, writes, None).map(|committed| committed.tail)
        };
        let start = Tail { last: Position::default(), stamp: opened.found.stamp };
        let tail = write(&mut opened.connection, start, &[append(0, 10, 10)]).expect("there is room");

        limit_pages(&opened.connection, 20);
        // The first write would fit, and replaces entries that must still be there afterwards.
        let writes = [append(5, 10, 100), append(15, 100, 4000)];
        for _ in 0..3 {
            let error = write(&mut opened.connection, tail, &writes).expect_err("there is no room");
            assert!(error.is_full(), "{error}");
            assert_eq!(reader.last().expect("it reads").index, 10);
        }

        limit_pages(&opened.connection, 10_000);
        let tail = write(&mut opened.connection, tail, &writes).expect("there is room again");
        assert_eq!((tail.last.index, tail.stamp.batch), (115, 2));
        assert_eq!(reader.read(1, 1000, usize::MAX).expect("it reads").len(), 115);
    }

    /// When SQLite deletes rows it moves others, and sometimes leaves a copy of one where nothing would ever erase it. A search found that
    /// it does so with texts of these lengths.
    #[test]
    fn truncation_leaves_no_copies_of_neighbouring_rows() {
        const ROUNDS: [([usize; 12], Index); 3] = [
            ([41, 2116, 1086, 7, 30, 1465, 46, 17, 44, 51, 25, 43], 4),
            ([4, 25, 41, 1, 27, 39, 50, 45, 27, 3, 38, 59], 10),
            ([57, 20, 1406, 3, 57, 27, 21, 9, 13, 818, 16, 10], 21),
        ];
        let temporary = tempfile::tempdir().expect("there is room");
        let dir = DataDir::claim(temporary.path()).expect("nobody else has it");
        let mut opened = log::open(&dir).expect("it is made");
        let mut encoder = Encoder::default();
        let mut tail = Tail { last: Position::default(), stamp: opened.found.stamp };
        let mut write = |after, entries| {
            let append = DiskWrite::Append { after, entries, committed: 0 };
            tail = commit(&mut opened.connection, &mut encoder, tail, &[append], None)
                .expect("there is room")
                .tail;
        };
        write(0, Vec::new());
        let (mut last, mut texts) = (0, 0);
        for (lengths, keep) in ROUNDS {
            let entries = (last + 1..).zip(lengths).map(|(index, length)| {
                texts += 1;
                Arc::new(said(index, format!("<{texts:08}>{}", "x".repeat(length))))
            });
            write(last, entries.collect());
            write(keep, Vec::new());
            last = keep;
        }
        assert!(
            sqlite::try_empty_wal(&opened.connection, std::time::Duration::ZERO).expect("the disk is well")
        );
        let file = std::fs::read(dir.log()).expect("it is there");
        let begins = file.windows(10).filter(
            |text| matches!(text, [b'<', number @ .., b'>'] if number.iter().all(u8::is_ascii_digit)),
        );
        assert_eq!(begins.count() as Index, last, "each text that is left stands there once");
    }

    #[test]
    #[should_panic(expected = "would leave a gap")]
    fn an_append_beyond_the_end_is_rejected() {
        let temporary = tempfile::tempdir().expect("there is room");
        let dir = DataDir::claim(temporary.path()).expect("nobody else has it");
        let mut opened = log::open(&dir).expect("it is made");
        let start = Tail { last: Position::default(), stamp: opened.found.stamp };
        let gap = [append(1, 1, 10)];
        drop(commit(&mut opened.connection, &mut Encoder::default(), start, &gap, None));
    }
}
