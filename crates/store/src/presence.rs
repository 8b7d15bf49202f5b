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

/// Asks only for the inode. Once a file's times were read, Linux updates them at the next write, which makes its sync slower.
#[cfg(target_os = "linux")]
fn file_id(path: &Path) -> io::Result<FileId> {
    use rustix::fs::{AtFlags, CWD, StatxFlags, makedev, statx};

    match statx(CWD, path, AtFlags::empty(), StatxFlags::INO) {
        Ok(file) => Ok((makedev(file.stx_dev_major, file.stx_dev_minor), file.stx_ino)),
        Err(rustix::io::Errno::NOSYS) => portable_file_id(path),
        Err(errno) => Err(errno.into()),
    }
}

#[cfg(not(target_os = "linux"))]
fn file_id(path: &Path) -> io::Result<FileId> {
    portable_file_id(path)
}

fn portable_file_id(path: &Path) -> io::Result<FileId> {
    fs::metadata(path).map(|file| (file.dev(), file.ino()))
}
