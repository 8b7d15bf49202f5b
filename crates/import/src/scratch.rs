//! Tables on the disk, for what an import must remember about each record. They hold numbers and hashes, never a text.

use std::ffi::OsString;
use std::fs::File;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};

use papo_service::{Failure, MessageReserve};
use rusqlite::types::{FromSql, ToSql};
use rusqlite::{Connection, OptionalExtension};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tempfile::NamedTempFile;

/// Nothing has to survive the process, so there is no journal, and one transaction that never ends.
const SCHEMA: &str = "
    PRAGMA journal_mode = OFF;
    PRAGMA synchronous = OFF;
    PRAGMA locking_mode = EXCLUSIVE;
    PRAGMA cache_size = -2048;
    BEGIN;
    CREATE TABLE numbers (key BLOB PRIMARY KEY, value NOT NULL) WITHOUT ROWID;";

/// The folders for temporary files, the best first. `/tmp` is not one, because a pod that fills it is evicted.
pub fn folders() -> impl Iterator<Item = OsString> {
    ["TMPDIR", "PAPO_DATA"].into_iter().filter_map(std::env::var_os).chain(["/var/tmp".into()])
}

/// The room on a file's disk, without what a servidor there keeps for messages.
pub(crate) fn spare_bytes(file: &File, reserve: MessageReserve) -> u64 {
    rustix::fs::fstatvfs(file).map_or(0, |disk| {
        (disk.f_bavail * disk.f_frsize).saturating_sub(reserve.of(disk.f_blocks * disk.f_frsize))
    })
}

/// A number that stands for a value during one import. It may differ in another build, so no chat may store it.
pub(crate) fn hash(value: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::new().hash_one(value)
}

/// Numbers by key, in a file without a name, or in memory if no folder is writable. Keys that are used together should begin
/// alike: in a small container the system caches little of the file.
#[derive(Debug, Default)]
pub(crate) struct Table {
    /// `None` while it is empty.
    database: Option<Connection>,
}

impl Table {
    pub(crate) fn get(&self, key: &[u8]) -> Result<Option<u64>, Failure> {
        Ok(self.select(key)?.map(i64::cast_unsigned))
    }

    pub(crate) fn set(&mut self, key: &[u8], value: u64) -> Result<(), Failure> {
        self.insert(key, value.cast_signed())
    }

    /// For a table whose values are several numbers.
    pub(crate) fn get_value<T: DeserializeOwned>(&self, key: &[u8]) -> Result<Option<T>, Failure> {
        let bytes: Option<Vec<u8>> = self.select(key)?;
        bytes.map(|bytes| rmp_serde::from_slice(&bytes)).transpose().map_err(|error| failed(&error))
    }

    pub(crate) fn set_value(&mut self, key: &[u8], value: &impl Serialize) -> Result<(), Failure> {
        self.insert(key, rmp_serde::to_vec(value).expect("it is plain data"))
    }

    fn select<T: FromSql>(&self, key: &[u8]) -> Result<Option<T>, Failure> {
        let Some(database) = &self.database else { return Ok(None) };
        database
            .prepare_cached("SELECT value FROM numbers WHERE key = ?1")
            .and_then(|mut select| select.query_row([key], |row| row.get(0)).optional())
            .map_err(|error| failed(&error))
    }

    fn insert(&mut self, key: &[u8], value: impl ToSql) -> Result<(), Failure> {
        let database = match &self.database {
            Some(database) => database,
            None => self.database.insert(open(folders()).map_err(|error| failed(&error))?),
        };
        database
            .prepare_cached("INSERT OR REPLACE INTO numbers VALUES (?1, ?2)")
            .and_then(|mut insert| insert.execute((key, value)))
            .map(drop)
            .map_err(|error| failed(&error))
    }
}

fn open(mut folders: impl Iterator<Item = OsString>) -> rusqlite::Result<Connection> {
    let database = match folders.find_map(|folder| NamedTempFile::new_in(folder).ok()) {
        // The name goes when `file` is dropped, before anything is written.
        Some(file) => Connection::open(file.path())?,
        None => Connection::open_in_memory()?,
    };
    database.execute_batch(SCHEMA)?;
    Ok(database)
}

fn failed(error: &dyn std::error::Error) -> Failure {
    Failure::failed(format!(
        "cannot use a temporary file: {error}. Set TMPDIR to a folder with room, and run the same command again to continue"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_outgrows_its_cache_and_leaves_no_file() {
        let dir = tempfile::tempdir().expect("a directory");
        let folders = [dir.path().join("missing"), dir.path().to_owned()].map(OsString::from);
        let database = open(folders.into_iter()).expect("it opens");
        assert!(database.path().is_some_and(|path| !path.is_empty()), "it is in memory");
        let mut table = Table { database: Some(database) };
        let key = |number: u64| number.to_be_bytes().repeat(64);
        for number in 0..10_000 {
            table.set(&key(number), u64::MAX - number).expect("there is room");
        }
        table.set(&key(7), 1).expect("there is room");
        let found = [0, 7, 9_999, 10_000].map(|number| table.get(&key(number)).expect("it is readable"));
        assert_eq!(found, [Some(u64::MAX), Some(1), Some(u64::MAX - 9_999), None]);
        assert_eq!(std::fs::read_dir(dir.path()).expect("a directory").count(), 0);
    }
}
