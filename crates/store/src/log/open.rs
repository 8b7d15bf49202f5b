//! Opening `log.db`: checks come before changes.
//!
//! All checks use a read-only connection, which leaves the file and its WAL as they are, so that a damaged database is not changed. A new
//! database is created under another name, and renamed when it is complete. So an existing `log.db` is always a complete one, and an empty
//! file in its place is damage, not a new disk.

use std::fs;
use std::path::Path;

use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::{ClusterId, DamageRecord, Position, Vote};
use papo_protocol::voters::DiskId;
use rusqlite::{Connection, OptionalExtension};

use super::readable::unless_damaged;
use super::reader::{last, row_at};
use super::row::Stamp;
use super::schema::{self, MIGRATIONS, Migration};
use super::values;
use crate::directory::{DataDir, beside, with_companions};
use crate::disk_error::DiskError;
use crate::error::OpenError;
use crate::mark::Mark;
use crate::meta;
use crate::note::{Note, cluster_of};
use crate::sqlite::{self, Durability};

/// `log.db`, open for writing, and what was found in it.
#[derive(Debug)]
pub(crate) struct OpenLog {
    pub(crate) connection: Connection,
    pub(crate) mark: Mark,
    pub(crate) is_new: bool,
    pub(crate) found: LogHeader,
}

/// The values found in the database.
#[derive(Debug)]
pub(crate) struct LogHeader {
    pub(crate) disk: DiskId,
    pub(crate) vote: Vote,
    pub(crate) last: Position,
    pub(crate) stamp: Stamp,
    pub(crate) peers: Vec<(String, String)>,
    pub(crate) damage: DamageRecord,
    pub(crate) cluster: Option<ClusterId>,
}

/// Opens the log of a data directory, or creates it if there is none.
pub(crate) fn open(dir: &DataDir) -> Result<OpenLog, OpenError> {
    open_with(dir, MIGRATIONS)
}

fn open_with(dir: &DataDir, migrations: &[Migration]) -> Result<OpenLog, OpenError> {
    let path = dir.log();
    let explain = |error| OpenError::new(&path, &error);
    let is_new = !path.try_exists().map_err(|error| OpenError::io(&path, error))?;
    if is_new {
        create(dir, migrations).map_err(explain)?;
    }
    let version = inspect(dir, migrations)?;
    let mut connection = sqlite::open_writable(&path, Durability::Synced).map_err(explain)?;
    if connection.is_readonly("main").map_err(|error| explain(error.into()))? {
        return Err(OpenError::NotWritable { path, detail: "it is read-only".to_owned() });
    }
    if version < schema::latest(migrations) {
        schema::migrate(&mut connection, version, migrations).map_err(explain)?;
    }
    let mut found = look(&connection).map_err(explain)?;
    if found.cluster.is_none() && found.last.index > 0 {
        found.cluster =
            Note::read(&dir.note()).filter(|note| note.disk == found.disk).and_then(|note| note.cluster);
    }
    let mark = Mark::open(&dir.mark(), found.stamp.batch, found.damage.owed > found.last)
        .map_err(|error| OpenError::io(&dir.mark(), error))?;
    Ok(OpenLog { connection, mark, is_new, found })
}

fn create(dir: &DataDir, migrations: &[Migration]) -> Result<(), DiskError> {
    let path = dir.log();
    let wal = beside(&path, "-wal");
    if fs::metadata(&wal).is_ok_and(|wal| wal.len() > 0) {
        return Err(DiskError::damaged(format!("it is missing, but {} still exists", wal.display())));
    }
    let unfinished = beside(&path, ".new");
    for leftover in with_companions(&unfinished).iter().chain(&with_companions(&path)) {
        remove(leftover)?;
    }
    remove(&dir.mark())?;
    remove(&dir.note())?;
    dir.snapshot().discard();
    let mut connection = sqlite::create(&unfinished)?;
    schema::migrate(&mut connection, 0, migrations)?;
    meta::put(&connection, &values::DISK, &draw_disk_id())?;
    // Closing the last connection moves everything from the WAL into the file, and syncs it.
    connection.close().map_err(|(_, error)| error)?;
    fs::rename(&unfinished, &path)?;
    dir.sync()?;
    Ok(())
}

pub(super) fn remove(path: &Path) -> Result<(), DiskError> {
    match fs::remove_file(path) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => Err(error.into()),
        _ => Ok(()),
    }
}

pub(super) fn draw_disk_id() -> DiskId {
    // 0 is excluded, because it looks like "none".
    DiskId(getrandom::u64().expect("the system has random numbers").max(1))
}

/// Checks the database without changing anything, and returns the version of its tables.
fn inspect(dir: &DataDir, migrations: &[Migration]) -> Result<u32, OpenError> {
    let path = dir.log();
    let explain = |error| OpenError::new(&path, &error);
    let connection = sqlite::open_read_only(&path).map_err(explain)?;
    let version = version(&connection).map_err(explain)?;
    let known = CLUSTER_VERSION;
    if version > known {
        return Err(OpenError::NewerSchema { path, found: version, known });
    }
    // It reads the whole file. Whoever finds the snapshot unusable makes up for it.
    if !dir.snapshot().has_state() {
        check_structure(&connection).map_err(explain)?;
    }
    let migrated = meta::get(&connection, &values::MIGRATED).map_err(explain)?.unwrap_or(1);
    let batch = if migrated < schema::latest(migrations) {
        batch_before_migration(&connection).map_err(explain)?
    } else {
        let found = look(&connection).map_err(explain)?;
        check_note(dir, &found).map_err(explain)?;
        found.stamp.batch
    };
    match Mark::read(&dir.mark()).map_err(|error| OpenError::new(&dir.mark(), &error))? {
        Some(durable) if durable > batch => Err(explain(DiskError::damaged(format!(
            "it ends with batch {batch}, but batch {durable} was stored: its end, or its WAL, was lost"
        )))),
        Some(_) => Ok(migrated),
        None => {
            if batch > 0 && !dir.note().exists() {
                tracing::warn!(path = %dir.mark().display(), "missing: this start cannot detect whether the log has lost its end");
            }
            Ok(migrated)
        }
    }
}

/// The note shows more than the mark: the loss of some rows of the last batch, or of a vote.
fn check_note(dir: &DataDir, found: &LogHeader) -> Result<(), DiskError> {
    let Some(note) = Note::read(&dir.note()).filter(|note| note.disk == found.disk) else { return Ok(()) };
    if note.shows_more_than(found.stamp.batch, found.last, found.vote.epoch, found.damage.owed) {
        let (had, has) = (note.last.index, found.last.index);
        return Err(DiskError::damaged(format!(
            "it had {had} entries, and has {has}: its end, or its WAL, was lost"
        )));
    }
    Ok(())
}

/// The number of the last batch. Whole rows cannot be read yet, since they may lack today's columns.
fn batch_before_migration(connection: &Connection) -> Result<u64, DiskError> {
    let by_entry =
        connection.query_row("SELECT batch FROM log ORDER BY idx DESC LIMIT 1", [], |row| row.get(0));
    Ok(meta::require(connection, &values::STAMP)?.batch.max(by_entry.optional()?.unwrap_or(0)))
}

fn version(connection: &Connection) -> Result<u32, DiskError> {
    let application: u32 = connection.pragma_query_value(None, "application_id", |row| row.get(0))?;
    if application != schema::APPLICATION {
        return Err(DiskError::damaged("it is not a Papo database"));
    }
    let journal: String = connection.pragma_query_value(None, "journal_mode", |row| row.get(0))?;
    if journal != "wal" {
        return Err(DiskError::damaged(format!("its journal mode is {journal}")));
    }
    meta::require(connection, &values::SCHEMA)
}

/// Makes SQLite check the structure of its pages. Writing relies on that structure, and reading does not reveal damage to it. This takes a
/// third of a second for a million messages.
pub(super) fn check_structure(connection: &Connection) -> Result<(), DiskError> {
    let verdict: String = connection.query_row("PRAGMA quick_check(1)", [], |row| row.get(0))?;
    if verdict == "ok" { Ok(()) } else { Err(DiskError::damaged(verdict)) }
}

fn look(connection: &Connection) -> Result<LogHeader, DiskError> {
    meta::check(connection)?;
    let last = last(connection)?;
    let by_entry = last.as_ref().map(|last| last.stamp).unwrap_or_default();
    let last = last.map(|last| last.entry.position()).unwrap_or_default();
    let stamp = by_entry.max(meta::require(connection, &values::STAMP)?);
    let first = unless_damaged(row_at(connection, 1))?.flatten();
    Ok(LogHeader {
        disk: meta::require(connection, &values::DISK)?,
        vote: values::vote(connection)?,
        last,
        // Other entries may come in the place of a lost end.
        stamp: Stamp { committed: stamp.committed.min(last.index), ..stamp },
        peers: meta::get(connection, &values::PEERS)?.unwrap_or_default(),
        damage: meta::get(connection, &values::DAMAGE)?.unwrap_or_default(),
        cluster: first.and_then(|first| cluster_of(&first.entry.payload)),
    })
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::log::LogReader;
    use crate::writer::test_support::store;

    /// A change that a later version might make.
    fn add_a_table(connection: &Connection) -> Result<(), DiskError> {
        Ok(connection.execute_batch("CREATE TABLE later (idx INTEGER PRIMARY KEY) STRICT")?)
    }

    fn fail(connection: &Connection) -> Result<(), DiskError> {
        connection.execute_batch("DROP TABLE log")?;
        Err(DiskError::damaged("this migration fails"))
    }

    fn later() -> Vec<Migration> {
        MIGRATIONS.iter().copied().chain([add_a_table as Migration]).collect()
    }

    fn claim(path: &Path) -> Arc<DataDir> {
        DataDir::claim(path).expect("nobody else has it")
    }

    /// A log of the first version, with ten entries.
    fn first_version(dir: &DataDir) -> DiskId {
        let mut opened = open_with(dir, &MIGRATIONS[..1]).expect("it is made");
        store(&mut opened, 10);
        opened.found.disk
    }

    #[test]
    fn a_log_of_the_first_version_is_migrated_without_loss() {
        let temporary = tempfile::tempdir().expect("there is room");
        let dir = claim(temporary.path());
        let disk = first_version(&dir);
        for _ in 0..2 {
            let opened = open_with(&dir, &later()).expect("it is migrated");
            assert!(!opened.is_new);
            assert_eq!((opened.found.disk, opened.found.last.index), (disk, 10));
            opened.connection.execute_batch("SELECT idx FROM later").expect("the migration was made");
        }
        assert_eq!(
            LogReader::open(&dir).expect("it opens").read(1, 100, usize::MAX).expect("it reads").len(),
            10
        );
    }

    #[test]
    fn a_column_is_added_before_it_is_selected() {
        let temporary = tempfile::tempdir().expect("there is room");
        let dir = claim(temporary.path());
        first_version(&dir);
        // As if `committed` were new in this release.
        let older = open(&dir).expect("it opens");
        older.connection.execute_batch("ALTER TABLE log DROP COLUMN committed").expect("it is there");
        drop(older);
        let add: Migration = |connection| {
            Ok(connection.execute_batch("ALTER TABLE log ADD committed INTEGER NOT NULL DEFAULT 0")?)
        };
        let opened = open_with(&dir, &[MIGRATIONS, &[add]].concat()).expect("it is migrated");
        assert_eq!(opened.found.last.index, 10);
    }

    #[test]
    fn a_migration_alone_does_not_prevent_a_rollback() {
        let temporary = tempfile::tempdir().expect("there is room");
        let dir = claim(temporary.path());
        first_version(&dir);
        for migrations in [&later(), MIGRATIONS, &later()] {
            assert_eq!(open_with(&dir, migrations).expect("it opens").found.last.index, 10);
        }
    }

    #[test]
    fn a_log_of_a_later_version_is_refused_and_unchanged() {
        let temporary = tempfile::tempdir().expect("there is room");
        let dir = claim(temporary.path());
        let opened = open_with(&dir, &later()).expect("it is made");
        meta::put(&opened.connection, &values::SCHEMA, &(CLUSTER_VERSION + 1)).expect("the disk is well");
        drop(opened);
        let before = fs::read(dir.log()).expect("it is there");
        let error = open(&dir).expect_err("it is from the future");
        let known = CLUSTER_VERSION;
        assert!(
            matches!(error, OpenError::NewerSchema { found, known: knows, .. } if found == known + 1 && knows == known),
            "{error}"
        );
        assert_eq!(fs::read(dir.log()).expect("it is there"), before);
    }

    #[test]
    fn a_migration_that_fails_changes_nothing() {
        let temporary = tempfile::tempdir().expect("there is room");
        let dir = claim(temporary.path());
        first_version(&dir);
        let failing: Vec<_> = later().into_iter().chain([fail as Migration]).collect();
        open_with(&dir, &failing).expect_err("the last migration fails");
        let opened = open_with(&dir, &MIGRATIONS[..1]).expect("it is what it was");
        assert_eq!(opened.found.last.index, 10);
    }

    #[test]
    fn every_commit_of_the_log_waits_for_the_disk() {
        let temporary = tempfile::tempdir().expect("there is room");
        let opened = open(&claim(temporary.path())).expect("it is made");
        let setting = |name| -> i64 {
            opened.connection.pragma_query_value(None, name, |row| row.get(0)).expect("it is a setting")
        };
        const FULL: i64 = 2;
        assert_eq!(setting("synchronous"), FULL);
        assert_eq!([setting("fullfsync"), setting("checkpoint_fullfsync")], [1, 1], "macOS needs these");
        assert_eq!(setting("wal_autocheckpoint"), 0);
    }

    #[test]
    fn messages_are_never_written_outside_the_data_directory() {
        let temporary = tempfile::tempdir().expect("there is room");
        let opened = open(&claim(temporary.path())).expect("it is made");
        let place: i64 = opened
            .connection
            .pragma_query_value(None, "temp_store", |row| row.get(0))
            .expect("it is a setting");
        const MEMORY: i64 = 2;
        assert_eq!(place, MEMORY);
    }
}
