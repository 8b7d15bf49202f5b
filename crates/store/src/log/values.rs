//! The values in `log.db` besides the log.

use papo_protocol::log::{DamageRecord, Epoch, Index, Position, Vote};
use papo_protocol::voters::{DiskId, ServerName};
use rusqlite::Connection;

use super::row::Stamp;
use crate::disk_error::DiskError;
use crate::meta::{self, Key};

/// The cluster version that the log needs. Its place must never change: older programs look there to see that they are too old.
pub(crate) const SCHEMA: Key<u32> = Key::new("schema");
/// The index of each entry that raised [`SCHEMA`], and the value before it.
pub(crate) const RAISED: Key<Vec<(Index, u32)>> = Key::new("raised");
/// How many migrations have run; missing if only the first has.
pub(crate) const MIGRATED: Key<u32> = Key::new("migrated");
/// The identity of the disk.
pub(crate) const DISK: Key<DiskId> = Key::new("disk");
/// The highest epoch in which this servidor voted, and the candidate that received the vote.
pub(crate) const VOTE: Key<(Epoch, ServerName)> = Key::new("vote");
/// The stamp of the last batch that ended without an entry of its own.
pub(crate) const STAMP: Key<Stamp> = Key::new("stamp");
/// The last known names and addresses of the other servidores.
pub(crate) const PEERS: Key<Vec<(String, String)>> = Key::new("peers");

/// The chunks that were last dropped from the end of the log. A crash may have left their files.
pub(crate) const DROPPED: Key<Vec<Position>> = Key::new("dropped");

/// What the replica must remember of damage.
pub(crate) const DAMAGE: Key<DamageRecord> = Key::new("damage");
/// Present if damage or its repair may have left texts where no erasure reaches them.
pub(crate) const UNTIDY: Key<bool> = Key::new("untidy");

/// Reads the stored vote.
pub(crate) fn vote(connection: &Connection) -> Result<Vote, DiskError> {
    let (epoch, candidate) = meta::require(connection, &VOTE)?;
    Ok(Vote { epoch, candidate })
}

/// Stores a vote.
pub(crate) fn put_vote(connection: &Connection, vote: &Vote) -> Result<(), DiskError> {
    meta::put(connection, &VOTE, &(vote.epoch, vote.candidate.clone()))
}
