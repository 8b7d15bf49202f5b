use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use papo_protocol::log::Index;

use crate::disk_error::{DiskError, Severity};
use crate::error::{DiskErrorKind, ReadError};

/// An event that the store reports to its owner, on one of its own threads: pass it on and return at once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StoreEvent {
    /// All writes up to and including this id are on the disk, and survive a crash of the machine.
    Durable {
        /// The id given to [`Writer::submit`](crate::Writer::submit).
        up_to: u64,
        /// How long the transaction took, including its fsync.
        took: Duration,
    },
    /// The disk is full: nothing becomes durable until [`StoreEvent::Recovered`]. No data is lost; refuse new work.
    Stalled {
        /// The error, for the log.
        error: String,
    },
    /// There is space again, and the writes that waited for it are stored. Their [`StoreEvent::Durable`] follows.
    Recovered,
    /// The path no longer leads to the open log: nothing becomes durable until [`StoreEvent::FolderBack`]. Reads go on.
    FolderGone {
        /// What is wrong, for the log.
        error: String,
    },
    /// The path leads to the open log again.
    FolderBack,
    /// A read or an erasure has met a damaged entry. The store goes on, and takes a good copy as a
    /// [repair](papo_protocol::log::DiskWrite::Repair).
    Damaged {
        /// The entry.
        index: Index,
        /// What was found, for the log.
        error: String,
    },
    /// The store has stopped for good: the process must end (exit code 74). Reported at most once.
    Failed {
        /// The error, for the log.
        error: String,
        /// The kind of failure.
        kind: DiskErrorKind,
    },
}

/// Reports events of the store's threads to its owner.
#[derive(Clone)]
pub(crate) struct Reporter {
    on_event: Arc<dyn Fn(StoreEvent) + Send + Sync>,
    failed: Arc<AtomicBool>,
}

impl std::fmt::Debug for Reporter {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Reporter").field("failed", &self.failed).finish_non_exhaustive()
    }
}

impl Reporter {
    pub(crate) fn new(on_event: impl Fn(StoreEvent) + Send + Sync + 'static) -> Self {
        Self { on_event: Arc::new(on_event), failed: Arc::new(AtomicBool::new(false)) }
    }

    pub(crate) fn tell(&self, event: StoreEvent) {
        (self.on_event)(event);
    }

    /// Reports a failure of the file at `path`, unless one was reported before. A full disk or a damaged entry is no failure.
    pub(crate) fn fail(&self, path: &Path, error: &DiskError) {
        if let DiskError::DamagedEntry(..) = error {
            self.fail_read(&ReadError::new(path, error));
        } else if let Severity::Fatal(kind) = error.severity() {
            self.fail_once(format!("{}: {error}", path.display()), kind);
        }
    }

    /// Reports the error of a read, if it is a failure of the disk.
    pub(crate) fn fail_read(&self, error: &ReadError) {
        match error {
            ReadError::Corrupt { .. } => self.fail_once(error.to_string(), DiskErrorKind::Corrupt),
            &ReadError::DamagedEntry { index, .. } => {
                self.tell(StoreEvent::Damaged { index, error: error.to_string() });
            }
            ReadError::Io { .. } => self.fail_once(error.to_string(), DiskErrorKind::Io),
            ReadError::Chunk(_)
            | ReadError::Full
            | ReadError::Rebuilding
            | ReadError::Overtaken
            | ReadError::Bug
            | ReadError::Stopped => {}
        }
    }

    pub(crate) fn fail_once(&self, error: String, kind: DiskErrorKind) {
        if !self.failed.swap(true, Ordering::AcqRel) {
            self.tell(StoreEvent::Failed { error, kind });
        }
    }

    /// Whether any thread has reported a failure.
    pub(crate) fn has_failed(&self) -> bool {
        self.failed.load(Ordering::Acquire)
    }
}
