//! Where this servidor keeps files: its limits, the room on its disk, and what it asks of the bucket.

mod settings;
mod waits;

use std::sync::Arc;

use papo_chat::replica::RequestToken;
use papo_chat::{ChatState, ChunkAddress};
use papo_protocol::log::Index;
use papo_protocol::{CHUNK_BYTES, FileId};
use papo_service::{LogLimiter, LogLine};
use papo_store::DiskUsage;

pub(crate) use self::settings::FileSettings;
use self::waits::Waits;
use crate::disk::Measured;

/// What uploads, downloads and the workers for files share.
pub(crate) struct Storage {
    pub(crate) settings: FileSettings,
    pub(crate) disk: Measured,
    /// The last measurement of the disk, and the bytes of files that it had then.
    measured: Option<(DiskUsage, u64)>,
    pub(crate) has_bucket: bool,
    /// The jobs that the driver has yet to start.
    pub(crate) bucket_jobs: Vec<BucketJob>,
    pub(crate) puts: Waits,
    pub(crate) gets: Waits,
    pub(crate) bucket_failures: LogLimiter,
}

impl Storage {
    pub(crate) fn new(disk: Measured) -> Self {
        Self {
            settings: FileSettings::default(),
            disk,
            measured: None,
            has_bucket: false,
            bucket_jobs: Vec::new(),
            puts: Waits::default(),
            gets: Waits::default(),
            bucket_failures: LogLimiter::new(log_bucket_failures),
        }
    }

    /// The total size of the files for which this disk has room; `None` if it was never measured.
    pub(crate) fn own_room(&mut self, chat: &ChatState) -> Option<u64> {
        let disk = self.disk.last()?;
        self.measured.take_if(|(known, _)| *known != disk);
        let (_, written) = self.measured.get_or_insert((disk, chat.files.file_usage().written));
        let by_bytes = (*written + disk.free).saturating_sub(self.settings.reserve(disk));
        // Each chunk is a file on the disk, however small it is.
        Some(by_bytes.min(disk.spare_files.saturating_mul(CHUNK_BYTES as u64).saturating_add(*written)))
    }

    pub(crate) fn take_bucket_jobs(&mut self) -> Vec<BucketJob> {
        std::mem::take(&mut self.bucket_jobs)
    }
}

fn log_bucket_failures(LogLine { count, what, .. }: LogLine) {
    tracing::error!(count, error = what, "the bucket for files has failed");
}

/// What the bucket is to do in a folder.
#[derive(Debug)]
pub(crate) struct BucketJob {
    pub(crate) folder: String,
    pub(crate) action: BucketAction,
    pub(crate) purpose: Purpose,
}

pub(crate) enum BucketAction {
    Put { key: [u8; 32], bytes: Arc<[u8]> },
    Get { key: [u8; 32] },
    Remove,
}

/// Omits keys and bytes.
impl std::fmt::Debug for BucketAction {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("BucketAction(..)")
    }
}

/// What waits for a [`BucketJob`].
#[derive(Clone, Copy, Debug)]
pub(crate) enum Purpose {
    Upload(RequestToken),
    Download { token: RequestToken, at: ChunkAddress },
    Sweep(FileId, Index),
    Text(RequestToken),
}
