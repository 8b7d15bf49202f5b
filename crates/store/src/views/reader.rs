//! Reads the views from other threads than their own.

use std::cell::RefCell;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use papo_chat::views::Tables;
use papo_protocol::log::Index;
use rusqlite::Connection;

use super::identity::LogIdentity;
use super::query::RecordsQuery;
use super::read::ReadContext;
use super::source::{Generation, SavedViews, ViewsSource};
use crate::disk_error::DiskError;
use crate::error::ReadError;
use crate::log::LogReader;
use crate::room::DiskSpace;
use crate::sqlite::open_read_only;

/// The page cache of each connection, in KiB. These readers seldom need a page twice.
const CACHE_KIB: i32 = 256;

/// The views and the log, on connections of its own. It holds no long transaction, which would keep their WALs from being emptied.
pub(crate) struct ViewsReader {
    connection: Connection,
    generation: Generation,
    path: PathBuf,
    log: LogReader,
    source: ViewsSource,
}

impl ViewsSource {
    /// Returns the reader in `slot`, and opens one if there is none, or if its file was replaced.
    pub(crate) fn open_once<'a>(
        &self,
        slot: &'a mut Option<ViewsReader>,
    ) -> Result<&'a ViewsReader, ReadError> {
        let reader = slot.take().filter(ViewsReader::is_current).map_or_else(|| self.open(), Ok)?;
        Ok(slot.insert(reader))
    }

    fn open(&self) -> Result<ViewsReader, ReadError> {
        let path = self.dir.views();
        let (generation, connection) = self.while_whole(|| connect(&path)).ok_or(ReadError::Rebuilding)?;
        let connection = connection.map_err(|error| match ReadError::new(&path, &error) {
            error @ ReadError::Corrupt { .. } => self.report(generation, error),
            error => error,
        })?;
        let log = LogReader::open_with_cache(&self.dir, Some(CACHE_KIB))
            .map_err(|error| ReadError::new(&self.dir.log(), &error))?;
        Ok(ViewsReader { connection, generation, path, log, source: self.clone() })
    }
}

fn connect(path: &Path) -> Result<Connection, DiskError> {
    let connection = open_read_only(path)?;
    connection.pragma_update(None, "cache_size", -CACHE_KIB)?;
    Ok(connection)
}

impl ViewsReader {
    pub(crate) fn saved(&self) -> Arc<SavedViews> {
        self.source.saved()
    }

    /// Lets the core read the lists, and the log up to what was `saved`.
    pub(crate) fn tables<T>(
        &self,
        saved: &SavedViews,
        read: impl FnOnce(&dyn Tables) -> T,
    ) -> Result<T, ReadError> {
        self.checked(self.context(saved).tables(read))
    }

    /// The same in one transaction of the log, which is quicker. `read` must not take long. A damaged entry is left to
    /// [`ViewsReader::report`].
    pub(crate) fn tables_at_once(
        &self,
        saved: &SavedViews,
        read: impl FnOnce(&dyn Tables),
    ) -> Result<(), ReadError> {
        match self.log.in_transaction(|| self.context(saved).tables(read))? {
            damaged @ Err(ReadError::DamagedEntry { .. }) => damaged,
            result => self.checked(result),
        }
    }

    /// Has what is damaged repaired or rebuilt.
    pub(crate) fn report(&self, error: ReadError) -> ReadError {
        self.source.report(self.generation, error)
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

    /// Whether a cache of the entries up to `applied` may belong to this log.
    pub(crate) fn has_log(&self, identity: LogIdentity, applied: Index) -> Result<bool, DiskError> {
        identity.fits(&self.log, applied)
    }

    /// The space that is left on the disk.
    pub(crate) fn space(&self) -> io::Result<DiskSpace> {
        DiskSpace::at(&self.path)
    }

    fn context<'a>(&'a self, SavedViews { applied, erased, .. }: &'a SavedViews) -> ReadContext<'a> {
        ReadContext {
            connection: &self.connection,
            path: &self.path,
            log: &self.log,
            erased,
            applied: *applied,
            used: RefCell::default(),
        }
    }

    fn is_current(&self) -> bool {
        self.generation == self.source.generation()
    }

    /// Reports damage. A file that was replaced may lack rows that were saved since, so nothing that was read from it counts.
    fn checked<T>(&self, result: Result<T, ReadError>) -> Result<T, ReadError> {
        match result {
            Err(error @ (ReadError::Corrupt { .. } | ReadError::DamagedEntry { .. })) => {
                Err(self.report(error))
            }
            _ if !self.is_current() => Err(ReadError::Rebuilding),
            result => result,
        }
    }
}
