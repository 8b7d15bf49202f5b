//! Reads the views from other threads than their own.

use std::collections::BTreeSet;
use std::io;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};

use papo_chat::views::Tables;
use papo_protocol::log::{ErasableData, Index};
use rusqlite::Connection;

use super::query::RecordsQuery;
use super::read::ReadContext;
use super::thread::report;
use crate::directory::{DataDir, free_bytes};
use crate::disk_error::DiskError;
use crate::error::ReadError;
use crate::event::Reporter;
use crate::log::LogReader;
use crate::sqlite::open_read_only;

/// The page cache of each connection, in KiB. These readers seldom need a page twice.
const CACHE_KIB: i32 = 256;

/// What other connections need to know of what the views have saved.
#[derive(Debug, Default)]
pub(crate) struct SavedViews {
    pub(crate) applied: Index,
    /// What the entries up to there erase, and the log may still hold.
    pub(super) erased: BTreeSet<ErasableData>,
}

/// Opens readers. Clones share what the views' thread has saved.
#[derive(Clone, Debug)]
pub(crate) struct ViewsSource {
    pub(super) dir: Arc<DataDir>,
    pub(super) saved: Arc<Mutex<Arc<SavedViews>>>,
    pub(super) reporter: Reporter,
}

/// The views and the log, on connections of its own. It holds no long transaction, which would keep their WALs from being emptied.
pub(crate) struct ViewsReader {
    connection: Connection,
    path: PathBuf,
    log: LogReader,
    source: ViewsSource,
}

impl ViewsSource {
    pub(super) fn publish(&self, saved: SavedViews) {
        *self.saved.lock().unwrap_or_else(PoisonError::into_inner) = Arc::new(saved);
    }

    /// Returns the reader in `slot`, and opens one if there is none.
    pub(crate) fn open_once<'a>(
        &self,
        slot: &'a mut Option<ViewsReader>,
    ) -> Result<&'a ViewsReader, ReadError> {
        let path = self.dir.views();
        let reader = slot.take().map_or_else(|| self.open(path.clone()), Ok);
        Ok(slot.insert(reader.map_err(|error| ReadError::new(&path, &error))?))
    }

    fn open(&self, path: PathBuf) -> Result<ViewsReader, DiskError> {
        let connection = open_read_only(&path)?;
        connection.pragma_update(None, "cache_size", -CACHE_KIB)?;
        let log = LogReader::open_with_cache(&self.dir, Some(CACHE_KIB))?;
        Ok(ViewsReader { connection, path, log, source: self.clone() })
    }
}

impl ViewsReader {
    pub(crate) fn saved(&self) -> Arc<SavedViews> {
        Arc::clone(&self.source.saved.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Lets the core read the lists, and the log up to what was `saved`.
    pub(crate) fn tables<T>(
        &self,
        saved: &SavedViews,
        read: impl FnOnce(&dyn Tables) -> T,
    ) -> Result<T, ReadError> {
        self.checked(self.context(saved).tables(read))
    }

    /// The same in one transaction of the log, which is quicker. `read` must not take long.
    pub(crate) fn tables_at_once(
        &self,
        saved: &SavedViews,
        read: impl FnOnce(&dyn Tables),
    ) -> Result<(), ReadError> {
        self.log.in_transaction(|| self.tables(saved, read))?
    }

    /// Up to `limit` of the entries after `after` that were not refused.
    pub(crate) fn accepted(
        &self,
        saved: &SavedViews,
        after: Index,
        limit: usize,
    ) -> Result<Vec<Index>, ReadError> {
        let indices = self.context(saved).record_indices(RecordsQuery { after, limit });
        let mut indices = self.checked(indices.map_err(|error| ReadError::new(&self.path, &error)))?;
        indices.truncate(limit);
        Ok(indices)
    }

    /// The checksums of the log's first entry and of this one; `None` if the log is shorter.
    pub(crate) fn log_identity(&self, index: Index) -> Result<Option<[u32; 2]>, DiskError> {
        Ok(self.log.checksum(1)?.zip(self.log.checksum(index)?).map(Into::into))
    }

    /// See [`DataDir::is_gone`].
    pub(crate) fn is_folder_gone(&self) -> bool {
        self.source.dir.is_gone()
    }

    /// The space that is left on the disk.
    pub(crate) fn free_bytes(&self) -> io::Result<u64> {
        free_bytes(&self.path)
    }

    fn context<'a>(&'a self, SavedViews { applied, erased }: &'a SavedViews) -> ReadContext<'a> {
        ReadContext {
            connection: &self.connection,
            path: &self.path,
            log: &self.log,
            erased,
            applied: *applied,
        }
    }

    /// Damage to the views or the log ends the process, whichever thread finds it.
    fn checked<T>(&self, result: Result<T, ReadError>) -> Result<T, ReadError> {
        if let Err(error @ ReadError::Corrupt { .. }) = &result {
            report(&self.source.reporter, &self.path, error);
        }
        result
    }
}
