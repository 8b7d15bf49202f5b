//! The errors of the store, sorted by what to do about them.

use std::io;
use std::path::{Path, PathBuf};

use papo_protocol::log::Index;

use crate::disk_error::{DiskError, Severity};

/// Why a data directory could not be opened. Its files are unchanged in every case.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// Another process uses it. Stop that process, or use another directory.
    #[error("{} is in use by another servidor: stop it, or use another directory", dir.display())]
    AlreadyInUse {
        /// The data directory.
        dir: PathBuf,
    },
    /// A later version wrote it. Run that version.
    #[error(
        "{} has schema version {found}, and this program knows versions up to {known}: a newer release of Papo wrote it, and \
         that upgrade was finished. Run that release, or a later one; nothing was changed",
        path.display()
    )]
    NewerSchema {
        /// The file.
        path: PathBuf,
        /// The version that the file says it has.
        found: u32,
        /// The latest version that this program knows.
        known: u32,
    },
    /// It is damaged. What to do depends on the other servidores.
    #[error("{} is damaged: {detail}; nothing was changed. {}", path.display(), damage_advice(dir_of(path)))]
    Corrupt {
        /// The damaged file.
        path: PathBuf,
        /// What was found.
        detail: String,
    },
    /// It is not writable. Fix its permissions, or the mount.
    #[error("{} cannot be written ({detail}): fix its owner and permissions, or mount it read-write", path.display())]
    NotWritable {
        /// The directory or file.
        path: PathBuf,
        /// What the operating system said.
        detail: String,
    },
    /// The disk is full. Free some space.
    #[error("the disk of {} is full: free some space and start again; nothing is lost", path.display())]
    Full {
        /// The directory or file.
        path: PathBuf,
    },
    /// The disk failed. Check the kernel's log.
    #[error("{} cannot be read or written ({detail}): check the kernel's log for disk errors", path.display())]
    Io {
        /// The directory or file.
        path: PathBuf,
        /// What was reported.
        detail: String,
    },
}

impl OpenError {
    pub(crate) fn new(path: &Path, error: &DiskError) -> Self {
        let path = path.to_path_buf();
        let detail = error.to_string();
        match error.severity() {
            Severity::Full => Self::Full { path },
            Severity::Fatal(DiskErrorKind::ReadOnly) => Self::NotWritable { path, detail },
            Severity::Fatal(DiskErrorKind::Io | DiskErrorKind::NewerCluster) => Self::Io { path, detail },
            Severity::Fatal(DiskErrorKind::Corrupt) => Self::Corrupt { path, detail },
        }
    }

    pub(crate) fn io(path: &Path, error: io::Error) -> Self {
        Self::new(path, &DiskError::Io(error))
    }
}

/// Says what to do about a data directory that cannot be used. One servidor cannot know what the others have.
pub fn damage_advice(dir: &Path) -> String {
    format!(
        "Keep this data, because it may be the last copy. If the others have everything, \
         `papo disk set-aside --data {}` lets this servidor copy the log from them. Otherwise rescue or restore \
         the chat (docs/troubleshooting.md#replace-a-disk)",
        dir.display()
    )
}

fn dir_of(path: &Path) -> &Path {
    path.parent().unwrap_or(path)
}

/// The kind of failure that stopped the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskErrorKind {
    /// The disk is no longer writable.
    ReadOnly,
    /// The disk failed: an error of `write`, `fsync` or `read`.
    Io,
    /// What was read is not what was written.
    Corrupt,
    /// The disk is well, but the cluster has a version that this build does not support.
    NewerCluster,
}

/// Why a read was not answered.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    /// What was read is not what was written. Nothing derived from this log can be trusted. A store that was started has reported
    /// [`StoreEvent::Failed`](crate::StoreEvent::Failed); before that, the caller has to end the process.
    #[error("{} is damaged: {detail}", path.display())]
    Corrupt {
        /// The damaged file.
        path: PathBuf,
        /// What was found.
        detail: String,
    },
    /// An entry of the log is damaged or missing. A store that was started has reported
    /// [`StoreEvent::Damaged`](crate::StoreEvent::Damaged), and the read can be repeated once the entry is repaired.
    #[error("{} is damaged: {detail}", path.display())]
    DamagedEntry {
        /// The log.
        path: PathBuf,
        /// The entry.
        index: Index,
        /// What was found.
        detail: String,
    },
    /// The bytes of one chunk are lost or damaged. Everything else can still be read.
    #[error("{0}")]
    Chunk(String),
    /// The disk is full, and data that the answer needs could not be indexed. Ask another servidor, or try again later.
    #[error("the disk is full")]
    Full,
    /// The disk failed. The store has reported it, if it was started.
    #[error("{} cannot be read: {detail}", path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// What was reported.
        detail: String,
    },
    /// The views were damaged, and are being rebuilt. Ask another servidor, or try again later.
    #[error("the views are being rebuilt")]
    Rebuilding,
    /// A text was erased during the read, by an entry that the views did not have yet. Index that entry, and read again.
    #[error("a text was erased during the read")]
    Overtaken,
    /// The read has met a bug, as it would on any servidor. The store is unharmed.
    #[error("a read has met a bug")]
    Bug,
    /// The store is closing.
    #[error("the store is closed")]
    Stopped,
}

impl ReadError {
    pub(crate) fn new(path: &Path, error: &DiskError) -> Self {
        let path = path.to_path_buf();
        let detail = error.to_string();
        if let &DiskError::DamagedEntry(index, _) = error {
            return Self::DamagedEntry { path, index, detail };
        }
        match error.severity() {
            Severity::Full => Self::Full,
            Severity::Fatal(DiskErrorKind::Corrupt) => Self::Corrupt { path, detail },
            Severity::Fatal(_) => Self::Io { path, detail },
        }
    }
}

/// Why the files were not moved aside, or back.
#[derive(Debug, thiserror::Error)]
pub enum SetAsideError {
    /// The directory could not be claimed.
    #[error(transparent)]
    Claim(#[from] OpenError),
    /// There is nothing to move.
    #[error("{} holds no database", dir.display())]
    Nothing {
        /// The data directory.
        dir: PathBuf,
    },
    /// There is nothing to put back.
    #[error("{} has no folder {}* with a log", dir.display(), crate::aside::PREFIX)]
    NothingAside {
        /// The data directory.
        dir: PathBuf,
    },
    /// Putting the data back would replace a log with entries.
    #[error(
        "{} has a newer log, which is not replaced. `papo export --from-disk {}` reads the one that was set aside",
        dir.display(), aside.display()
    )]
    Occupied {
        /// The data directory.
        dir: PathBuf,
        /// The folder with the earlier log.
        aside: PathBuf,
    },
    /// A file could not be moved. Files that were moved before it stay moved; it is safe to try again.
    #[error("{} cannot be moved: {source}", path.display())]
    Io {
        /// The file.
        path: PathBuf,
        /// What the operating system said.
        source: io::Error,
    },
}
