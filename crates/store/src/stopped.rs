//! Reads the log of a stopped servidor as far as that is possible, and changes nothing in its directory.

use std::fs::{self, File, TryLockError};
use std::io;
use std::path::{Path, PathBuf};

use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::{Blob, Entry, Index};
use rusqlite::Connection;

use crate::directory::{FILES, LOCK, LOG, MARK, beside};
use crate::disk_error::DiskError;
use crate::error::{OpenError, ReadError};
use crate::log::{Chunks, LogReader, Stamp, values};
use crate::mark::Mark;
use crate::{meta, sqlite};

/// After this many failed reads in a row, [`StoppedLog::scan_past_damage`] has looked millions of entries ahead.
const MAX_MISSES: Index = 800;

/// The log in a data directory. No servidor can start there until this is dropped.
#[derive(Debug)]
pub struct StoppedLog {
    connection: Connection,
    dir: PathBuf,
    /// The highest that has been read.
    stamp: Stamp,
    _lock: Option<File>,
}

impl StoppedLog {
    /// Whether a directory has a log, in whatever condition.
    pub fn is_in(dir: &Path) -> bool {
        dir.join(LOG).is_file()
    }

    /// Opens the log, which may be damaged or on a read-only disk.
    ///
    /// # Errors
    /// If a servidor is using it, a later release wrote it, or its files cannot be opened.
    pub fn open(dir: &Path) -> Result<Self, OpenError> {
        let lock = share_lock(dir)?;
        let path = dir.join(LOG);
        // SQLite does not say why it cannot open a file.
        for file in [&path, &beside(&path, "-wal")].into_iter().filter(|file| file.exists()) {
            File::open(file).map_err(|error| OpenError::io(file, error))?;
        }
        let connection = sqlite::open_untouched(&path).map_err(|error| OpenError::new(&path, &error))?;
        // The entries can be read even if these values are damaged.
        if let Ok(found) = meta::require(&connection, &values::SCHEMA)
            && found > CLUSTER_VERSION
        {
            return Err(OpenError::NewerSchema { path, found, known: CLUSTER_VERSION });
        }
        let stamp = meta::require(&connection, &values::STAMP).unwrap_or_default();
        Ok(Self { connection, dir: dir.to_owned(), stamp, _lock: lock })
    }

    /// The database, for the reader of an earlier format.
    pub const fn connection(&self) -> &Connection {
        &self.connection
    }

    /// Passes the entries from `from` on to `each`, without the bytes of chunks, until that returns false.
    ///
    /// # Errors
    /// At the first entry that cannot be read. Those before it are sound.
    pub fn scan(&mut self, from: Index, mut each: impl FnMut(Entry) -> bool) -> Result<(), ReadError> {
        let walked = LogReader::walk_on(&self.connection, from, |row| {
            self.stamp = self.stamp.max(row.stamp);
            each(row.entry)
        });
        walked.map_err(|error| ReadError::new(&self.dir.join(LOG), &error))
    }

    /// Like [`StoppedLog::scan`], but skips what cannot be read.
    pub fn scan_past_damage(&mut self, from: Index, mut each: impl FnMut(Entry) -> bool) {
        let mut next = from;
        let mut misses = 0;
        let mut skipped = 0;
        while misses < MAX_MISSES {
            let scanned = self.scan(next + skipped, |entry| {
                next = entry.index + 1;
                misses = 0;
                skipped = 0;
                each(entry)
            });
            if scanned.is_ok() {
                return;
            }
            misses += 1;
            // The steps grow, because a damaged file may not show where the log ends.
            skipped += 1 + skipped / 64;
        }
    }

    /// A lower bound of the committed index, by what has been scanned.
    pub const fn committed(&self) -> Index {
        self.stamp.committed
    }

    /// Checks, after a scan to the end, that the servidor had stored nothing more.
    ///
    /// # Errors
    /// If it had, or if the mark that would show it is damaged.
    pub fn check_end(&self) -> Result<(), ReadError> {
        let mark = self.dir.join(MARK);
        let durable = Mark::read(&mark).map_err(|error| ReadError::new(&mark, &error))?;
        if durable.is_some_and(|durable| durable > self.stamp.batch) {
            let lost = DiskError::damaged("its end, or its WAL, was lost");
            return Err(ReadError::new(&self.dir.join(LOG), &lost));
        }
        Ok(())
    }

    /// Reads and checks the bytes of an entry's chunk.
    ///
    /// # Errors
    /// If they are missing or damaged.
    pub fn bytes(&self, entry: &Entry) -> Result<Blob, ReadError> {
        Chunks::new(self.dir.join(FILES)).read(entry).map_err(|error| ReadError::Chunk(error.to_string()))
    }
}

/// A copy of a directory may lack the file, and then no servidor runs there.
fn share_lock(dir: &Path) -> Result<Option<File>, OpenError> {
    let path = dir.join(LOCK);
    let failed = |error: io::Error| OpenError::io(&path, error);
    if !fs::exists(&path).map_err(failed)? {
        return Ok(None);
    }
    let file = File::open(&path).map_err(failed)?;
    match file.try_lock_shared() {
        Ok(()) => Ok(Some(file)),
        Err(TryLockError::WouldBlock) => Err(OpenError::AlreadyInUse { dir: dir.to_owned() }),
        Err(TryLockError::Error(error)) => Err(failed(error)),
    }
}
