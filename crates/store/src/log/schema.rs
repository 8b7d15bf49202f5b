//! The tables of `log.db`, and the migrations between their versions.

use papo_protocol::log::Vote;
use rusqlite::Connection;

use super::row::Stamp;
use super::{values, version};
use crate::disk_error::DiskError;
use crate::meta;

/// The application id, by which `file` and similar tools recognise the database: "Papo".
pub(crate) const APPLICATION: u32 = u32::from_be_bytes(*b"Papo");

/// A change from one version of the tables to the next, within a transaction.
pub(crate) type Migration = fn(&Connection) -> Result<(), DiskError>;

/// All migrations so far: the one at position `n` leads from version `n` to `n + 1`, and version 0 is an empty file. A released migration
/// is never changed; a further one changes its results.
///
/// They run at the start, while the upgrade can still be rolled back. So they only add what the release before can ignore: a table, or a
/// column with a default. A [`StoppedLog`](crate::StoppedLog) runs none, and must read the rows of every version.
///
/// Until the upgrade is finished, a new table or column must hold no users' texts, because the release before could not erase them.
/// Extend `LogCopy` too, which refuses a log with later migrations.
pub(crate) const MIGRATIONS: &[Migration] = &[found];

/// The version that `migrations` lead to.
pub(crate) fn latest(migrations: &[Migration]) -> u32 {
    u32::try_from(migrations.len()).expect("there are few migrations")
}

/// Runs the migrations from version `from` on, all in one transaction.
pub(crate) fn migrate(
    connection: &mut Connection,
    from: u32,
    migrations: &[Migration],
) -> Result<(), DiskError> {
    let transaction = connection.transaction()?;
    for step in migrations.iter().skip(from as usize) {
        step(&transaction)?;
    }
    if latest(migrations) > 1 {
        meta::put(&transaction, &values::MIGRATED, &latest(migrations))?;
    }
    transaction.commit()?;
    Ok(())
}

fn found(connection: &Connection) -> Result<(), DiskError> {
    connection.execute_batch(meta::TABLE)?;
    connection.execute_batch(
        "CREATE TABLE log (
             idx INTEGER PRIMARY KEY,
             epoch INTEGER NOT NULL,
             lamport INTEGER NOT NULL,
             time INTEGER NOT NULL,
             batch INTEGER NOT NULL,
             committed INTEGER NOT NULL,
             body BLOB NOT NULL,
             crc INTEGER NOT NULL,
             words BLOB NOT NULL
         ) STRICT;",
    )?;
    connection.pragma_update(None, "application_id", APPLICATION)?;
    meta::put(connection, &values::SCHEMA, &version::FIRST)?;
    values::put_vote(connection, &Vote::default())?;
    meta::put(connection, &values::STAMP, &Stamp::default())
}
