//! A log and its views in a temporary file, for a tool that replays a chat.
//!
//! The file has no name, so no text stays behind however the process ends.

use std::cell::OnceCell;
use std::io;
use std::ops::RangeInclusive;

use papo_chat::ApplyResult;
use papo_chat::views::{List, Order, Row, Rows, Tables, present};
use papo_protocol::log::{Entry, Index};
use rusqlite::Connection;

use super::index::Lists;
use super::open::{CACHE_KIB, TABLES};
use super::query::RecordsQuery;
use super::read::record_indices;
use crate::disk_error::DiskError;
use crate::log::schema::{MIGRATIONS, migrate};
use crate::log::{Encoded, Encoder, Stamp, entry_at, words};

/// The applied entries, without the bytes of chunks. Every method fails if the temporary file cannot be used.
#[derive(Debug)]
pub struct ScratchLog {
    connection: Connection,
    encoder: Encoder,
    applied: Index,
}

impl ScratchLog {
    /// Starts without entries. SQLite puts the file into `$TMPDIR`, `/var/tmp` or `/tmp`, once its cache is full.
    pub fn new() -> io::Result<Self> {
        Ok(Self { connection: create().map_err(failed)?, encoder: Encoder::default(), applied: 0 })
    }

    /// Adds the next entry, and indexes and erases what its result says.
    pub fn append(&mut self, entry: &Entry, result: &ApplyResult) -> io::Result<()> {
        self.insert(entry).map_err(failed)?;
        for what in result.erasures() {
            words::erase(&self.connection, what).map_err(failed)?;
        }
        if let Some(update) = &result.view_update {
            Lists::new(&self.connection).add(update).map_err(failed)?;
        }
        self.applied = entry.index;
        Ok(())
    }

    fn insert(&mut self, entry: &Entry) -> Result<(), DiskError> {
        let Encoded { body, crc, words } = self.encoder.encode(entry, Stamp::default());
        let row = (entry.index, entry.epoch, entry.lamport.get(), entry.time.as_nanos(), body, crc, words);
        self.connection
            .prepare_cached("INSERT INTO log VALUES (?1, ?2, ?3, ?4, 0, 0, ?5, ?6, ?7)")?
            .execute(row)?;
        Ok(())
    }

    /// Returns accepted operations as [`Views::records`](super::Views::records) does, and whether there are more.
    pub fn records(&self, query: RecordsQuery) -> io::Result<(Vec<Entry>, bool)> {
        let indices = record_indices(&self.connection, query).map_err(failed)?;
        self.tables(|tables| {
            let page = indices.iter().take(query.limit);
            let mut entries: Vec<_> = page.filter_map(|index| tables.entry(*index)).collect();
            entries.iter_mut().for_each(|entry| present(tables, entry));
            (entries, indices.len() > query.limit)
        })
    }

    /// Lets the core read the lists and the log.
    pub fn tables<T>(&self, read: impl FnOnce(&dyn Tables) -> T) -> io::Result<T> {
        let tables = ScratchTables { log: self, lists: Lists::new(&self.connection), error: OnceCell::new() };
        let found = read(&tables);
        tables.lists.finish().map_err(failed)?;
        tables.error.get().map_or(Ok(found), |error| Err(failed(error)))
    }
}

fn create() -> Result<Connection, DiskError> {
    let mut connection = Connection::open("")?;
    migrate(&mut connection, 0, MIGRATIONS)?;
    connection.execute_batch(TABLES)?;
    connection.pragma_update(None, "cache_size", -CACHE_KIB)?;
    // Nothing has to survive the process, so there is no journal, and one transaction that never ends.
    connection.execute_batch("PRAGMA journal_mode = OFF; BEGIN")?;
    Ok(connection)
}

fn failed(error: impl std::fmt::Display) -> io::Error {
    io::Error::other(format!(
        "cannot use a temporary file: {error}. Set TMPDIR to a folder with room for twice the size of log.db"
    ))
}

struct ScratchTables<'a> {
    log: &'a ScratchLog,
    lists: Lists<'a>,
    error: OnceCell<DiskError>,
}

impl Rows for ScratchTables<'_> {
    fn scan(
        &self,
        list: List,
        range: RangeInclusive<Index>,
        order: Order,
        each: &mut dyn FnMut(Row) -> bool,
    ) {
        self.lists.scan(list, range, order, each);
    }
}

impl Tables for ScratchTables<'_> {
    fn applied(&self) -> Index {
        self.log.applied
    }

    fn entry(&self, index: Index) -> Option<Entry> {
        entry_at(&self.log.connection, index).map_err(|error| self.error.set(error)).ok()?
    }
}
