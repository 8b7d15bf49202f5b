//! Opening connections to SQLite.

use std::fs::File;
use std::io::{self, Write};
use std::path::Path;
use std::time::Duration;

use rusqlite::config::DbConfig;
use rusqlite::{Connection, OpenFlags};

use crate::checkpoint::wal_bytes;
use crate::directory::{VIEWS, beside, with_companions};
use crate::disk_error::DiskError;
use crate::room::DiskSpace;

/// The size of a page of the databases.
pub(crate) const PAGE_BYTES: u64 = 4096;

/// How long a statement waits for another connection. Only opening and recovering can block each other: each file has one writer, and in
/// WAL mode readers and writers do not wait for each other.
const BUSY: Duration = Duration::from_secs(5);

/// How many prepared statements each connection keeps: more than there are.
const STATEMENTS: usize = 32;

/// What a commit waits for.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Durability {
    /// The disk.
    Synced,
    /// Nothing. A power cut may lose the last commits, but never a part of one. A killed process loses nothing.
    Ordered,
}

/// Opens an existing database for writing. [`crate::checkpoint`] makes the checkpoints. Closing the connection makes none, unless
/// [`checkpoint_on_close`] was called, so that a damaged or failing database stays as it is.
pub(crate) fn open_writable(path: &Path, durability: Durability) -> Result<Connection, DiskError> {
    let connection = open(path, OpenFlags::SQLITE_OPEN_READ_WRITE)?;
    let synchronous = match durability {
        Durability::Synced => "FULL",
        Durability::Ordered => "NORMAL",
    };
    connection.pragma_update(None, "synchronous", synchronous)?;
    connection.pragma_update(None, "wal_autocheckpoint", 0)?;
    // Uncommitted changes stay in memory, so that they can be read even if the disk is full.
    connection.pragma_update(None, "cache_spill", false)?;
    connection.pragma_update_and_check(None, "secure_delete", true, |_| Ok(()))?;
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true)?;
    Ok(connection)
}

/// Moves the whole WAL into the database, syncs that, and empties the WAL. Returns false if a reader is in the way for longer than the
/// connection waits.
fn empty_wal(connection: &Connection) -> Result<bool, DiskError> {
    let blocked: bool = connection.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |row| row.get(0))?;
    Ok(!blocked)
}

/// Empties the WAL, unless that would block the connection for longer than `wait`. Returns whether it is empty.
pub(crate) fn try_empty_wal(connection: &Connection, wait: Duration) -> Result<bool, DiskError> {
    within(connection, wait, || empty_wal(connection))
}

fn within<T>(
    connection: &Connection,
    wait: Duration,
    work: impl FnOnce() -> Result<T, DiskError>,
) -> Result<T, DiskError> {
    connection.busy_timeout(wait)?;
    let result = work();
    connection.busy_timeout(BUSY)?;
    result
}

/// Like [`try_empty_wal`], but the file keeps its old frames, and a commit that changes nothing begins it anew. That commit does so only
/// if no reader has come in the way since.
pub(crate) fn try_restart_wal(connection: &Connection, wait: Duration) -> Result<bool, DiskError> {
    let restart = || Ok(connection.query_row("PRAGMA wal_checkpoint(RESTART)", [], |row| row.get(0))?);
    if within(connection, wait, restart)? {
        return Ok(false);
    }
    let version: i32 = connection.pragma_query_value(None, "user_version", |row| row.get(0))?;
    connection.pragma_update(None, "user_version", version)?;
    Ok(true)
}

/// Moves the whole WAL into the database, and syncs both, so that everything read from then on is on the disk. The WAL then has its usual
/// length, and holds nothing. Nobody else may write to the database meanwhile.
///
/// If a process was killed during a sync, or a sync failed, its writes may be in the page cache only, where the next process reads them as
/// if they were stored. After a failed sync, not even a later one would write them again (Rebello et al. 2020, "Can Applications Recover
/// from fsync Failures?", §4). Only writing them anew does, which is what a checkpoint does.
///
/// If the disk has no room for that, only the WAL is synced. Data that was lost to a failed sync *and* a full disk is then found missing by
/// the mark at the next start.
pub(crate) fn secure(connection: &Connection, path: &Path) -> Result<(), DiskError> {
    match empty_wal(connection) {
        Ok(true) => reserve_wal(path),
        Ok(false) => {
            Err(io::Error::new(io::ErrorKind::ResourceBusy, "another program is reading it: stop it first")
                .into())
        }
        Err(error) if error.is_full() => {
            tracing::warn!(error = %error, "checkpoint failed: the disk is full");
            // Opening this file is safe: SQLite's locks, which closing a descriptor releases, are on the database and its index only.
            Ok(File::open(beside(path, "-wal"))?.sync_all()?)
        }
        Err(error) => Err(error),
    }
}

/// Fills an empty WAL with zeros up to its usual length, because a disk overwrites a file faster than it extends it. SQLite takes zeros for
/// the end of the WAL. If the disk is tight, the WAL stays empty.
fn reserve_wal(path: &Path) -> Result<(), DiskError> {
    let disk = DiskSpace::at(path)?;
    if disk.is_tight() {
        return Ok(());
    }
    let length = wal_bytes(disk.wal_frames()) as usize;
    let mut wal = File::options().append(true).open(beside(path, "-wal"))?;
    // Not `io::repeat`, which takes half a second for this in the unoptimised builds that tests start by the hundred.
    let block = [0; 8192];
    let mut starts = (0..length).step_by(block.len());
    let zeros = starts.try_for_each(|at| wal.write_all(&block[..block.len().min(length - at)]));
    match zeros.and_then(|()| wal.sync_all()).map_err(DiskError::from) {
        Err(error) if error.is_full() => Ok(wal.set_len(0)?),
        reserved => reserved,
    }
}

/// Makes the connection, if it is the last one, move the WAL into the database when it closes.
pub(crate) fn checkpoint_on_close(connection: &Connection) -> Result<(), DiskError> {
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, false)?;
    Ok(())
}

/// Opens an existing database for reading. This never writes to the file or its WAL, whatever they contain.
pub(crate) fn open_read_only(path: &Path) -> Result<Connection, DiskError> {
    let connection = open(path, OpenFlags::SQLITE_OPEN_READ_ONLY)?;
    // SQLite opens the WAL at the first read, by when the folder may be gone.
    connection.pragma_query_value(None, "schema_version", |_| Ok(()))?;
    Ok(connection)
}

/// Opens a database that nobody writes to, with what its WAL holds. Unlike [`open_read_only`], it neither creates nor changes a file
/// beside it, and it reads what is left of a truncated one.
pub(crate) fn open_untouched(path: &Path) -> Result<Connection, DiskError> {
    // SQLite takes a file of one byte for an empty one.
    let has_bytes = |file: &Path| file.metadata().is_ok_and(|file| file.len() > 1);
    // SQLite would create a missing WAL, and delete that of an empty database. It ignores the WAL of an immutable one.
    let mode =
        if has_bytes(path) && has_bytes(&beside(path, "-wal")) { "vfs=unix-none" } else { "immutable=1" };
    open_in_mode(path, mode)
}

/// Like [`open_untouched`], but ignores the WAL.
pub(crate) fn open_without_wal(path: &Path) -> Result<Connection, DiskError> {
    open_in_mode(path, "immutable=1")
}

fn open_in_mode(path: &Path, mode: &str) -> Result<Connection, DiskError> {
    let escaped: String =
        path.as_os_str().as_encoded_bytes().iter().map(|byte| format!("%{byte:02x}")).collect();
    let flags = OpenFlags::SQLITE_OPEN_READ_ONLY | OpenFlags::SQLITE_OPEN_URI;
    let connection = Connection::open_with_flags(format!("file:{escaped}?{mode}"), flags)?;
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, true)?;
    // Only with this setting does SQLite accept a file that is shorter than its header says.
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_WRITABLE_SCHEMA, true)?;
    // The index of the WAL is then in memory, not in `-shm`. A read-only file allows no such lock, but `unix-none` takes none.
    connection.pragma_update_and_check(None, "locking_mode", "exclusive", |_| Ok(()))?;
    distrust(&connection)?;
    Ok(connection)
}

/// Creates a new database.
pub(crate) fn create(path: &Path) -> Result<Connection, DiskError> {
    let connection = open(path, OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_CREATE)?;
    connection.pragma_update_and_check(None, "journal_mode", "wal", |_| Ok(()))?;
    connection.pragma_update(None, "synchronous", "FULL")?;
    Ok(connection)
}

/// Creates a database that is one file, without a journal in which erased data would stay. Commits are synced, but a crash may damage it.
pub(crate) fn create_disposable(path: &Path) -> Result<Connection, DiskError> {
    let connection = open(path, OpenFlags::SQLITE_OPEN_READ_WRITE | OpenFlags::SQLITE_OPEN_CREATE)?;
    connection.pragma_update_and_check(None, "journal_mode", "memory", |_| Ok(()))?;
    connection.pragma_update(None, "synchronous", "FULL")?;
    connection.pragma_update_and_check(None, "secure_delete", true, |_| Ok(()))?;
    Ok(connection)
}

/// Deletes the files of a database, as far as they exist.
pub(crate) fn remove(path: &Path) -> io::Result<()> {
    for file in with_companions(path) {
        match std::fs::remove_file(file) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
    }
    Ok(())
}

/// The size of a database in bytes, including the pages that are only in its WAL so far.
pub(crate) fn size(connection: &Connection) -> Result<u64, DiskError> {
    let number = |name| connection.pragma_query_value(None, name, |row| row.get::<_, u64>(0));
    Ok(number("page_count")? * number("page_size")?)
}

/// The same without its free pages.
pub(crate) fn used_size(connection: &Connection) -> Result<u64, DiskError> {
    let free: u64 = connection.pragma_query_value(None, "freelist_count", |row| row.get(0))?;
    Ok(size(connection)?.saturating_sub(free * PAGE_BYTES))
}

fn open(path: &Path, flags: OpenFlags) -> Result<Connection, DiskError> {
    // Rust's borrow rules keep each connection on one thread at a time, so SQLite's own mutexes would be wasted work.
    let flags = flags | OpenFlags::SQLITE_OPEN_NO_MUTEX;
    let connection = if path.ends_with(VIEWS) {
        crate::views::vfs::open(path, flags)?
    } else {
        Connection::open_with_flags(path, flags)?
    };
    connection.busy_timeout(BUSY)?;
    connection.set_prepared_statement_cache_capacity(STATEMENTS);
    // Otherwise SQLite plans a statement anew for each value of some parameters, which takes longer than running it.
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_QPSG, true)?;
    // Before a statement changes many rows, SQLite saves the old ones. By default it does that in a file outside the data directory, which
    // it deletes, texts included, without overwriting it.
    connection.pragma_update(None, "temp_store", "MEMORY")?;
    // On macOS a plain fsync leaves the data in the drive's cache. Other systems ignore these two.
    connection.pragma_update(None, "fullfsync", true)?;
    connection.pragma_update(None, "checkpoint_fullfsync", true)?;
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_DEFENSIVE, true)?;
    distrust(&connection)?;
    Ok(connection)
}

/// The file is only data: nothing in it is executed, and oversized cells are noticed when a page is read.
fn distrust(connection: &Connection) -> Result<(), DiskError> {
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_TRUSTED_SCHEMA, false)?;
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_TRIGGER, false)?;
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_ENABLE_VIEW, false)?;
    connection.pragma_update(None, "cell_size_check", true)?;
    Ok(())
}

/// A number that SQLite stores, which is signed. Indices, epochs and clocks stay far below the limit.
pub(crate) fn signed(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}
