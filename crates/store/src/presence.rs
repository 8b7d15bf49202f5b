//! Whether the path of the log still leads to the files that are open.
//!
//! An open file takes writes and syncs after it was deleted, moved or covered by a mount. The next start would not find them.

use std::fs;
use std::io;
use std::os::unix::fs::MetadataExt;
use std::path::Path;
use std::time::Duration;

use crate::directory::beside;

/// How often the path is checked while nothing is written.
pub(crate) const FOLDER_CHECK: Duration = Duration::from_millis(200);

/// A device and an inode. No other file gets them while this one is open.
type FileId = (u64, u64);

/// The files that hold a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LogFiles {
    database: FileId,
    /// `None` if the database is a symbolic link, because SQLite keeps the WAL beside its target.
    wal: Option<FileId>,
}

impl LogFiles {
    /// Returns the files to which `path` leads now.
    pub(crate) fn at(path: &Path) -> io::Result<Self> {
        Ok(Self { database: file_id(path)?, wal: file_id(&beside(path, "-wal")).ok() })
    }
}

fn file_id(path: &Path) -> io::Result<FileId> {
    fs::metadata(path).map(|file| (file.dev(), file.ino()))
}
