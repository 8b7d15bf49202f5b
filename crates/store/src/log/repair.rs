//! Puts good copies in the places of damaged rows.
//!
//! That moves other rows, and may leave parts of the damaged ones behind, where no erasure would reach them. So the log is
//! [untidy](super::values::UNTIDY) afterwards, and is [rewritten](crate::rewrite).

use std::sync::Arc;

use papo_protocol::log::{Entry, Index};
use rusqlite::Connection;

use super::readable::{self, unless_damaged};
use super::row::COLUMNS;
use super::{Encoder, reader, values, version, words};
use crate::disk_error::DiskError;
use crate::meta;

/// More entries than one page holds.
const NEARBY: Index = 128;

/// Stores `entries`, which ascend. After an error, the transaction must be rolled back.
pub(crate) fn store(
    connection: &Connection,
    encoder: &mut Encoder,
    entries: &[Arc<Entry>],
) -> Result<(), DiskError> {
    let (Some(first), Some(last)) = (entries.first(), entries.last()) else { return Ok(()) };
    let nearby = || {
        let mut found = Vec::new();
        readable::walk(
            connection,
            first.index.saturating_sub(NEARBY).max(1)..=last.index + NEARBY,
            |_, row| {
                found.push((row.entry.index, row.is_whole));
                Ok(true)
            },
        )?;
        Ok::<_, DiskError>(found)
    };
    let mut expected = nearby()?;
    let mut replace = connection
        .prepare_cached(&format!("REPLACE INTO log ({COLUMNS}) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"))?;
    for entry in entries {
        // Its stamp keeps the checksum as it was, by which the caches recognise the log.
        let stamp = unless_damaged(reader::row_at(connection, entry.index))?.flatten().map(|row| row.stamp);
        if stamp.is_none() && expected.iter().any(|(index, _)| *index == entry.index) {
            // A rewrite would keep that row, and erasures would reach only the new one.
            return Err(DiskError::DamagedEntry(entry.index, "a wrong key hides it".to_owned()));
        }
        // SQLite would skip the write if its cache still had the page as it should be.
        words::blank(connection, entry.index)?;
        version::raise_for(connection, entry)?;
        encoder.put(&mut replace, entry, stamp.unwrap_or_default())?;
        expected.retain(|(index, _)| *index != entry.index);
        expected.push((entry.index, true));
    }
    expected.sort_unstable();
    // A write to a damaged page could harm the last good copy of another entry.
    if nearby()? != expected {
        return Err(DiskError::DamagedEntry(first.index, "its page is damaged".to_owned()));
    }
    meta::put(connection, &values::UNTIDY, &true)
}
