//! Removes the files of erased chunks, in a thread of its own: a large file has thousands, and messages must not wait.

use std::sync::mpsc::{Sender, channel};
use std::thread::JoinHandle;

use papo_core::log::Position;

use crate::event::Reporter;
use crate::log::Chunks;

/// Dropping it completes the removals.
#[derive(Debug)]
pub(crate) struct Remover {
    queue: Option<Sender<Vec<Position>>>,
    thread: Option<JoinHandle<()>>,
}

impl Remover {
    pub(crate) fn start(chunks: Chunks, reporter: Reporter) -> std::io::Result<Self> {
        let (queue, erased) = channel::<Vec<Position>>();
        let thread = std::thread::Builder::new().name("store-remover".to_owned()).spawn(move || {
            for positions in erased {
                if let Err(error) = chunks.remove(positions) {
                    reporter.fail(&chunks.0, &error.into());
                }
            }
        })?;
        Ok(Self { queue: Some(queue), thread: Some(thread) })
    }

    pub(super) fn remove(&self, positions: Vec<Position>) {
        if let Some(queue) = self.queue.as_ref().filter(|_| !positions.is_empty()) {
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
