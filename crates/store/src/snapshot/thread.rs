//! The thread that stores snapshots.

use std::fs::File;
use std::io;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread::JoinHandle;

use papo_chat::replica::Snapshot;

use crate::directory::{DataDir, beside};
use crate::event::Reporter;
use crate::writer::Removals;

#[derive(Debug)]
enum Job {
    Save(Snapshot),
    End,
}

/// Owns the thread. Dropping it stores a snapshot that waits, and ends the thread.
#[derive(Debug)]
pub struct Snapshots {
    sender: SnapshotSender,
    thread: Option<JoinHandle<()>>,
}

/// Passes snapshots to the thread.
#[derive(Clone, Debug)]
pub struct SnapshotSender(SyncSender<Job>);

impl SnapshotSender {
    /// Stores a snapshot, unless the thread is busy with earlier ones. The writer must have reported the erasures up to its
    /// index, and the views must have saved its entries.
    pub fn save(&self, snapshot: Snapshot) {
        // A later one will do.
        let _ = self.0.try_send(Job::Save(snapshot));
    }
}

impl Snapshots {
    pub(crate) fn start(thread: SnapshotThread) -> io::Result<Self> {
        let (queue, jobs) = sync_channel(1);
        let thread =
            std::thread::Builder::new().name("store-snapshot".to_owned()).spawn(move || thread.run(&jobs))?;
        Ok(Self { sender: SnapshotSender(queue), thread: Some(thread) })
    }

    /// Returns a way to the thread.
    pub fn sender(&self) -> SnapshotSender {
        self.sender.clone()
    }
}

impl Drop for Snapshots {
    fn drop(&mut self) {
        // The thread has ended early only if it has panicked.
        let _ = self.sender.0.send(Job::End);
        if let Some(thread) = self.thread.take() {
            // The panic hook has already reported a panic.
            let _ = thread.join();
        }
    }
}

/// The thread's state.
pub(crate) struct SnapshotThread {
    pub(crate) dir: Arc<DataDir>,
    pub(crate) removals: Removals,
    pub(crate) reporter: Reporter,
}

impl SnapshotThread {
    fn run(self, jobs: &Receiver<Job>) {
        let mut has_warned = false;
        while let Ok(Job::Save(snapshot)) = jobs.recv() {
            let saved = self.save(&snapshot);
            if let Err(error) = &saved
                && !has_warned
            {
                tracing::warn!(%error, "cannot store a snapshot: the next start will take longer");
            }
            has_warned = saved.is_err();
        }
    }

    fn save(&self, snapshot: &Snapshot) -> io::Result<()> {
        // A start from the snapshot would not repeat the erasures before it.
        let are_removed = self.removals.wait()
            && self.dir.unerased_chunks.lock().is_empty()
            && self.dir.unerased_texts.lock().is_empty();
        if !are_removed || self.reporter.has_failed() || self.dir.is_gone() {
            return Ok(());
        }
        if !self.dir.space().fits_cache(snapshot.state.len() as u64) {
            return Err(io::ErrorKind::StorageFull.into());
        }
        // Views that a power cut leaves behind the snapshot would need a replay of the whole log.
        match File::open(beside(&self.dir.views(), "-wal")) {
            // They are closed, and have synced all of it.
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            wal => wal?.sync_data()?,
        }
        self.dir.snapshot().save(snapshot)?;
        tracing::debug!(index = snapshot.index, bytes = snapshot.state.len(), "snapshot stored");
        Ok(())
    }
}
