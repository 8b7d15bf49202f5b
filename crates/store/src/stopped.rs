//! Reads the log of a stopped servidor as far as that is possible, and changes nothing in its directory.

use std::fs::{self, File, TryLockError};
use std::io;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::{Blob, DamageRecord, Entry, Index, Position, StoredEntry};
use papo_protocol::voters::DiskId;
use rusqlite::Connection;

use crate::directory::{FILES, LOCK, LOG, MARK, NOTE, beside};
use crate::disk_error::DiskError;
use crate::error::{OpenError, ReadError};
use crate::log::{Chunks, LogReader, Stamp, last, readable, values};
use crate::mark::Mark;
use crate::note::Note;
use crate::{meta, sqlite};

/// The log in a data directory. No servidor can start there until this is dropped.
#[derive(Debug)]
pub struct StoppedLog {
    connection: Connection,
    dir: PathBuf,
    /// The highest that has been read.
    stamp: Stamp,
    note: Option<Note>,
    damage: DamageRecord,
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
        let disk = meta::require(&connection, &values::DISK).ok();
        let note = Note::read(&dir.join(NOTE)).filter(|note| disk.is_none_or(|disk| disk == note.disk));
        let damage = meta::require(&connection, &values::DAMAGE).unwrap_or_default();
        Ok(Self { connection, dir: dir.to_owned(), stamp, note, damage, _lock: lock })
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

    /// An index beyond which no entry can be read.
    pub fn last_index(&self) -> Index {
        let noted = self.note.as_ref().map_or(0, |note| note.last.index);
        readable::bound(&self.connection, noted).unwrap_or(noted)
    }

    /// Passes what can be read of the entries in `range` to `each`, in order, until that returns false. An entry whose text was lost
    /// is not whole.
    pub fn copies(&mut self, range: RangeInclusive<Index>, mut each: impl FnMut(StoredEntry) -> bool) {
        let (first, last) = range.into_inner();
        let bound = self.last_index();
        // What the disk refuses to read counts as damaged.
        let _ = readable::walk(&self.connection, first.max(1)..=last.min(bound), |_, row| {
            self.stamp = self.stamp.max(row.stamp);
            let is_whole = row.is_whole && !self.damage.lost_texts.contains(&row.entry.index);
            Ok(each(StoredEntry { entry: Arc::new(row.entry), is_whole }))
        });
    }

    /// The last position that the disk is known to have had. It may lie beyond the last row that can be read.
    pub fn end(&self) -> Option<Position> {
        let last = last(&self.connection).ok().flatten();
        let batch = last.as_ref().map_or(0, |last| last.stamp.batch).max(self.stamp.batch);
        let noted = self.note.as_ref().filter(|note| note.batch >= batch || last.is_none());
        let ends = noted.into_iter().flat_map(|note| [note.last, note.owed]).chain([self.damage.owed]);
        ends.chain(last.map(|last| last.entry.position())).max().filter(|end| end.index > 0)
    }

    /// The identity of the disk.
    pub fn disk(&self) -> Option<DiskId> {
        meta::require(&self.connection, &values::DISK).ok().or(self.note.as_ref().map(|note| note.disk))
    }

    /// The identity of the disk in a data directory, even while its servidor runs.
    pub fn noted_disk(dir: &Path) -> Option<DiskId> {
        Note::read(&dir.join(NOTE)).map(|note| note.disk)
    }

    /// The last known names and addresses of the other servidores.
    pub fn peers(&self) -> Vec<(String, String)> {
        meta::require(&self.connection, &values::PEERS).unwrap_or_default()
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
        let has = last(&self.connection).ok().flatten().map(|last| last.entry.position());
        if durable.is_some_and(|durable| durable > self.stamp.batch) || self.end() > has {
            let lost = DiskError::damaged("its end, or its WAL, was lost");
            return Err(ReadError::new(&self.dir.join(LOG), &lost));
        }
        Ok(())
    }

    /// Reads and checks the bytes of an entry's chunk in a data directory.
    ///
    /// # Errors
    /// If they are missing or damaged.
    pub fn bytes(dir: &Path, entry: &Entry) -> Result<Blob, ReadError> {
        Chunks::new(dir.join(FILES)).read(entry).map_err(|error| ReadError::Chunk(error.to_string()))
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
