//! A copy of `log.db` without the zeros of erased texts, while it is being written.
//!
//! Like the log, it is only appended to, and erased in place, so it holds every text once (see [`words`]). Rows keep their stamps and
//! checksums, by which the mark, the views and the search index recognise the log. Rows that cannot be read leave holes. Its journal is in
//! memory: after a crash it is deleted.

use std::path::{Path, PathBuf};
use std::{fs, io};

use papo_protocol::log::{DiskWrite, Index, Position};
use rusqlite::types::Value;
use rusqlite::{Connection, params_from_iter};

use super::readable::{self, unless_damaged};
use super::row::{COLUMNS, Encoder, Stamp};
use super::schema::{self, MIGRATIONS};
use super::{repair, values, words};
use crate::directory::{DataDir, create_subfolder};
use crate::disk_error::DiskError;
use crate::meta;
use crate::sqlite;

/// The most that one step copies. Writes wait for a step.
const STEP_ROWS: Index = 1024;
const STEP_BYTES: usize = 1 << 20;

/// The copy. Dropping it deletes its file, unless that has become the log.
#[derive(Debug)]
pub(crate) struct LogCopy {
    connection: Connection,
    /// The last entry that it has, or has left out.
    pub(crate) last: Index,
    /// The bytes of texts that were erased after they were copied.
    pub(crate) erased_bytes: u64,
    /// Whether it has left out an entry.
    pub(crate) has_holes: bool,
    file: CopyFile,
}

/// The path of the copy. Dropping it deletes what is still there.
#[derive(Debug)]
struct CopyFile(PathBuf);

/// Checked rows of the log as the copy stores them.
#[derive(Debug, Default)]
pub(crate) struct CopyStep {
    log: Vec<Vec<Value>>,
    meta: Vec<Vec<Value>>,
    /// How far it has looked.
    pub(crate) last: Index,
    pub(crate) last_found: Option<Position>,
    /// The first entry of each hole.
    pub(crate) holes: Vec<Index>,
    /// The highest of its rows.
    pub(crate) stamp: Stamp,
}

impl CopyStep {
    /// Reads some of the entries after `after`, and none after `last`.
    pub(crate) fn read(log: &Connection, after: Index, last: Index) -> Result<Self, DiskError> {
        let (mut step, mut bytes, mut next) = (Self::default(), 0, after + 1);
        let end = readable::walk(log, next..=last.min(after + STEP_ROWS), |row, mut decoded| {
            let mut kept = Vec::new();
            if decoded.is_whole {
                words::encode(&decoded.entry.take_plaintexts(), &mut kept);
            } else {
                // Some of them may be good.
                kept.extend(row.get_ref("words")?.as_bytes().unwrap_or_default());
            }
            let lasting = (0..row.as_ref().column_count() - 1).map(|column| row.get(column));
            step.log.push(lasting.chain([Ok(Value::Blob(kept))]).collect::<Result<_, _>>()?);
            step.holes.extend((decoded.entry.index > next).then_some(next));
            (step.last_found, step.stamp) = (Some(decoded.entry.position()), step.stamp.max(decoded.stamp));
            (next, bytes) = (decoded.entry.index + 1, bytes + decoded.size);
            Ok(bytes < STEP_BYTES)
        })?;
        step.holes.extend((end >= next).then_some(next));
        Ok(Self { last: end, ..step })
    }

    /// Adds all rows of `meta`, for the last step.
    pub(crate) fn read_values(&mut self, log: &Connection) -> Result<(), DiskError> {
        let mut select = log.prepare_cached("SELECT key, value, crc FROM meta WHERE key != ?1")?;
        self.meta = select.query_map([values::UNTIDY.name], columns_of)?.collect::<Result<_, _>>()?;
        Ok(())
    }
}

fn columns_of(row: &rusqlite::Row<'_>) -> rusqlite::Result<Vec<Value>> {
    (0..row.as_ref().column_count()).map(|column| row.get(column)).collect()
}

impl LogCopy {
    /// Creates an empty copy of `log`.
    pub(crate) fn create(dir: &DataDir, log: &Connection) -> Result<Self, DiskError> {
        if unless_damaged(meta::get(log, &values::MIGRATED))?.flatten().is_some() {
            return Err(io::Error::other("a later release has added to its tables").into());
        }
        let original = fs::symlink_metadata(dir.log())?;
        if original.is_symlink() {
            // The file behind the link would stay, with texts that nothing erases any more.
            return Err(io::Error::other("log.db is a symbolic link: link its folder instead").into());
        }
        let file = CopyFile(dir.log_copy());
        discard(&file.0)?;
        create_subfolder(folder_of(&file.0))?;
        let mut connection = sqlite::create_disposable(&file.0)?;
        fs::set_permissions(&file.0, original.permissions())?;
        schema::migrate(&mut connection, 0, MIGRATIONS)?;
        Ok(Self { connection, last: 0, erased_bytes: 0, has_holes: false, file })
    }

    /// Stores a step that was read after [`LogCopy::last`], and syncs it.
    pub(crate) fn append(&mut self, step: &CopyStep) -> Result<(), DiskError> {
        let transaction = self.connection.transaction()?;
        let into_log = format!("INSERT INTO log ({COLUMNS}) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)");
        let into_meta = "INSERT OR REPLACE INTO meta (key, value, crc) VALUES (?, ?, ?)";
        for (sql, rows) in [(into_log.as_str(), &step.log), (into_meta, &step.meta)] {
            let mut insert = transaction.prepare_cached(sql)?;
            for row in rows {
                insert.execute(params_from_iter(row))?;
            }
        }
        transaction.commit()?;
        self.last = step.last;
        self.has_holes |= !step.holes.is_empty();
        Ok(())
    }

    pub(crate) const fn connection(&self) -> &Connection {
        &self.connection
    }

    /// Repeats what `writes` have done to entries that are already copied.
    pub(crate) fn follow(&mut self, writes: &[DiskWrite]) -> Result<(), DiskError> {
        let transaction = self.connection.transaction()?;
        for write in writes {
            match write {
                DiskWrite::Append { after, .. } if *after < self.last => {
                    words::truncate(&transaction, *after, words::NEIGHBOURS)?;
                    self.last = *after;
                }
                DiskWrite::Erase(what) => self.erased_bytes += words::erase(&transaction, *what)?.bytes,
                DiskWrite::Repair(entries) => {
                    let copied = entries.partition_point(|entry| entry.index <= self.last);
                    repair::store(&transaction, &mut Encoder::default(), &entries[..copied])?;
                }
                // Later steps copy these.
                DiskWrite::Append { .. }
                | DiskWrite::Vote(_)
                | DiskWrite::ReplaceDiskId(_)
                | DiskWrite::NoteDamage(_) => {}
            }
        }
        Ok(transaction.commit()?)
    }

    /// Makes the copy a durable database like the log, and renames it to `log`. After an error, `log` is what it was.
    pub(crate) fn replace(self, log: &Path) -> Result<(), DiskError> {
        let Self { connection, file, .. } = self;
        let mode: String =
            connection.pragma_update_and_check(None, "journal_mode", "wal", |row| row.get(0))?;
        if mode != "wal" {
            return Err(io::Error::other(format!("the journal mode of the copy stays {mode}")).into());
        }
        connection.close().map_err(|(_, error)| error)?;
        fs::File::open(&file.0)?.sync_all()?;
        Ok(fs::rename(&file.0, log)?)
    }
}

impl Drop for CopyFile {
    fn drop(&mut self) {
        if let Err(error) = discard(&self.0) {
            tracing::error!(path = %self.0.display(), %error, "cannot delete an unfinished copy of the log: delete it");
        }
    }
}

/// Deletes the copy at `path`, if there is one, and its folder unless that holds anything else.
pub(crate) fn discard(path: &Path) -> io::Result<()> {
    let folder = folder_of(path);
    if !folder.is_dir() {
        return Ok(());
    }
    sqlite::remove(path)?;
    match fs::remove_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::DirectoryNotEmpty => Ok(()),
        removed => removed,
    }
}

fn folder_of(path: &Path) -> &Path {
    path.parent().expect("the copy lies in a folder")
}
