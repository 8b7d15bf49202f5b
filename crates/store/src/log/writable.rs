//! The writer's connections to `log.db`, and how that file is replaced under them.

use std::fs::File;
use std::io;
use std::time::Duration;

use rusqlite::Connection;

use super::copy::LogCopy;
use crate::checkpoint::Checkpoints;
use crate::directory::{DataDir, beside};
use crate::disk_error::DiskError;
use crate::event::Reporter;
use crate::presence::LogFiles;
use crate::sqlite::{self, Durability};

/// How long a replacement waits for reads to end. Nothing is committed meanwhile.
const READ_PATIENCE: Duration = Duration::from_millis(100);

/// `log.db`, open for writing. It is closed only within [`WritableLog::replace`], and after that has failed.
#[derive(Debug)]
pub(crate) struct WritableLog(Option<Connections>);

#[derive(Debug)]
pub(crate) struct Connections {
    /// Declared before the connection, which must be the last one to close.
    pub(crate) checkpoints: Checkpoints,
    pub(crate) connection: Connection,
}

/// The outcome of [`WritableLog::replace`]. After each, the log can be written.
#[derive(Debug)]
pub(crate) enum Replacement {
    Done,
    /// A long read, or another program, is using the log, or its folder is gone. The copy stays.
    InUse,
    Failed(DiskError),
}

impl WritableLog {
    pub(crate) fn new(checkpoints: Checkpoints, mut connection: Connection) -> Self {
        checkpoints.watch(&mut connection);
        Self(Some(Connections { checkpoints, connection }))
    }

    pub(crate) const fn get(&mut self) -> &mut Connections {
        self.0.as_mut().expect("the writer ends if the log cannot be opened again")
    }

    /// Puts a complete copy in the place of the log. After an error, the log must not be used any more.
    ///
    /// A crash leaves the old file or the new one, with the same content. SQLite would apply a WAL to either, so the old WAL is durably
    /// gone before the rename, and the rename is durable before the next commit.
    pub(crate) fn replace(
        &mut self,
        copy: &mut Option<LogCopy>,
        dir: &DataDir,
        reporter: &Reporter,
    ) -> Result<Replacement, DiskError> {
        match sqlite::try_empty_wal(&self.get().connection, READ_PATIENCE) {
            Ok(true) => {}
            Ok(false) => return Ok(Replacement::InUse),
            Err(error) if error.is_full() => return Ok(Replacement::Failed(error)),
            Err(error) => return Err(error),
        }
        let replaced = dir.readers.while_closed(READ_PATIENCE, || {
            if dir.is_gone() {
                return Ok(Replacement::InUse);
            }
            let mut open_log = dir.open_log.write();
            sqlite::checkpoint_on_close(&self.get().connection)?;
            self.0 = None;
            if reporter.has_failed() {
                return Err(io::Error::other("the disk has failed").into());
            }
            let replacement = replace_closed(copy, dir)?;
            let connection = sqlite::open_writable(&dir.log(), Durability::Synced)?;
            let checkpoints = Checkpoints::start(&dir.log(), Durability::Synced, reporter.clone())?;
            *open_log = Some(LogFiles::at(&dir.log())?);
            dir.sync()?;
            *self = Self::new(checkpoints, connection);
            Ok(replacement)
        });
        replaced.unwrap_or(Ok(Replacement::InUse))
    }
}

fn replace_closed(copy: &mut Option<LogCopy>, dir: &DataDir) -> Result<Replacement, DiskError> {
    let path = dir.log();
    // Only the last connection to a database deletes its WAL.
    if beside(&path, "-wal").try_exists()? {
        return Ok(Replacement::InUse);
    }
    dir.sync()?;
    if copy.as_ref().is_some_and(|copy| copy.has_holes) {
        dir.keep_damaged_log();
    }
    let old = File::open(&path)?;
    if let Err(error) = copy.take().expect("there is a complete copy").replace(&path) {
        return Ok(Replacement::Failed(error));
    }
    // Closing the old file frees its blocks, which takes seconds for a large one. If no thread can be started, that happens here.
    drop(std::thread::Builder::new().name("store-release".to_owned()).spawn(move || drop(old)));
    Ok(Replacement::Done)
}
