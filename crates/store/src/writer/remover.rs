//! Removes the files of erased chunks, in a thread of its own: a large file has thousands, and messages must not wait.

use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::thread::JoinHandle;
use std::time::Duration;

use papo_protocol::log::Position;

use crate::directory::DataDir;
use crate::event::Reporter;
use crate::presence::FOLDER_CHECK;

/// How long others wait for the removals.
const PATIENCE: Duration = Duration::from_secs(10);

/// How many removals were queued, and how many of them have succeeded.
#[derive(Clone, Debug, Default)]
pub(crate) struct Removals(Arc<(Mutex<(u64, u64)>, Condvar)>);

impl Removals {
    /// Waits for those that are queued by now. Returns whether they are done.
    pub(crate) fn wait(&self) -> bool {
        let counts = self.0.0.lock().unwrap_or_else(PoisonError::into_inner);
        let queued = counts.0;
        let waited = self.0.1.wait_timeout_while(counts, PATIENCE, |(_, done)| *done < queued);
        waited.is_ok_and(|(_, waited)| !waited.timed_out())
    }

    fn add(&self, queued: u64, done: u64) {
        let mut counts = self.0.0.lock().unwrap_or_else(PoisonError::into_inner);
        *counts = (counts.0 + queued, counts.1 + done);
        self.0.1.notify_all();
    }
}

/// Dropping it completes the removals.
#[derive(Debug)]
pub(crate) struct Remover {
    queue: Option<Sender<Vec<Position>>>,
    thread: Option<JoinHandle<()>>,
    pub(crate) removals: Removals,
}

impl Remover {
    pub(crate) fn start(dir: Arc<DataDir>, reporter: Reporter) -> std::io::Result<Self> {
        let (queue, erased) = channel::<Vec<Position>>();
        let removals = Removals::default();
        let counted = removals.clone();
        let thread = std::thread::Builder::new().name("store-remover".to_owned()).spawn(move || {
            let chunks = dir.chunks();
            while let Ok(mut positions) = erased.recv() {
                let mut count = 1;
                let removed = loop {
                    // In a folder that was moved away, the files would only seem to be removed.
                    if let Some(removed) = dir.while_present(|| dir.erase_chunks(&positions)) {
                        break removed;
                    }
                    match erased.recv_timeout(FOLDER_CHECK) {
                        Ok(more) => {
                            positions.extend(more);
                            count += 1;
                        }
                        Err(RecvTimeoutError::Timeout) => {}
                        Err(RecvTimeoutError::Disconnected) => return,
                    }
                };
                match removed {
                    Ok(()) => counted.add(0, count),
                    Err(error) => reporter.fail(&chunks.0, &error.into()),
                }
            }
        })?;
        Ok(Self { queue: Some(queue), thread: Some(thread), removals })
    }

    pub(super) fn remove(&self, positions: Vec<Position>) {
        if let Some(queue) = self.queue.as_ref().filter(|_| !positions.is_empty()) {
            self.removals.add(1, 0);
            // The thread ends only when the queue is closed.
            let _ = queue.send(positions);
        }
    }
}

impl Drop for Remover {
    fn drop(&mut self) {
        self.queue = None;
        if let Some(thread) = self.thread.take() {
            // The panic hook has already reported a panic.
            let _ = thread.join();
        }
    }
}
