use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

use papo_protocol::log::{ClusterId, DamageRecord, ErasableData, Index, Position, Vote};
use papo_protocol::voters::DiskId;
use rusqlite::Connection;

use crate::ballast::Ballast;
use crate::checkpoint::Checkpoints;
use crate::chunk_thread::ChunkThread;
use crate::directory::DataDir;
use crate::disk_error::DiskError;
use crate::error::{OpenError, ReadError};
use crate::event::{Reporter, StoreEvent};
use crate::log::{self, LogReader, OpenLog, salvage, words};
use crate::presence::LogFiles;
use crate::reader_thread::ReaderThread;
use crate::snapshot::{SnapshotFolder, SnapshotThread, Snapshots};
use crate::sqlite::{self, Durability};
use crate::views::{self, OpenedViews, Views, ViewsThread};
use crate::writer::{Remover, Writer, WriterThread};

/// A data directory that is open, locked and checked. No threads are running yet.
#[derive(Debug)]
pub struct Store {
    log: OpenLog,
    views: OpenedViews,
    dir: Arc<DataDir>,
    was_salvaged: bool,
}

/// The threads of an open store. Dropping it completes everything submitted, and closes the files.
#[derive(Debug)]
pub struct StoreThreads {
    /// Reads the chat in pages.
    pub views: Views,
    /// Stores snapshots.
    pub snapshots: Snapshots,
    /// Reads the log.
    pub reader: ReaderThread,
    /// Checks and replaces the files of chunks.
    pub chunks: ChunkThread,
    /// Writes the log. Dropped last, so that it is the last to close `log.db`, and leaves no WAL behind.
    pub writer: Writer,
    /// The committed index that was stored with the last write.
    committed: Index,
    dir: Arc<DataDir>,
}

impl StoreThreads {
    /// The files of the snapshot.
    pub fn snapshot_folder(&self) -> SnapshotFolder {
        self.dir.snapshot()
    }

    /// The ballast. The store only spends it.
    pub fn ballast(&self) -> Ballast {
        self.dir.ballast.clone()
    }

    /// Ensures that the log is on the disk as it was read. It may have been read from the page cache only, if the previous process died, or
    /// got an error, while it waited for the disk. Call this after the log was read and checked, and before telling anybody what is
    /// stored here.
    ///
    /// `erased` is the data that the log says is erased. The previous process may have ended before erasing it, so the rest of it is erased
    /// now.
    ///
    /// # Errors
    /// If the disk does not accept the writes, or another program prevents a checkpoint of the log.
    pub fn secure_log(&self, erased: &[ErasableData]) -> Result<(), OpenError> {
        let path = self.dir.log();
        let secured = sqlite::open_writable(&path, Durability::Synced).and_then(|mut connection| {
            let chunks = self.erase_in_parts(&mut connection, erased)?;
            sqlite::secure(&connection, &path)?;
            // The previous process may have ended just after it had replaced the file.
            self.dir.sync()?;
            // Only now is it certain which rows a crash of the machine would leave.
            match LogReader::open(&self.dir)?.remove_leftovers(self.committed) {
                Err(DiskError::Io(error)) => {
                    let folder = self.dir.chunks().0;
                    let folder = folder.display();
                    tracing::error!(%error, %folder, "cannot remove the chunks that a crash may have left");
                }
                removed => removed?,
            }
            Ok(self.dir.erase_chunks(&chunks)?)
        });
        // The next start then checks the whole file, and salvages it.
        secured
            .inspect_err(|error| {
                if error.is_corrupt() {
                    self.dir.snapshot().discard();
                }
            })
            .map_err(|error| OpenError::new(&path, &error))
    }

    /// Keeps the WAL short, and spends the ballast if the disk is full, because nothing is served before this is done.
    fn erase_in_parts(
        &self,
        connection: &mut Connection,
        erased: &[ErasableData],
    ) -> Result<Vec<Position>, DiskError> {
        let mut chunks = Vec::new();
        for part in erased.chunks(self.dir.space().erasures_at_once()) {
            loop {
                match sqlite::try_empty_wal(connection, Duration::ZERO) {
                    Err(error) if !error.is_full() => return Err(error),
                    _ => {}
                }
                match self.erase(connection, part) {
                    Err(error) if error.is_full() && self.dir.ballast.give_way() => {}
                    erased => break chunks.extend(erased?),
                }
            }
        }
        Ok(chunks)
    }

    /// Returns the chunks whose files must go. What is on a damaged page is left to the writer.
    fn erase(
        &self,
        connection: &mut Connection,
        erased: &[ErasableData],
    ) -> Result<Vec<Position>, DiskError> {
        let mut hindered = self.dir.unerased_texts.lock().clone();
        let mut has_looked_ahead = false;
        'transaction: loop {
            let transaction = connection.transaction()?;
            let mut chunks = Vec::new();
            for what in erased {
                if hindered.contains(what) {
                    continue;
                }
                match words::erase(&transaction, *what) {
                    Err(error) if error.is_corrupt() => {
                        drop(transaction);
                        hindered.insert(*what);
                        if !std::mem::replace(&mut has_looked_ahead, true) {
                            hindered.extend(
                                erased.iter().filter(|what| words::is_on_damaged_page(connection, **what)),
                            );
                        }
                        continue 'transaction;
                    }
                    Ok(erasure) if erasure.is_missing => _ = hindered.insert(*what),
                    erasure => chunks.extend(erasure?.chunk),
                }
            }
            transaction.commit()?;
            self.dir.has_damaged_page.fetch_or(!hindered.is_empty(), Relaxed);
            self.dir.unerased_texts.lock().extend(hindered);
            return Ok(chunks);
        }
    }
}

impl Store {
    /// Opens a data directory, and creates it and its databases if they do not exist. It stays locked until everything that came from this
    /// is dropped.
    ///
    /// This checks that the tables are there, intact and of a known version, and that the log does not end before the point known to be
    /// durable. [`LogReader::scan`] checks the content. With a snapshot, the structure is left to [`LogReader::check_structure`].
    ///
    /// # Errors
    /// See [`OpenError`]. Existing files are not changed, except that an unfinished copy of the log is deleted.
    pub fn open(dir: impl AsRef<Path>) -> Result<Self, OpenError> {
        Self::open_claimed(DataDir::claim(dir.as_ref())?)
    }

    /// Like [`Store::open`], but a log whose file is damaged is replaced by a copy of what can be read. That may have holes, and may
    /// [owe](DamageRecord::owed) its end.
    ///
    /// # Errors
    /// See [`OpenError`]. A file that SQLite cannot recognise as a log is refused, and is not changed.
    pub fn open_or_salvage(dir: impl AsRef<Path>) -> Result<Self, OpenError> {
        let dir = DataDir::claim(dir.as_ref())?;
        let explain = |error| OpenError::new(&dir.log(), &error);
        dir.ballast.make_room_to_start();
        salvage::finish(&dir).map_err(explain)?;
        match Self::open_claimed(Arc::clone(&dir)) {
            Err(OpenError::Corrupt { path, detail }) if dir.log().exists() => {
                tracing::warn!(
                    path = %path.display(),
                    detail,
                    "the log is damaged: copying what can be read, which needs as much free room as the file takes"
                );
                if !salvage::salvage(&dir).map_err(explain)? {
                    return Err(OpenError::Corrupt { path, detail });
                }
                Ok(Self { was_salvaged: true, ..Self::open_claimed(Arc::clone(&dir))? })
            }
            opened => opened,
        }
    }

    fn open_claimed(dir: Arc<DataDir>) -> Result<Self, OpenError> {
        dir.discard_log_copy()?;
        #[cfg(feature = "sabotage")]
        crate::sabotage::forget(&dir)?;
        let log = log::open(&dir)?;
        *dir.open_log.write() =
            Some(LogFiles::at(&dir.log()).map_err(|error| OpenError::io(&dir.log(), error))?);
        let reader = LogReader::open(&dir).map_err(|error| OpenError::new(&dir.log(), &error))?;
        let views = views::open(&dir, &reader)?;
        Ok(Self { log, views, dir, was_salvaged: false })
    }

    /// Whether the log has just been created.
    pub fn is_new(&self) -> bool {
        self.log.is_new
    }

    /// Whether its file was damaged, and has just been replaced.
    pub const fn was_salvaged(&self) -> bool {
        self.was_salvaged
    }

    /// The identity of the disk.
    pub fn disk(&self) -> DiskId {
        self.log.found.disk
    }

    /// The vote in the highest epoch in which this servidor voted.
    pub fn vote(&self) -> &Vote {
        &self.log.found.vote
    }

    /// The last position of the log; the default for an empty one.
    pub fn last(&self) -> Position {
        self.log.found.last
    }

    /// What the replica has noted of damage, and the end that a salvage has left out.
    pub fn damage(&self) -> &DamageRecord {
        &self.log.found.damage
    }

    /// The cluster of the log, if its first entry or the note shows that.
    pub fn cluster(&self) -> Option<ClusterId> {
        self.log.found.cluster
    }

    /// The last known names and addresses of the other servidores.
    pub fn peers(&self) -> &[(String, String)] {
        &self.log.found.peers
    }

    /// A lower bound of the committed index: the one stored with the last write, or the last one applied to the views.
    pub fn committed(&self) -> Index {
        self.log.found.stamp.committed.max(self.views.committed)
    }

    /// The index up to which the views are complete. The entries after it have to be indexed.
    pub fn indexed(&self) -> Index {
        self.views.applied
    }

    /// Opens another reader of the log.
    ///
    /// # Errors
    /// If the file cannot be opened.
    pub fn reader(&self) -> Result<LogReader, ReadError> {
        LogReader::open(&self.dir).map_err(|error| ReadError::new(&self.dir.log(), &error))
    }

    /// Starts the threads. They call `on_event`, which must pass the event on and return at once.
    ///
    /// # Errors
    /// If a thread cannot be started, or a file cannot be opened.
    pub fn start(
        self,
        on_event: impl Fn(StoreEvent) + Send + Sync + 'static,
    ) -> Result<StoreThreads, OpenError> {
        let path = self.dir.log();
        self.start_threads(Reporter::new(on_event)).map_err(|error| OpenError::new(&path, &error))
    }

    fn start_threads(self, reporter: Reporter) -> Result<StoreThreads, DiskError> {
        let Self { log, views, dir, .. } = self;
        let checkpoints = Checkpoints::start(&dir.log(), Durability::Synced, reporter.clone())?;
        let (remover, committed) =
            (Remover::start(Arc::clone(&dir), reporter.clone())?, log.found.stamp.committed);
        let snapshots = Snapshots::start(SnapshotThread {
            dir: Arc::clone(&dir),
            removals: remover.removals.clone(),
            reporter: reporter.clone(),
        })?;
        let writer = WriterThread::new(log, Arc::clone(&dir), checkpoints, remover, reporter.clone())?;
        let writer = Writer::start(writer)?;

        let views = Views::start(ViewsThread::new(views, LogReader::open(&dir)?, reporter.clone())?)?;

        let chunks = ChunkThread::start(LogReader::open_with_cache(&dir, Some(256))?, reporter.clone())?;
        let reader = ReaderThread::start(LogReader::open(&dir)?, reporter)?;
        Ok(StoreThreads { views, snapshots, reader, chunks, writer, committed, dir })
    }
}
