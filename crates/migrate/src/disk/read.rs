//! Reads an old `log.db` without changing it, and checks all that the old release checked.

use std::path::Path;
use std::{fs, io};

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Bootstrap, Epoch, Index, Name, RequestId, Vote};
use papo_protocol::voters::{DiskId, ServerId, Voter};
use rusqlite::{Connection, OpenFlags, OptionalExtension, Row};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::{Cause, LOG, MARK};

/// The maximum nesting of a value. An operation can hold another, so the bytes could exhaust the stack.
const DEPTH: usize = 24;

/// The names of the variants and the order of their fields are the format.
#[derive(Clone, Debug, Deserialize)]
pub(crate) enum OldOperation {
    Empty,
    Genesis(Bootstrap),
    AddMember(Voter),
    RemoveMember { member: ServerId, replaced_by: Option<DiskId> },
    RaiseRules(u32),
    Login { user: Name },
    Channel { channel: Name },
    Publish { channel: String, user: String, message: String },
    Message { src: String, dst: String, message: String },
    Join { user: String, channel: String },
    Leave { user: String, channel: String },
    Imported { operation: Box<Self>, time: WallTime, clock: Lamport },
    Admit { name: String },
    Dismiss { name: String },
}

#[derive(Clone, Debug)]
pub(crate) struct OldEntry {
    pub(crate) index: Index,
    pub(crate) epoch: Epoch,
    pub(crate) lamport: Lamport,
    pub(crate) time: WallTime,
    pub(crate) author: String,
    pub(crate) request_id: Option<RequestId>,
    pub(crate) operation: OldOperation,
}

pub(crate) struct OldLog {
    connection: Connection,
    /// The last batch that `log.mark` knows to be durable.
    marked: u64,
    pub(crate) disk: DiskId,
    pub(crate) vote: Vote,
    pub(crate) peers: Vec<(String, String)>,
}

/// Both formats call themselves version 1, but only the old one calls its vote `promise`. If the file cannot be read, the store says why.
pub(crate) fn is_old(dir: &Path) -> bool {
    connect(dir).is_ok_and(|log| has_promise(&log))
}

pub(super) fn has_promise(log: &Connection) -> bool {
    log.query_row("SELECT 1 FROM meta WHERE key = 'promise'", [], |_| Ok(())).is_ok()
}

fn connect(dir: &Path) -> rusqlite::Result<Connection> {
    Connection::open_with_flags(dir.join(LOG), OpenFlags::SQLITE_OPEN_READ_ONLY)
}

impl OldLog {
    pub(crate) fn open(dir: &Path) -> Result<Self, Cause> {
        let connection = connect(dir)?;
        let verdict: String = connection.query_row("PRAGMA quick_check(1)", [], |row| row.get(0))?;
        if verdict != "ok" {
            return Err(Cause::Damaged(verdict));
        }
        let (epoch, candidate) = require(&connection, "promise")?;
        Ok(Self {
            marked: mark(dir)?,
            disk: require(&connection, "disk")?,
            vote: Vote { epoch, candidate },
            peers: value(&connection, "peers")?.unwrap_or_default(),
            connection,
        })
    }

    /// Passes on all entries in order. Returns the index up to which they are known to be committed.
    pub(crate) fn scan(&self, mut each: impl FnMut(OldEntry) -> Result<(), Cause>) -> Result<Index, Cause> {
        scan(&self.connection, self.marked, |entry| each(entry).map(|()| true))
    }
}

/// Like [`OldLog::scan`], until `each` returns false.
pub(super) fn scan(
    connection: &Connection,
    marked: u64,
    mut each: impl FnMut(OldEntry) -> Result<bool, Cause>,
) -> Result<Index, Cause> {
    let (mut batch, mut committed): (u64, Index) = require(connection, "stamp")?;
    let sql = "SELECT idx, epoch, lamport, time, batch, committed, body, crc FROM log ORDER BY idx";
    let mut select = connection.prepare(sql)?;
    let mut rows = select.query([])?;
    let mut last = 0;
    while let Some(row) = rows.next()? {
        let entry = entry(row)?;
        last += 1;
        if entry.index != last {
            return Err(Cause::Damaged(format!("entry {last} is missing")));
        }
        (batch, committed) = (batch.max(row.get(4)?), committed.max(row.get(5)?));
        if !each(entry)? {
            return Ok(committed.min(last));
        }
    }
    if batch < marked {
        return Err(Cause::Damaged(format!(
            "it ends with batch {batch}, but batch {marked} was stored: its end, or its WAL, was lost"
        )));
    }
    Ok(committed.min(last))
}

fn entry(row: &Row<'_>) -> Result<OldEntry, Cause> {
    let index: Index = row.get(0)?;
    let body: Vec<u8> = row.get(6)?;
    let mut checksum = crc32fast::Hasher::new();
    for column in 0..6 {
        checksum.update(&row.get::<_, i64>(column)?.to_le_bytes());
    }
    checksum.update(&body);
    let damaged =
        |why: &dyn std::fmt::Display| Cause::Damaged(format!("entry {index} is not what was written: {why}"));
    if checksum.finalize() != row.get::<_, u32>(7)? {
        return Err(damaged(&"its checksum differs"));
    }
    let (author, request_id, operation) = decode(&body).map_err(|error| damaged(&error))?;
    let lamport = Lamport::try_from(row.get::<_, u64>(2)?).map_err(|error| damaged(&error))?;
    let time = WallTime::from_nanos(row.get(3)?);
    Ok(OldEntry { index, epoch: row.get(1)?, lamport, time, author, request_id, operation })
}

pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, rmp_serde::decode::Error> {
    let mut reader = rmp_serde::Deserializer::from_read_ref(bytes);
    reader.set_max_depth(DEPTH);
    T::deserialize(&mut reader)
}

fn value<T: DeserializeOwned>(connection: &Connection, key: &str) -> Result<Option<T>, Cause> {
    let row: Option<(Vec<u8>, u32)> = connection
        .query_row("SELECT value, crc FROM meta WHERE key = ?1", [key], |row| row.try_into())
        .optional()?;
    let Some((bytes, crc)) = row else { return Ok(None) };
    let value = decode(&bytes).ok().filter(|_| crc32fast::hash(&[key.as_bytes(), &bytes].concat()) == crc);
    value.map(Some).ok_or_else(|| Cause::Damaged(format!("the value of {key} is not what was written")))
}

fn require<T: DeserializeOwned>(connection: &Connection, key: &str) -> Result<T, Cause> {
    value(connection, key)?.ok_or_else(|| Cause::Damaged(format!("the value of {key} is missing")))
}

pub(super) fn mark(dir: &Path) -> Result<u64, Cause> {
    let bytes = match fs::read(dir.join(MARK)) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(0),
        read => read?,
    };
    match bytes.split_first_chunk::<8>() {
        Some((batch, crc)) if crc32fast::hash(batch).to_le_bytes() == crc => Ok(u64::from_le_bytes(*batch)),
        _ => Err(Cause::Damaged(format!(
            "{MARK} is invalid, and cannot show whether the log has lost its end"
        ))),
    }
}
