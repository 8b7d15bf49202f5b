//! Reads what is left of a damaged log.

use std::ops::RangeInclusive;
use std::sync::Arc;

use papo_protocol::log::{Findings, Index, StoredEntry};
use rusqlite::{Connection, Row};

use super::row::{self, COLUMNS, Decoded};
use crate::disk_error::DiskError;
use crate::sqlite::{self, signed};

/// No row takes fewer bytes of its page.
const LEAST_ROW_BYTES: u64 = 24;

/// Passes each row in `range` whose checksum is right to `each`, in order, until that returns false. Returns how far it has looked.
///
/// A damaged page may hide rows, or lead to others. So a row counts only where it is expected, and each index in a gap is looked up.
pub(crate) fn walk(
    connection: &Connection,
    range: RangeInclusive<Index>,
    mut each: impl FnMut(&Row<'_>, Decoded) -> Result<bool, DiskError>,
) -> Result<Index, DiskError> {
    let (mut next, last) = range.into_inner();
    let mut select =
        connection.prepare_cached(&format!("SELECT {COLUMNS} FROM log WHERE idx >= ?1 ORDER BY idx"))?;
    while next <= last {
        let sought = next;
        let mut rows = select.query([signed(sought)])?;
        // Each bad row may stand for one entry.
        let mut bad_rows = 0;
        while let Some(Some(row)) = unless_damaged(rows.next().map_err(DiskError::from))? {
            let Some(decoded) = unless_damaged(row::decode_partly(row))? else {
                bad_rows += 1;
                continue;
            };
            let index = decoded.entry.index;
            if !(next..=last.min(next + bad_rows)).contains(&index) {
                break;
            }
            (next, bad_rows) = (index + 1, 0);
            if !each(row, decoded)? {
                return Ok(index);
            }
        }
        next = next.max(sought + 1);
    }
    Ok(last)
}

/// Returns what can be read of the first entries of `range`, in about `max_bytes`.
pub(crate) fn findings(
    connection: &Connection,
    range: RangeInclusive<Index>,
    max_bytes: usize,
) -> Result<Findings, DiskError> {
    let (first, mut entries, mut bytes) = (*range.start(), Vec::new(), 0);
    let last = walk(connection, range, |_, decoded| {
        bytes += decoded.size;
        entries.push(StoredEntry { is_whole: decoded.is_whole, entry: Arc::new(decoded.entry) });
        Ok(bytes < max_bytes)
    })?;
    Ok(Findings { range: first..=last, entries })
}

/// An index beyond which no row can be read. `known` is one that the log is known to have reached.
pub(crate) fn bound(connection: &Connection, known: Index) -> Result<Index, DiskError> {
    match unless_damaged(super::reader::last(connection))? {
        Some(last) => Ok(known.max(last.map_or(0, |last| last.entry.index))),
        None => Ok(known.max(sqlite::size(connection)? / LEAST_ROW_BYTES)),
    }
}

/// Turns damage into `None`.
pub(crate) fn unless_damaged<T>(result: Result<T, DiskError>) -> Result<Option<T>, DiskError> {
    match result {
        Err(error) if error.is_corrupt() => Ok(None),
        result => result.map(Some),
    }
}
