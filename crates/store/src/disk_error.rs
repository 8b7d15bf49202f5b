//! Errors of SQLite and of the operating system, sorted by what can be done about them.

use std::{fmt, io};

use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::Index;
use rusqlite::{ErrorCode, ffi};

use crate::error::DiskErrorKind;

/// An error of the disk or of its content.
#[derive(Debug)]
pub(crate) enum DiskError {
    /// SQLite reported it.
    Sqlite(rusqlite::Error),
    /// The operating system reported it.
    Io(io::Error),
    /// One of our checks found it.
    Damaged(String),
    /// This entry of the log is damaged or missing, and another servidor may have it.
    DamagedEntry(Index, String),
    /// An entry needs this cluster version, which this build does not support.
    NewerCluster(u32),
}

/// What can be done about a [`DiskError`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Severity {
    /// Wait until there is space.
    Full,
    /// This process can do nothing.
    Fatal(DiskErrorKind),
}

impl DiskError {
    pub(crate) fn damaged(detail: impl Into<String>) -> Self {
        Self::Damaged(detail.into())
    }

    /// Blames the entry at `index` for damage that was met while reading it.
    pub(crate) fn of_entry(self, index: Index) -> Self {
        match self {
            Self::Sqlite(_) | Self::Damaged(_) if self.is_corrupt() => {
                Self::DamagedEntry(index, self.to_string())
            }
            other => other,
        }
    }

    pub(crate) fn severity(&self) -> Severity {
        match self {
            Self::Sqlite(error) => sqlite_severity(error),
            Self::Io(error) => io_severity(error),
            Self::NewerCluster(_) => Severity::Fatal(DiskErrorKind::NewerCluster),
            Self::Damaged(_) | Self::DamagedEntry(..) => Severity::Fatal(DiskErrorKind::Corrupt),
        }
    }

    pub(crate) fn is_full(&self) -> bool {
        self.severity() == Severity::Full
    }

    pub(crate) fn is_corrupt(&self) -> bool {
        self.severity() == Severity::Fatal(DiskErrorKind::Corrupt)
    }
}

fn sqlite_severity(error: &rusqlite::Error) -> Severity {
    let rusqlite::Error::SqliteFailure(failure, _) = error else {
        // A missing row, a column of another type, a number out of range: the file does not hold what was written.
        return Severity::Fatal(DiskErrorKind::Corrupt);
    };
    match (failure.code, failure.extended_code.get()) {
        // On a full disk, growing the index of the WAL (`-shm`) reports this instead of "full".
        (ErrorCode::DiskFull, _) | (_, ffi::SQLITE_IOERR_SHMSIZE) => Severity::Full,
        (ErrorCode::ReadOnly | ErrorCode::PermissionDenied, _) => Severity::Fatal(DiskErrorKind::ReadOnly),
        // A page that should be there is beyond the end of the file.
        (_, ffi::SQLITE_IOERR_SHORT_READ | ffi::SQLITE_IOERR_CORRUPTFS) => {
            Severity::Fatal(DiskErrorKind::Corrupt)
        }
        // "Unknown" is SQLITE_ERROR, as for "no such table". All of our SQL is fixed, so the file must be wrong.
        (
            ErrorCode::DatabaseCorrupt
            | ErrorCode::NotADatabase
            | ErrorCode::Unknown
            | ErrorCode::ConstraintViolation
            | ErrorCode::TypeMismatch
            | ErrorCode::TooBig,
            _,
        ) => Severity::Fatal(DiskErrorKind::Corrupt),
        _ => Severity::Fatal(DiskErrorKind::Io),
    }
}

fn io_severity(error: &io::Error) -> Severity {
    match error.kind() {
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded => Severity::Full,
        io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem => {
            Severity::Fatal(DiskErrorKind::ReadOnly)
        }
        _ => Severity::Fatal(DiskErrorKind::Io),
    }
}

impl fmt::Display for DiskError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Sqlite(error) => error.fmt(f),
            Self::Io(error) => error.fmt(f),
            Self::NewerCluster(version) => write!(
                f,
                "the cluster has version {version}, and this program supports versions up to {CLUSTER_VERSION}"
            ),
            Self::Damaged(detail) => f.write_str(detail),
            Self::DamagedEntry(index, detail) => write!(f, "entry {index} cannot be read ({detail})"),
        }
    }
}

impl std::error::Error for DiskError {}

impl From<rusqlite::Error> for DiskError {
    fn from(error: rusqlite::Error) -> Self {
        Self::Sqlite(error)
    }
}

impl From<io::Error> for DiskError {
    fn from(error: io::Error) -> Self {
        Self::Io(error)
    }
}
