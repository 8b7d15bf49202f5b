use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::sync::Arc;

use papo_protocol::log::{Blob, Entry, Epoch, Findings, Index, Position};
use rusqlite::Connection;

use super::chunks::{Chunks, has_file};
use super::connections::ReadConnection;
use super::readable::{self, unless_damaged};
use super::row::{self, COLUMNS, Decoded};
use crate::directory::DataDir;
use crate::disk_error::DiskError;
use crate::error::ReadError;
use crate::sqlite::signed;

/// Reads the log on a connection of its own. It waits for the writer only while that replaces the file, and sees only what is durable.
///
/// It checks every row, and that the log has no gap: what it returns is what was written.
#[derive(Debug)]
pub struct LogReader {
    connection: Arc<ReadConnection>,
    path: PathBuf,
    chunks: Chunks,
    /// Keeps the directory locked while the reader exists.
    dir: Arc<DataDir>,
}

impl LogReader {
    pub(crate) fn open(dir: &Arc<DataDir>) -> Result<Self, DiskError> {
        Self::open_with_cache(dir, None)
    }

    /// Opens a reader with a page cache of this many KiB instead of SQLite's default.
    pub(crate) fn open_with_cache(dir: &Arc<DataDir>, cache_kib: Option<i32>) -> Result<Self, DiskError> {
        let path = dir.log();
        let connection = dir.readers.open(path.clone(), cache_kib)?;
        Ok(Self { connection, path, chunks: dir.chunks(), dir: Arc::clone(dir) })
    }

    /// The last position; the default for an empty log.
    ///
    /// # Errors
    /// When the file is damaged or cannot be read.
    pub fn last(&self) -> Result<Position, ReadError> {
        self.explain(
            self.connection.with(last).map(|last| last.map(|last| last.entry.position()).unwrap_or_default()),
        )
    }

    /// The epoch of the entry at `index`: 0 for index 0, `None` beyond the end.
    ///
    /// # Errors
    /// When the file is damaged or cannot be read.
    pub fn entry_epoch(&self, index: Index) -> Result<Option<Epoch>, ReadError> {
        if index == 0 {
            return Ok(Some(0));
        }
        self.explain(self.entry(index).map(|entry| entry.map(|entry| entry.epoch)))
    }

    /// Returns consecutive entries from `from` on, with their bytes: at most `max_entries`, and no more than fit in `max_bytes`, but at least one if there is
    /// one. They end before a damaged entry, unless that is the first. An entry whose file is missing, damaged or unreadable comes without its bytes.
    ///
    /// # Errors
    /// When the file is damaged or cannot be read.
    pub fn read(&self, from: Index, max_entries: usize, max_bytes: usize) -> Result<Vec<Entry>, ReadError> {
        let chunk_bytes =
            |entry: &Entry| entry.chunk().filter(|_| has_file(entry)).map_or(0, |it| it.len as usize);
        let mut entries = self.rows(from, max_entries, max_bytes, chunk_bytes)?;
        for at in 0..entries.len() {
            if !has_file(&entries[at]) {
                continue;
            }
            match self.bytes(&entries[at]) {
                Ok(Some(bytes)) => entries[at].set_bytes(Some(bytes)),
                Ok(None) if at == 0 => return self.read(from, max_entries, max_bytes),
                Err(_) => {}
                Ok(None) => {
                    entries.truncate(at);
                    break;
                }
            }
        }
        Ok(entries)
    }

    /// Like [`LogReader::read`], without the bytes of chunks. `extra` is what an entry counts for besides its row.
    pub(crate) fn rows(
        &self,
        from: Index,
        max_entries: usize,
        max_bytes: usize,
        extra: fn(&Entry) -> usize,
    ) -> Result<Vec<Entry>, ReadError> {
        let mut entries = Vec::new();
        let mut bytes = 0;
        let walked = self.walk(from.max(1), |entry, size| {
            bytes += size + extra(&entry);
            let fits = entries.len() < max_entries && (bytes <= max_bytes || entries.is_empty());
            if fits {
                entries.push(entry);
            }
            fits
        });
        match walked {
            Err(DiskError::DamagedEntry(..)) if !entries.is_empty() => Ok(entries),
            walked => self.explain(walked).map(|()| entries),
        }
    }

    /// Returns what the disk, and not SQLite's cache, has of the first entries of `range`: about `max_bytes`, without the bytes of chunks.
    ///
    /// # Errors
    /// If the file cannot be read. Damage is no error.
    pub fn examine(&self, range: RangeInclusive<Index>, max_bytes: usize) -> Result<Findings, ReadError> {
        self.explain(self.connection.with(|connection| {
            connection.execute_batch("PRAGMA shrink_memory")?;
            let _snapshot = connection.unchecked_transaction()?;
            readable::findings(connection, range, max_bytes)
        }))
    }

    /// Passes every entry from `from` on to `each`, in order, and returns the position of the last; the default if there is none. A scan
    /// from 1 checks the whole log. It does not look at the files of chunks.
    ///
    /// # Errors
    /// If the file is damaged or cannot be read. Entries passed on before that are sound.
    pub fn scan(&self, from: Index, each: impl FnMut(Entry)) -> Result<Position, ReadError> {
        self.scan_some(from, usize::MAX, each)
    }

    /// Like [`LogReader::scan`], for at most `count` entries.
    ///
    /// # Errors
    /// If the file is damaged or cannot be read.
    pub fn scan_some(
        &self,
        from: Index,
        count: usize,
        mut each: impl FnMut(Entry),
    ) -> Result<Position, ReadError> {
        let (mut last, mut left) = (Position::default(), count);
        self.explain(self.walk(from.max(1), |entry, _| {
            (last, left) = (entry.position(), left - 1);
            each(entry);
            left > 0
        }))?;
        Ok(last)
    }

    /// Makes SQLite check the structure of the file, which [`Store::open`](crate::Store::open) skips if there is a snapshot.
    ///
    /// # Errors
    /// If the file is damaged or cannot be read.
    pub fn check_structure(&self) -> Result<(), ReadError> {
        self.explain(self.connection.with(super::open::check_structure))
    }

    /// The entry at `index`, if there is one.
    pub(crate) fn entry(&self, index: Index) -> Result<Option<Entry>, DiskError> {
        self.connection.with(|connection| entry_at(connection, index))
    }

    /// The bytes of an entry that has a file; `None` if it was erased or dropped after it was read.
    pub(crate) fn bytes(&self, entry: &Entry) -> Result<Option<Blob>, DiskError> {
        match self.dir.read_chunk(entry) {
            Err(_)
                if unless_damaged(self.entry(entry.index))?
                    .is_some_and(|now| now.as_ref() != Some(entry)) =>
            {
                Ok(None)
            }
            read => read.map(Some),
        }
    }

    /// Removes the files that no entry has. Up to `committed`, only those that were dropped can be such.
    pub(crate) fn remove_leftovers(&self, committed: Index) -> Result<(), DiskError> {
        let dropped =
            self.connection.with(|connection| crate::meta::get(connection, &super::values::DROPPED))?;
        let damage =
            self.connection.with(|connection| crate::meta::get(connection, &super::values::DAMAGE))?;
        let owed = damage.unwrap_or_default().owed.index;
        let mut leftovers = Vec::new();
        for position in self.chunks.after(committed)?.into_iter().chain(dropped.unwrap_or_default()) {
            // The file of an entry that is damaged, or was cut off, may be the last good copy.
            let is_needed = match unless_damaged(self.entry(position.index))? {
                Some(Some(entry)) => entry.position() == position && has_file(&entry),
                Some(None) => position.index <= owed,
                None => true,
            };
            leftovers.extend((!is_needed).then_some(position));
        }
        Ok(self.chunks.remove(leftovers)?)
    }

    /// The checksum of the entry at `index`, if there is one. It distinguishes this log from others.
    pub(crate) fn checksum(&self, index: Index) -> Result<Option<u32>, DiskError> {
        self.connection
            .with(|connection| at(connection, index, |row| row::decode_partly(row).and(Ok(row.get("crc")?))))
    }

    pub(crate) fn dir(&self) -> &Arc<DataDir> {
        &self.dir
    }

    /// Makes the reads in `read` share one transaction.
    pub(crate) fn in_transaction<T>(&self, read: impl FnOnce() -> T) -> Result<T, ReadError> {
        self.explain(self.connection.with(|connection| {
            let _transaction = connection.unchecked_transaction()?;
            Ok(read())
        }))
    }

    pub(crate) fn path(&self) -> &PathBuf {
        &self.path
    }

    /// Passes entries from `from` on to `each`, until that returns false.
    fn walk(&self, from: Index, mut each: impl FnMut(Entry, usize) -> bool) -> Result<(), DiskError> {
        self.connection.with(|connection| Self::walk_on(connection, from, |row| each(row.entry, row.size)))
    }

    pub(crate) fn walk_on(
        connection: &Connection,
        from: Index,
        mut each: impl FnMut(Decoded) -> bool,
    ) -> Result<(), DiskError> {
        // The rows and the end of the log must come from the same snapshot.
        let snapshot = connection.unchecked_transaction()?;
        let mut statement =
            snapshot.prepare_cached(&format!("SELECT {COLUMNS} FROM log WHERE idx >= ?1 ORDER BY idx"))?;
        let mut rows = statement.query([signed(from)])?;
        let mut next = from;
        let mut read = || {
            while let Some(row) = rows.next()? {
                let row = row::decode(row)?;
                if row.entry.index != next {
                    return Err(missing());
                }
                next += 1;
                if !each(row) {
                    return Ok(());
                }
            }
            // A damaged page can end a scan early.
            let last = unless_damaged(last(&snapshot))?.flatten();
            if last.is_some_and(|last| last.entry.index >= next) { Err(missing()) } else { Ok(()) }
        };
        let read = read();
        read.map_err(|error| error.of_entry(next))
    }

    fn explain<T>(&self, result: Result<T, DiskError>) -> Result<T, ReadError> {
        result.map_err(|error| ReadError::new(&self.path, &error))
    }
}

/// The entry at `index`, if there is one.
pub(crate) fn entry_at(connection: &Connection, index: Index) -> Result<Option<Entry>, DiskError> {
    at(connection, index, |row| Ok(row::decode(row)?.entry))
}

/// The row at `index`, even if its words are damaged.
pub(super) fn row_at(connection: &Connection, index: Index) -> Result<Option<Decoded>, DiskError> {
    at(connection, index, row::decode_partly)
}

/// Reads the row at `index`. Returns `None` only beyond the end of the log, because a hole is damage.
fn at<T>(
    connection: &Connection,
    index: Index,
    read: impl FnOnce(&rusqlite::Row<'_>) -> Result<T, DiskError>,
) -> Result<Option<T>, DiskError> {
    if index == 0 {
        return Ok(None);
    }
    let mut select =
        connection.prepare_cached(&format!("SELECT {COLUMNS} FROM log WHERE idx >= ?1 ORDER BY idx"))?;
    let mut rows = select.query([signed(index)])?;
    let found = rows.next().map_err(DiskError::from).and_then(|row| match row {
        Some(row) if row.get::<_, Index>(0)? != index => Err(missing()),
        row => row.map(read).transpose(),
    });
    found.map_err(|error| error.of_entry(index))
}

fn missing() -> DiskError {
    DiskError::damaged("it is missing")
}

/// The positions of the entries after `after` that may have a file.
pub(crate) fn chunks_after(connection: &Connection, after: Index) -> Result<Vec<Position>, DiskError> {
    let mut statement = connection.prepare_cached(&format!("SELECT {COLUMNS} FROM log WHERE idx > ?1"))?;
    let (mut rows, mut found) = (statement.query([signed(after)])?, Vec::new());
    while let Some(row) = rows.next()? {
        let entry = unless_damaged(row::decode_partly(row))?.map(|row| row.entry);
        found.extend(entry.filter(|entry| entry.chunk().is_some()).map(|entry| entry.position()));
    }
    Ok(found)
}

/// The last row, even if its words are damaged.
pub(crate) fn last(connection: &Connection) -> Result<Option<Decoded>, DiskError> {
    let mut statement =
        connection.prepare_cached(&format!("SELECT {COLUMNS} FROM log ORDER BY idx DESC LIMIT 1"))?;
    let mut rows = statement.query([])?;
    rows.next()?.map(row::decode_partly).transpose()
}
