//! Opening `views.db`, or creating it again.

use std::path::Path;

use papo_protocol::log::Index;
use rusqlite::Connection;
use serde::{Deserialize, Serialize};

use super::identity::LogIdentity;
use crate::directory::DataDir;
use crate::disk_error::DiskError;
use crate::error::OpenError;
use crate::log::LogReader;
use crate::meta::{self, Key};
use crate::sqlite::{self, Durability};

/// The version of the tables. There are no migrations: tables of another version are deleted.
const SCHEMA: u32 = 15;

/// The page cache, in KiB. Each list grows at an end of its own, so an import touches thousands of pages again and again.
pub(super) const CACHE_KIB: i32 = 8192;

const STATE: Key<State> = Key::new("state");
const IDENTITY: Key<LogIdentity> = Key::new("log");

pub(super) const TABLES: &str = "
    CREATE TABLE lists (
        kind INTEGER NOT NULL,
        one INTEGER NOT NULL,
        other INTEGER NOT NULL,
        idx INTEGER NOT NULL,
        value INTEGER NOT NULL,
        emoji TEXT,
        crc INTEGER NOT NULL,
        PRIMARY KEY (kind, one, other, idx)
    ) STRICT, WITHOUT ROWID;
    CREATE TABLE records (idx INTEGER PRIMARY KEY, crc INTEGER NOT NULL) STRICT;";

/// How far the views are complete. Every release reads this, so its checksums tell views of other versions from those of other logs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct State {
    schema: u32,
    applied: Index,
    /// The checksum of the log's first entry.
    first: u32,
    /// The checksum of the entry at `applied`.
    last: u32,
}

/// `views.db`, open for writing.
#[derive(Debug)]
pub(crate) struct OpenedViews {
    pub(crate) connection: Connection,
    pub(crate) applied: Index,
    /// How far the log is known to be committed. Views of another version show that too.
    pub(crate) committed: Index,
    pub(super) identity: LogIdentity,
}

/// What a start has found.
enum Existing {
    Usable(OpenedViews),
    Unusable { reason: String, committed: Index },
}

/// Opens the views of the log that `log` reads, or creates empty ones if none of that log exist.
pub(crate) fn open(dir: &DataDir, log: &LogReader) -> Result<OpenedViews, OpenError> {
    let path = dir.views();
    let explain = |error: DiskError| OpenError::new(&path, &error);
    let mut committed = 0;
    if path.try_exists().map_err(|error| OpenError::io(&path, error))? {
        let reason = match open_existing(&path, log) {
            Ok(Existing::Usable(opened)) => return Ok(opened),
            Ok(Existing::Unusable { reason, committed: known }) => {
                committed = known;
                reason
            }
            Err(error) if error.is_corrupt() => format!("they are damaged: {error}"),
            Err(error) => return Err(explain(error)),
        };
        tracing::warn!(path = %path.display(), reason, "rebuilding the views");
    }
    Ok(OpenedViews { committed, ..recreate(&path).map_err(explain)? })
}

/// Records that the views are complete up to `applied`.
pub(super) fn note_applied(
    connection: &Connection,
    log: &LogReader,
    applied: Index,
    identity: LogIdentity,
) -> Result<(), DiskError> {
    let [first, last] = checksums(log, applied).unwrap_or_default();
    meta::put(connection, &STATE, &State { schema: SCHEMA, applied, first, last })?;
    meta::put(connection, &IDENTITY, &identity)
}

/// The checksums for a [`State`], if both entries can be read.
fn checksums(log: &LogReader, applied: Index) -> Option<[u32; 2]> {
    Some([log.checksum(1).ok()??, log.checksum(applied).ok()??])
}

fn open_existing(path: &Path, log: &LogReader) -> Result<Existing, DiskError> {
    let unusable = |reason: &str, committed| Ok(Existing::Unusable { reason: reason.to_owned(), committed });
    // The pages of other versions may have no checksums.
    let State { schema, applied, first, last } = meta::require(&sqlite::open_untouched(path)?, &STATE)?;
    if schema != SCHEMA {
        let committed = if checksums(log, applied) == Some([first, last]) { applied } else { 0 };
        return unusable("they belong to another version", committed);
    }
    // SQLite drops the end of a damaged WAL silently. If a checkpoint had copied that end, the rest would hide newer pages.
    let checkpointed = sqlite::open_without_wal(path).and_then(|file| meta::require(&file, &STATE));
    if checkpointed.is_ok_and(|state| state.applied > applied) {
        return Err(DiskError::damaged("their WAL has lost its end"));
    }
    let connection = connect(path)?;
    let identity = meta::require(&connection, &IDENTITY)?;
    if !identity.fits(log, applied)? {
        return unusable("they belong to another log", 0);
    }
    Ok(Existing::Usable(OpenedViews { connection, applied, committed: applied, identity }))
}

/// Replaces the views by empty ones.
pub(super) fn recreate(path: &Path) -> Result<OpenedViews, DiskError> {
    sqlite::remove(path)?;
    let (mut connection, identity) = (sqlite::create(path)?, LogIdentity::default());
    let transaction = connection.transaction()?;
    transaction.execute_batch(meta::TABLE)?;
    transaction.execute_batch(TABLES)?;
    meta::put(&transaction, &STATE, &State { schema: SCHEMA, ..State::default() })?;
    meta::put(&transaction, &IDENTITY, &identity)?;
    transaction.commit()?;
    drop(connection);
    Ok(OpenedViews { connection: connect(path)?, applied: 0, committed: 0, identity })
}

fn connect(path: &Path) -> Result<Connection, DiskError> {
    let connection = sqlite::open_writable(path, Durability::Ordered)?;
    connection.pragma_update(None, "cache_size", -CACHE_KIB)?;
    Ok(connection)
}
