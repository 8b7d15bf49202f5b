//! Opening `views.db`, or creating it again.

use std::path::Path;

use papo_protocol::log::Index;
use rusqlite::Connection;
use serde::{Deserialize, Serialize};

use crate::directory::DataDir;
use crate::disk_error::DiskError;
use crate::error::OpenError;
use crate::log::LogReader;
use crate::meta::{self, Key};
use crate::sqlite::{self, Durability};

/// The version of the tables. There are no migrations: tables of another version are deleted.
const SCHEMA: u32 = 13;

/// The page cache, in KiB. Each list grows at an end of its own, so an import touches thousands of pages again and again.
pub(super) const CACHE_KIB: i32 = 8192;

const STATE: Key<State> = Key::new("state");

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

/// How far the views are complete, and to which log they belong.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct State {
    schema: u32,
    pub(super) applied: Index,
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
}

/// Opens the views of the log that `log` reads, or creates empty ones if none of that log exist.
pub(crate) fn open(dir: &DataDir, log: &LogReader) -> Result<OpenedViews, OpenError> {
    let path = dir.views();
    let explain = |error: DiskError| OpenError::new(&path, &error);
    let mut committed = 0;
    if path.try_exists().map_err(|error| OpenError::io(&path, error))? {
        let reason = match open_existing(&path, log) {
            Ok(Some((connection, State { schema: SCHEMA, applied, .. }))) => {
                return Ok(OpenedViews { connection, applied, committed: applied });
            }
            Ok(Some((_, state))) => {
                committed = state.applied;
                "they belong to another version".to_owned()
            }
            Ok(None) => "they belong to another log".to_owned(),
            Err(error) if error.is_corrupt() => error.to_string(),
            Err(error) => return Err(explain(error)),
        };
        tracing::warn!(path = %path.display(), reason, "rebuilding the views");
    }
    sqlite::remove(&path).map_err(|error| OpenError::io(&path, error))?;
    Ok(OpenedViews { connection: create(&path).map_err(explain)?, applied: 0, committed })
}

/// Records that the views are complete up to `applied`.
pub(super) fn note_applied(
    connection: &Connection,
    log: &LogReader,
    applied: Index,
) -> Result<(), DiskError> {
    let first = log.checksum(1)?;
    let last = log.checksum(applied)?;
    let (Some(first), Some(last)) = (first, last) else {
        return Err(DiskError::damaged(format!("entry {applied} was applied but is not in the log")));
    };
    meta::put(connection, &STATE, &State { schema: SCHEMA, applied, first, last })
}

/// Returns `None` if the views are of another log.
fn open_existing(path: &Path, log: &LogReader) -> Result<Option<(Connection, State)>, DiskError> {
    let connection = connect(path)?;
    let state = meta::require(&connection, &STATE)?;
    let fits = state.applied == 0
        || log.checksum(1)? == Some(state.first) && log.checksum(state.applied)? == Some(state.last);
    Ok(fits.then_some((connection, state)))
}

fn create(path: &Path) -> Result<Connection, DiskError> {
    let mut connection = sqlite::create(path)?;
    let transaction = connection.transaction()?;
    transaction.execute_batch(meta::TABLE)?;
    transaction.execute_batch(TABLES)?;
    meta::put(&transaction, &STATE, &State { schema: SCHEMA, ..State::default() })?;
    transaction.commit()?;
    drop(connection);
    connect(path)
}

fn connect(path: &Path) -> Result<Connection, DiskError> {
    let connection = sqlite::open_writable(path, Durability::Ordered)?;
    connection.pragma_update(None, "cache_size", -CACHE_KIB)?;
    Ok(connection)
}
