use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};

use papo_core::log::DiskWrite;
use rusqlite::Connection;

use super::batch::{self, Committed, Tail};
use super::inbox::{Inbox, QueuedWrites};
use super::remover::Remover;
use crate::checkpoint::Checkpoints;
use crate::directory::DataDir;
use crate::disk_error::DiskError;
use crate::event::{Reporter, StoreEvent};
use crate::log::{Chunks, Encoder, OpenLog};
use crate::mark::Mark;
use crate::sqlite;

/// How long to wait for space before trying again.
const ROOM_CHECK: Duration = Duration::from_millis(200);

/// The thread's state.
pub(crate) struct WriterThread {
    /// Declared before the connection, which must be the last one to close.
    checkpoints: Checkpoints,
    connection: Connection,
    encoder: Encoder,
    chunks: Chunks,
    remover: Remover,
    tail: Tail,
    peers: Vec<(String, String)>,
    mark: Mark,
    mark_is_stale: bool,
    reporter: Reporter,
    path: PathBuf,
    /// Keeps the directory locked while the thread is running.
    _dir: Arc<DataDir>,
}

/// The thread must end, and has reported why.
struct End;

impl WriterThread {
    pub(crate) fn new(
        opened: OpenLog,
        dir: Arc<DataDir>,
        checkpoints: Checkpoints,
        remover: Remover,
        reporter: Reporter,
    ) -> Self {
        Self {
            connection: opened.connection,
            checkpoints,
            encoder: Encoder::default(),
            chunks: dir.chunks(),
            remover,
            tail: Tail { last: opened.found.last.index, stamp: opened.found.stamp },
            peers: opened.found.peers,
            mark: opened.mark,
            mark_is_stale: false,
            reporter,
            path: dir.log(),
            _dir: dir,
        }
    }

    pub(super) fn run(mut self, mut inbox: Inbox) {
        self.checkpoints.watch(&self.connection);
        while let Some(taken) = inbox.next(self.checkpoints.patience()) {
            let done = if taken.is_empty() { self.checkpoint() } else { self.store(taken, &mut inbox) };
            if done.is_err() {
                break;
            }
        }
        if !self.reporter.has_failed()
            && let Err(error) = sqlite::checkpoint_on_close(&self.connection)
        {
            tracing::warn!(error = %error, "no checkpoint on close: the WAL stays");
        }
    }

    fn store(&mut self, mut taken: QueuedWrites, inbox: &mut Inbox) -> Result<(), End> {
        taken.peers = taken.peers.filter(|peers| *peers != self.peers);
        let mut stalled = false;
        while !self.reporter.has_failed() {
            let began = Instant::now();
            let Committed { tail, dropped, erased } = match self.commit(&taken) {
                Ok(committed) => committed,
                Err(error) if error.is_full() && taken.writes.is_empty() => {
                    tracing::warn!("the disk is full: addresses of other servidores are not remembered");
                    return Ok(());
                }
                Err(error) if error.is_full() => {
                    self.stall(&mut stalled, &error);
                    if inbox.pause(ROOM_CHECK) {
                        continue;
                    }
                    return Err(End);
                }
                Err(error) => {
                    self.reporter.fail(&self.path, &error);
                    return Err(End);
                }
            };
            if stalled {
                self.reporter.tell(StoreEvent::Recovered);
            }
            self.tail = tail;
            self.remover.remove(erased);
            // At once, because a later write may bring the same entries back.
            if let Err(error) = self.chunks.remove(dropped) {
                self.reporter.fail(&self.chunks.0, &error.into());
            }
            return self.stored(taken, began.elapsed());
        }
        Err(End)
    }

    fn commit(&mut self, taken: &QueuedWrites) -> Result<Committed, DiskError> {
        let appended = taken.writes.iter().flat_map(|write| match write {
            DiskWrite::Append { entries, .. } => &entries[..],
            _ => &[],
        });
        self.chunks.write(appended.map(|entry| &**entry))?;
        batch::commit(
            &mut self.connection,
            &mut self.encoder,
            self.tail,
            &taken.writes,
            taken.peers.as_deref(),
        )
    }

    fn stall(&self, stalled: &mut bool, error: &DiskError) {
        if !*stalled {
            *stalled = true;
            self.reporter.tell(StoreEvent::Stalled { error: format!("{}: {error}", self.path.display()) });
        }
    }

    /// Follows up on a commit, beginning with what others wait for.
    fn stored(&mut self, taken: QueuedWrites, took: Duration) -> Result<(), End> {
        self.note();
        if !taken.writes.is_empty() {
            self.reporter.tell(StoreEvent::Durable { up_to: taken.up_to, took });
        }
        if taken.erases() {
            self.checkpoints.erased();
        }
        if let Some(peers) = taken.peers {
            self.peers = peers;
        }
        self.checkpoint()
    }

    fn checkpoint(&mut self) -> Result<(), End> {
        self.checkpoints.turn(&self.connection).map_err(|error| {
            self.reporter.fail(&self.path, &error);
            End
        })
    }

    fn note(&mut self) {
        match self.mark.note(self.tail.stamp.batch) {
            Ok(()) => self.mark_is_stale = false,
            // An old mark merely proves less.
            Err(error) if !self.mark_is_stale => {
                self.mark_is_stale = true;
                tracing::warn!(%error, "cannot record how far the log is durable");
            }
            Err(_) => {}
        }
    }
}
