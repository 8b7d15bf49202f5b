//! Opens a log whose file is damaged, by copying all that can be read into a fresh one.
//!
//! Missing entries leave holes, which the replica fills from the other servidores. The old file stays in the folder `damaged` until
//! then, because a specialist could get more out of it.
//!
//! **A disk that cannot tell what it has voted for or acknowledged never acts as if it had not.** If the end of the log or its values are
//! lost, the [note](crate::note) tells, and the disk [owes](DamageRecord::owed) that end. Without a note that can be trusted, the disk gets
//! a new identity, which has no vote until the others have given it one.

use std::fs;
use std::path::Path;

use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::{DamageRecord, Index, Position};
use rusqlite::Connection;
use serde::de::DeserializeOwned;

use super::copy::{CopyStep, LogCopy};
use super::open::draw_disk_id;
use super::readable::{self, unless_damaged};
use super::row::{COLUMNS, Stamp};
use super::{reader, schema, values};
use crate::directory::{DataDir, beside};
use crate::disk_error::DiskError;
use crate::mark::Mark;
use crate::meta::{self, Key};
use crate::note::Note;
use crate::sqlite;

/// Replaces `log.db` by a copy of what can be read. Returns false, and changes nothing, if SQLite cannot tell that it is a log.
pub(crate) fn salvage(dir: &DataDir) -> Result<bool, DiskError> {
    let Some(old) = unless_damaged(open(&dir.log()))? else { return Ok(false) };
    let note = Note::read(&dir.note());
    let mut copy = LogCopy::create(dir, &old)?;
    let bound = readable::bound(&old, note.as_ref().map_or(0, |note| note.last.index))?;
    let mut read = Rows::default();
    while copy.last < bound {
        let step = CopyStep::read(&old, copy.last, bound)?;
        read = Rows { last: step.last_found.unwrap_or(read.last), stamp: read.stamp.max(step.stamp) };
        copy.append(&step)?;
    }
    if carry_values_over(dir, &old, copy.connection(), read, note)? {
        // The erasures before it may be lost too, and only a replay of the whole log repeats them.
        dir.snapshot().discard();
    }
    drop(old);
    copy.replace(&dir.salvaged_log())?;
    finish(dir)?;
    Ok(true)
}

/// Puts a complete copy in the place of the log, if there is one. A crash may have interrupted that.
pub(crate) fn finish(dir: &DataDir) -> Result<(), DiskError> {
    let (copy, log) = (dir.salvaged_log(), dir.log());
    if !copy.try_exists()? {
        return Ok(());
    }
    dir.sync_folder_of(&copy)?;
    dir.keep_damaged_log();
    // SQLite would apply the old WAL to the new file. The mark may be what is damaged.
    for file in [beside(&log, "-wal"), beside(&log, "-shm"), dir.mark()] {
        super::open::remove(&file)?;
    }
    dir.sync()?;
    fs::rename(&copy, &log)?;
    Ok(dir.sync()?)
}

fn open(path: &Path) -> Result<Connection, DiskError> {
    let connection = sqlite::open_untouched(path)?;
    connection.prepare(&format!("SELECT {COLUMNS} FROM log"))?;
    // Without its number, it may be the log of a later release, whose rows would look damaged.
    if value(&connection, &values::SCHEMA)?.is_some_and(|schema| schema > CLUSTER_VERSION) {
        return Err(DiskError::damaged("a later release wrote it"));
    }
    let application: u32 = connection.pragma_query_value(None, "application_id", |row| row.get(0))?;
    if application != schema::APPLICATION {
        return Err(DiskError::damaged("it is not a Papo database"));
    }
    Ok(connection)
}

/// What the readable rows show.
#[derive(Clone, Copy, Default)]
struct Rows {
    last: Position,
    stamp: Stamp,
}

/// Stores the values of the old log in the new one, or those of the note. Returns whether the old one has lost writes.
fn carry_values_over(
    dir: &DataDir,
    old: &Connection,
    new: &Connection,
    rows: Rows,
    note: Option<Note>,
) -> Result<bool, DiskError> {
    let (disk, vote, stamp) =
        (value(old, &values::DISK)?, value(old, &values::VOTE)?, value(old, &values::STAMP)?);
    let record = value(old, &values::DAMAGE)?;
    // Most logs have none, but a damaged key looks the same.
    let knows_debt = record.is_some() || unless_damaged(meta::check(old))?.is_some();
    let mut damage: DamageRecord = record.unwrap_or_default();
    let mark = unless_damaged(Mark::read(&dir.mark()))?;
    let batch = rows.stamp.batch.max(stamp.unwrap_or_default().batch);
    let marked = mark.flatten().unwrap_or(0);
    // The release before knows nothing of a note, and may have left that of an earlier log.
    let note = note.filter(|note| disk.is_none_or(|disk| disk == note.disk));

    let last = unless_damaged(reader::last(old))?
        .map(|last| last.map(|row| row.entry.position()).unwrap_or_default());
    let ends_readably = last == Some(rows.last);
    let voted_in = vote.as_ref().map_or(0, |vote| vote.0);
    let lacks_writes = marked > batch
        || note.as_ref().is_some_and(|note| note.shows_more_than(batch, rows.last, voted_in, damage.owed));
    let is_complete = ends_readably && !lacks_writes && mark.is_some() && stamp.is_some() && knows_debt;
    // One more batch may have been committed, but was not reported.
    let trusted =
        note.as_ref().filter(|note| note.is_latest() && marked <= note.batch && batch <= note.batch + 1);

    if !is_complete && let Some(note) = &note {
        damage.owed = damage.owed.max(note.owed).max(note.last);
    }
    let (disk, vote) = match (disk.zip(vote.clone()).filter(|_| is_complete), trusted) {
        (Some(own), _) => own,
        (None, Some(note)) => (note.disk, vote.unwrap_or_default().max(note.vote.clone())),
        (None, None) => {
            tracing::error!(
                "the log cannot tell what this disk has voted for or acknowledged: it goes on as a new disk"
            );
            // No cluster is founded with a servidor that has reached an epoch.
            let epoch = vote.unwrap_or_default().0.max(rows.last.epoch).max(damage.owed.epoch).max(1);
            (draw_disk_id(), (epoch, String::new()))
        }
    };
    damage.lost_texts.retain(|index| *index <= rows.last.index);
    meta::put(new, &values::DISK, &disk)?;
    meta::put(new, &values::VOTE, &vote)?;
    meta::put(new, &values::DAMAGE, &damage)?;
    let committed: Index = rows.stamp.committed.max(stamp.unwrap_or_default().committed);
    let batch = batch.max(marked).max(note.map_or(0, |note| note.batch)) + 1;
    meta::put(new, &values::STAMP, &Stamp { batch, committed })?;
    meta::put(new, &values::SCHEMA, &value(old, &values::SCHEMA)?.unwrap_or(CLUSTER_VERSION))?;
    let mut raised = value(old, &values::RAISED)?.unwrap_or_default();
    raised.retain(|(index, _)| *index <= rows.last.index);
    meta::put(new, &values::RAISED, &raised)?;
    meta::put(new, &values::PEERS, &value(old, &values::PEERS)?.unwrap_or_default())?;
    meta::put(new, &values::DROPPED, &value(old, &values::DROPPED)?.unwrap_or_default())?;
    Ok(!is_complete)
}

fn value<T: DeserializeOwned>(connection: &Connection, key: &Key<T>) -> Result<Option<T>, DiskError> {
    Ok(unless_damaged(meta::get(connection, key))?.flatten())
}
