//! The rows of the views: their keys, their checksums, and how they are read and written.

use std::cell::RefCell;
use std::ops::RangeInclusive;

use papo_core::chat::ViewUpdate;
use papo_core::chat::views::{self, List, Order, Row, Rows, RowsMut};
use papo_core::log::Index;
use rusqlite::{Connection, params};

use crate::disk_error::DiskError;
use crate::sqlite::signed;

/// The lists of [`views`] in SQLite. After an error nothing more is read or written, and [`Lists::finish`] returns it.
pub(super) struct Lists<'a> {
    connection: &'a Connection,
    error: RefCell<Option<DiskError>>,
}

impl<'a> Lists<'a> {
    pub(super) const fn new(connection: &'a Connection) -> Self {
        Self { connection, error: RefCell::new(None) }
    }

    pub(super) fn finish(&self) -> Result<(), DiskError> {
        self.error.take().map_or(Ok(()), Err)
    }

    fn attempt(&self, work: impl FnOnce(&Connection) -> Result<(), DiskError>) {
        if self.error.borrow().is_none()
            && let Err(error) = work(self.connection)
        {
            self.error.borrow_mut().get_or_insert(error);
        }
    }
}

impl Rows for Lists<'_> {
    fn scan(
        &self,
        list: List,
        range: RangeInclusive<Index>,
        order: Order,
        each: &mut dyn FnMut(Row) -> bool,
    ) {
        let sql = match order {
            Order::Ascending => {
                "SELECT idx, value, emoji, crc FROM lists
                 WHERE kind = ?1 AND one = ?2 AND other = ?3 AND idx BETWEEN ?4 AND ?5 ORDER BY idx"
            }
            Order::Descending => {
                "SELECT idx, value, emoji, crc FROM lists
                 WHERE kind = ?1 AND one = ?2 AND other = ?3 AND idx BETWEEN ?4 AND ?5 ORDER BY idx DESC"
            }
        };
        if range.is_empty() {
            return;
        }
        self.attempt(|connection| {
            let (kind, one, other) = list.key();
            let (first, last) = (signed(*range.start()), signed(*range.end()));
            let mut statement = connection.prepare_cached(sql)?;
            let mut rows = statement.query(params![kind, signed(one), signed(other), first, last])?;
            while let Some(stored) = rows.next()? {
                let row = Row { index: stored.get(0)?, value: stored.get(1)?, emoji: stored.get(2)? };
                if row_checksum(list, &row) != stored.get::<_, u32>(3)? {
                    return Err(damaged(row.index));
                }
                if !each(row) {
                    break;
                }
            }
            Ok(())
        });
    }
}

impl RowsMut for Lists<'_> {
    fn put(&mut self, list: List, row: Row) {
        self.attempt(|connection| {
            let ((kind, one, other), crc) = (list.key(), row_checksum(list, &row));
            let (index, value) = (signed(row.index), signed(row.value));
            connection
                .prepare_cached("INSERT OR REPLACE INTO lists VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)")?
                .execute(params![kind, signed(one), signed(other), index, value, row.emoji, crc])?;
            Ok(())
        });
    }

    fn remove(&mut self, list: List, range: RangeInclusive<Index>) {
        self.attempt(|connection| {
            let (kind, one, other) = list.key();
            connection
                .prepare_cached(
                    "DELETE FROM lists WHERE kind = ?1 AND one = ?2 AND other = ?3 AND idx BETWEEN ?4 AND ?5",
                )?
                .execute(params![
                    kind,
                    signed(one),
                    signed(other),
                    signed(*range.start()),
                    signed(*range.end())
                ])?;
            Ok(())
        });
    }
}

/// Adds one operation to the views.
pub(super) fn add(connection: &Connection, update: &ViewUpdate) -> Result<(), DiskError> {
    connection
        .prepare_cached("INSERT OR REPLACE INTO records (idx, crc) VALUES (?1, ?2)")?
        .execute(params![signed(update.index), record_checksum(update.index)])?;
    let mut lists = Lists::new(connection);
    views::index(&mut lists, update);
    lists.finish()
}

fn row_checksum(list: List, row: &Row) -> u32 {
    let (kind, one, other) = list.key();
    let mut hasher = crc32fast::Hasher::new();
    hasher.update([kind.into(), one, other, row.index, row.value].map(u64::to_le_bytes).as_flattened());
    if let Some(emoji) = &row.emoji {
        hasher.update(emoji.as_bytes());
    }
    hasher.finalize()
}

pub(super) fn record_checksum(index: Index) -> u32 {
    crc32fast::hash(&index.to_le_bytes())
}

pub(super) fn damaged(index: Index) -> DiskError {
    DiskError::damaged(format!("the row of entry {index} is not what was written"))
}
