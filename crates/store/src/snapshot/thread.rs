//! The thread that stores snapshots, and checks the log before them.

use std::fs::File;
use std::io;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, sync_channel};
use std::thread::JoinHandle;
use std::time::Duration;

use papo_chat::replica::Snapshot;
use papo_protocol::log::Index;

use super::check::Check;
use crate::directory::{DataDir, beside};
use crate::event::Reporter;
use crate::log::LogReader;
use crate::writer::Removals;

#[derive(Debug)]
enum Job {
    Save(Snapshot),
    Check(Index),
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

    /// Checks the entries up to `last` in the background. Damage stops the store, and removes the snapshot: the next start then
    /// reads the whole log, and refuses it.
    pub fn check_log(&self, last: Index) {
        self.send(Job::Check(last));
    }

    fn send(&self, job: Job) {
        // The thread ends early only after it has reported why.
        let _ = self.sender.0.send(job);
    }
}

impl Drop for Snapshots {
    fn drop(&mut self) {
        self.send(Job::End);
        if let Some(thread) = self.thread.take() {
            // The panic hook has already reported a panic.
            let _ = thread.join();
        }
    }
}

/// The thread's state.
pub(crate) struct SnapshotThread {
    pub(crate) dir: Arc<DataDir>,
    pub(crate) log: LogReader,
    pub(crate) removals: Removals,
    pub(crate) reporter: Reporter,
}

impl SnapshotThread {
    fn run(self, jobs: &Receiver<Job>) {
        let (mut check, mut has_warned) = (Check::up_to(0), false);
        loop {
            match jobs.recv_timeout(check.pause().unwrap_or(Duration::MAX)) {
                Ok(Job::Save(snapshot)) => {
                    let saved = self.save(&snapshot);
                    if let Err(error) = &saved
                        && !has_warned
                    {
                        tracing::warn!(%error, "cannot store a snapshot: the next start will take longer");
                    }
                    has_warned = saved.is_err();
                }
                Ok(Job::Check(last)) => check = Check::up_to(last),
                Err(RecvTimeoutError::Timeout) => {
                    if let Err(error) = check.step(&self.log) {
                        self.dir.snapshot().discard();
                        return self.reporter.fail_read(&error);
                    }
                }
                Ok(Job::End) | Err(RecvTimeoutError::Disconnected) => return,
            }
        }
    }

    fn save(&self, snapshot: &Snapshot) -> io::Result<()> {
        // A start from the snapshot would not remove the chunks that were erased before it.
        let are_removed = self.removals.wait() && self.dir.unerased_chunks.lock().is_empty();
        if !are_removed || self.reporter.has_failed() || self.dir.is_gone() {
            return Ok(());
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
