//! `views.db` as its only writer sees it.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::PathBuf;

use papo_chat::ViewUpdate;
use papo_protocol::log::{ErasableData, Index};
use papo_service::Activity;
use rusqlite::{Connection, Transaction};

use super::identity::LogIdentity;
use super::index::Lists;
use super::open::{OpenedViews, note_applied};
use super::read::ReadContext;
use super::source::ViewsSource;
use crate::checkpoint::Checkpoints;
use crate::disk_error::DiskError;
use crate::error::ReadError;
use crate::log::LogReader;
use crate::sqlite::{self, Durability};

/// The open file, and the updates that it does not have yet.
pub(super) struct ViewsFile {
    /// Declared before the connection, which must be the last one to close.
    checkpoints: Checkpoints,
    connection: Connection,
    path: PathBuf,
    /// The index up to which the file is complete.
    pub(super) applied: Index,
    pub(super) identity: LogIdentity,
    /// Submitted, but not indexed yet: they share a transaction with what follows, or wait for space.
    unsaved: Vec<(Vec<ViewUpdate>, Index)>,
}

impl ViewsFile {
    pub(super) fn start(opened: OpenedViews, source: &ViewsSource) -> Result<Self, DiskError> {
        let (OpenedViews { mut connection, applied, identity, .. }, path) = (opened, source.dir.views());
        let checkpoints = Checkpoints::start(&path, Durability::Ordered, source.checkpoint_reporter())?;
        checkpoints.watch(&mut connection);
        Ok(Self { checkpoints, connection, path, applied, identity, unsaved: Vec::new() })
    }

    pub(super) fn submit(&mut self, updates: Vec<ViewUpdate>, applied: Index) {
        self.unsaved.push((updates, applied));
    }

    pub(super) const fn is_saved(&self) -> bool {
        self.unsaved.is_empty()
    }

    /// Indexes what was submitted. If the disk is full, it stays queued.
    pub(super) fn save(&mut self, log: &LogReader) -> Result<(), ReadError> {
        if self.is_saved() {
            return Ok(());
        }
        let applied = self.unsaved.iter().fold(self.applied, |highest, (_, applied)| highest.max(*applied));
        let identity =
            self.identity.extended(log, applied).map_err(|error| ReadError::new(log.path(), &error))?;
        match self.save_all(log, identity) {
            Ok(()) => {
                (self.applied, self.identity) = (applied, identity);
                self.unsaved.clear();
                self.checkpoints.turn(&self.connection).map_err(|error| ReadError::new(&self.path, &error))
            }
            // The log needs the room of this WAL more.
            Err(error) if error.is_full() => self
                .checkpoints
                .give_room_back(&self.connection)
                .map_err(|error| ReadError::new(&self.path, &error)),
            Err(error) => Err(ReadError::new(&self.path, &error)),
        }
    }

    fn save_all(&mut self, log: &LogReader, identity: LogIdentity) -> Result<(), DiskError> {
        let (transaction, applied) = index_all(&mut self.connection, &self.unsaved, self.applied)?;
        if applied > self.applied {
            note_applied(&transaction, log, applied, identity)?;
        }
        Ok(transaction.commit()?)
    }

    /// Reads views that include everything submitted so far. What a full disk has no room for is indexed for this read only.
    pub(super) fn read<T>(
        &mut self,
        log: &LogReader,
        erased: &BTreeSet<ErasableData>,
        read: impl FnOnce(&ReadContext<'_>) -> Result<T, ReadError>,
    ) -> Result<T, ReadError> {
        self.save(log)?;
        let (transaction, applied) = index_all(&mut self.connection, &self.unsaved, self.applied)
            .map_err(|error| ReadError::new(&self.path, &error))?;
        let used = RefCell::default();
        read(&ReadContext { connection: &transaction, path: &self.path, log, erased, applied, used })
    }

    /// Closes the file, and leaves no WAL behind.
    pub(super) fn close(self) {
        if let Err(error) = sqlite::checkpoint_on_close(&self.connection) {
            tracing::warn!(error = %error, "no checkpoint on close: the WAL stays");
        }
    }
}

/// Indexes updates after `applied` in a new transaction, and returns the index up to which that is complete.
fn index_all<'a>(
    connection: &'a mut Connection,
    updates: &[(Vec<ViewUpdate>, Index)],
    mut applied: Index,
) -> Result<(Transaction<'a>, Index), DiskError> {
    let transaction = connection.transaction()?;
    let mut lists = Lists::new(&transaction);
    for (updates, up_to) in updates {
        for update in updates.iter().filter(|update| update.index > applied) {
            Activity::Entry { index: update.index, target: "the views" }.run(|| {
                #[cfg(feature = "sabotage")]
                crate::sabotage::strike("views", &update.index.to_string());
                lists.add(update)
            })?;
        }
        applied = applied.max(*up_to);
    }
    drop(lists);
    Ok((transaction, applied))
}
