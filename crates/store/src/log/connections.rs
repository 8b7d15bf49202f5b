//! The connections of the log's readers, which must all be closed while `log.db` is replaced.
//!
//! SQLite finds a WAL by its name, so a connection to the old file would mix that file with the WAL of the new one.

use std::cell::RefCell;
use std::path::PathBuf;
use std::sync::{Arc, Weak};
use std::time::{Duration, Instant};

use parking_lot::{Mutex, ReentrantMutex};
use rusqlite::Connection;

use crate::disk_error::DiskError;
use crate::sqlite::open_read_only;

/// All reading connections to one log.
#[derive(Debug, Default)]
pub(crate) struct ReadConnections(Mutex<Vec<Weak<ReadConnection>>>);

/// A connection that may be closed between two reads.
#[derive(Debug)]
pub(super) struct ReadConnection {
    /// Locked during a read, which may contain further reads. Empty while the connection is closed.
    slot: ReentrantMutex<RefCell<Option<Connection>>>,
    path: PathBuf,
    cache_kib: Option<i32>,
}

impl ReadConnections {
    pub(super) fn open(
        &self,
        path: PathBuf,
        cache_kib: Option<i32>,
    ) -> Result<Arc<ReadConnection>, DiskError> {
        let connection = Arc::new(ReadConnection { slot: ReentrantMutex::default(), path, cache_kib });
        let mut registered = self.0.lock();
        registered.retain(|connection| connection.strong_count() > 0);
        registered.push(Arc::downgrade(&connection));
        drop(registered);
        connection.with(|_| Ok(()))?;
        Ok(connection)
    }

    /// Closes all connections, and holds up their reads during `work`. Returns `None` if a read does not end within `patience`.
    pub(crate) fn while_closed<T>(&self, patience: Duration, work: impl FnOnce() -> T) -> Option<T> {
        let deadline = Instant::now() + patience;
        let registered = self.0.lock();
        let connections: Vec<_> = registered.iter().filter_map(Weak::upgrade).collect();
        let locked: Vec<_> = connections
            .iter()
            .map(|connection| connection.slot.try_lock_until(deadline))
            .collect::<Option<_>>()?;
        for slot in &locked {
            slot.take();
        }
        let result = work();
        for connection in &connections {
            // The folder may be gone by the next read. If opening fails now, that read tries again and reports the error.
            let _ = connection.with(|_| Ok(()));
        }
        Some(result)
    }
}

impl ReadConnection {
    pub(super) fn with<T>(
        &self,
        read: impl FnOnce(&Connection) -> Result<T, DiskError>,
    ) -> Result<T, DiskError> {
        let slot = self.slot.lock();
        if slot.borrow().is_none() {
            slot.replace(Some(self.connect()?));
        }
        let connection = slot.borrow();
        read(connection.as_ref().expect("it was just opened"))
    }

    fn connect(&self) -> Result<Connection, DiskError> {
        let connection = open_read_only(&self.path)?;
        if let Some(kib) = self.cache_kib {
            connection.pragma_update(None, "cache_size", -kib)?;
        }
        Ok(connection)
    }
}
