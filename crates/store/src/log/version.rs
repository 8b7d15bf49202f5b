//! Keeps builds away from a log that they cannot read.
//!
//! The schema number of `log.db` is the highest cluster version that an entry in it needs. It changes in the same transaction as the
//! rows, so an older build opens the disk exactly as long as it can read all of them.

use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::{Entry, Index};
use rusqlite::Connection;

use super::values::{RAISED, SCHEMA};
use crate::disk_error::DiskError;
use crate::meta;

/// The schema number of an empty log, which may yet join a cluster of any version.
pub(crate) const FIRST: u32 = 1;

/// Raises the schema number if `entry` needs that. Refuses an entry that this build could never apply.
pub(crate) fn raise_for(connection: &Connection, entry: &Entry) -> Result<(), DiskError> {
    let needed = entry.payload.sets_version().unwrap_or_else(|| entry.payload.required_version());
    if needed <= FIRST {
        return Ok(());
    }
    if needed > CLUSTER_VERSION {
        return Err(DiskError::NewerCluster(needed));
    }
    let before = meta::require(connection, &SCHEMA)?;
    if needed > before {
        let mut raised = meta::get(connection, &RAISED)?.unwrap_or_default();
        raised.push((entry.index, before));
        meta::put(connection, &RAISED, &raised)?;
        meta::put(connection, &SCHEMA, &needed)?;
    }
    Ok(())
}

/// Undoes the raises of the entries after `after`. They were not committed, so the upgrade can still be rolled back.
pub(crate) fn truncate(connection: &Connection, after: Index) -> Result<(), DiskError> {
    let mut raised = meta::get(connection, &RAISED)?.unwrap_or_default();
    let dropped = raised.split_off(raised.partition_point(|(index, _)| *index <= after));
    if let Some((_, before)) = dropped.first() {
        meta::put(connection, &RAISED, &raised)?;
        meta::put(connection, &SCHEMA, before)?;
    }
    Ok(())
}
