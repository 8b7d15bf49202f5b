//! The rows of the views: their keys, their checksums, and how they are read and written.

use std::cell::{Cell, RefCell};
use std::ops::RangeInclusive;

use papo_chat::ViewUpdate;
use papo_chat::views::{self, List, Order, Row, Rows, RowsMut};
use papo_protocol::log::Index;
use rusqlite::{CachedStatement, Connection, Params, Statement};

use crate::disk_error::DiskError;
use crate::sqlite::signed;

/// What is asked of the tables.
#[derive(Clone, Copy)]
enum Sql {
    Ascending,
    Descending,
    Any,
    Put,
    Remove,
    Record,
}

impl Sql {
    const COUNT: usize = Self::Record as usize + 1;

    const fn text(self) -> &'static str {
        match self {
            Self::Ascending => {
                "SELECT idx, value, emoji, crc FROM lists
                 WHERE kind = ?1 AND one = ?2 AND other = ?3 AND idx BETWEEN ?4 AND ?5 ORDER BY idx"
            }
            Self::Descending => {
                "SELECT idx, value, emoji, crc FROM lists
                 WHERE kind = ?1 AND one = ?2 AND other = ?3 AND idx BETWEEN ?4 AND ?5 ORDER BY idx DESC"
            }
            Self::Any => "SELECT 1 FROM lists WHERE kind = ?1 AND one = ?2",
            Self::Put => "INSERT OR REPLACE INTO lists VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7)",
            Self::Remove => {
                "DELETE FROM lists WHERE kind = ?1 AND one = ?2 AND other = ?3 AND idx BETWEEN ?4 AND ?5"
            }
            Self::Record => "INSERT OR REPLACE INTO records (idx, crc) VALUES (?1, ?2)",
        }
    }
}

/// The lists of [`views`] in SQLite. After an error nothing more is read or written, and [`Lists::finish`] returns it.
pub(super) struct Lists<'a> {
    connection: &'a Connection,
    /// The statements are kept here, because the connection's cache hashes a statement's text twice for each use.
    statements: [Cell<Option<CachedStatement<'a>>>; Sql::COUNT],
    error: RefCell<Option<DiskError>>,
}

impl<'a> Lists<'a> {
    pub(super) fn new(connection: &'a Connection) -> Self {
        Self { connection, statements: Default::default(), error: RefCell::new(None) }
    }

    /// Adds one operation to the views.
    pub(super) fn add(&mut self, update: &ViewUpdate) -> Result<(), DiskError> {
        self.execute(Sql::Record, (signed(update.index), record_checksum(update.index)));
        views::index(self, update);
        self.finish()
    }

    pub(super) fn finish(&self) -> Result<(), DiskError> {
        self.error.take().map_or(Ok(()), Err)
    }

    /// Whether any list whose key begins with these two numbers has a row.
    pub(super) fn has_any(&self, kind: u8, one: u64) -> bool {
        let mut has_any = false;
        self.attempt(Sql::Any, |statement| {
            has_any = statement.exists((kind, signed(one)))?;
            Ok(())
        });
        has_any
    }

    fn execute(&self, sql: Sql, params: impl Params) {
        self.attempt(sql, |statement| {
            statement.execute(params)?;
            Ok(())
        });
    }

    fn attempt(&self, sql: Sql, work: impl FnOnce(&mut Statement<'_>) -> Result<(), DiskError>) {
        if self.error.borrow().is_none()
            && let Err(error) = self.with_statement(sql, work)
        {
            self.error.borrow_mut().get_or_insert(error);
        }
    }

    fn with_statement(
        &self,
        sql: Sql,
        work: impl FnOnce(&mut Statement<'_>) -> Result<(), DiskError>,
    ) -> Result<(), DiskError> {
        let slot = &self.statements[sql as usize];
        // A scan within a scan finds the slot empty, and gets a statement of its own.
        let mut statement = match slot.take() {
            Some(statement) => statement,
            None => self.connection.prepare_cached(sql.text())?,
        };
        work(&mut statement)?;
        slot.set(Some(statement));
        Ok(())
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
            Order::Ascending => Sql::Ascending,
            Order::Descending => Sql::Descending,
        };
        if range.is_empty() {
            return;
        }
        self.attempt(sql, |statement| {
            let mut rows = statement.query(range_params(list, &range))?;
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
        let ((kind, one, other), crc) = (list.key(), row_checksum(list, &row));
        let (index, value) = (signed(row.index), signed(row.value));
        self.execute(Sql::Put, (kind, signed(one), signed(other), index, value, row.emoji, crc));
    }

    fn remove(&mut self, list: List, range: RangeInclusive<Index>) {
        self.execute(Sql::Remove, range_params(list, &range));
    }
}

fn range_params(list: List, range: &RangeInclusive<Index>) -> [i64; 5] {
    let (kind, one, other) = list.key();
    [kind.into(), one, other, *range.start(), *range.end()].map(signed)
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

#[cfg(test)]
mod tests {
    use rusqlite::StatementStatus;

    use super::*;
    use crate::sqlite;
    use crate::views::open::TABLES;

    #[test]
    fn a_scan_is_planned_once_whatever_its_keys_are() {
        let folder = tempfile::tempdir().unwrap();
        let connection = sqlite::create(&folder.path().join("lists.db")).unwrap();
        connection.execute_batch(TABLES).unwrap();
        for sql in [Sql::Ascending, Sql::Descending, Sql::Remove] {
            let mut statement = connection.prepare(sql.text()).unwrap();
            for user in 1..4 {
                statement.query(range_params(List::Calls(user), &(user..=9))).unwrap().next().unwrap();
            }
            assert_eq!(statement.get_status(StatementStatus::RePrepare), 0);
        }
    }
}
