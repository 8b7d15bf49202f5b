//! Reads the log on a thread of its own, so that a replica that catches up delays nobody.

use std::sync::mpsc::{Sender, channel};
use std::thread::JoinHandle;

use papo_protocol::log::{Entry, Index};

use crate::error::ReadError;
use crate::event::Reporter;
use crate::log::LogReader;

type Reply = Box<dyn FnOnce(Result<Vec<Entry>, ReadError>) + Send>;

struct Job {
    from: Index,
    max_entries: usize,
    max_bytes: usize,
    with_bytes: bool,
    reply: Reply,
}

/// Sends requests to a thread that reads the log. Dropping it answers the pending requests, and ends the thread.
#[derive(Debug)]
pub struct ReaderThread {
    queue: Option<Sender<Job>>,
    thread: Option<JoinHandle<()>>,
}

impl ReaderThread {
    pub(crate) fn start(log: LogReader, reporter: Reporter) -> std::io::Result<Self> {
        let (queue, jobs) = channel::<Job>();
        let thread = std::thread::Builder::new().name("store-reader".to_owned()).spawn(move || {
            for job in jobs {
                let answer = if job.with_bytes {
                    log.read(job.from, job.max_entries, job.max_bytes)
                } else {
                    log.rows(job.from, job.max_entries, job.max_bytes, |_| 0)
                };
                if let Err(error) = &answer {
                    reporter.fail_read(error);
                }
                (job.reply)(answer);
            }
        })?;
        Ok(Self { queue: Some(queue), thread: Some(thread) })
    }

    /// Like [`LogReader::read`], without blocking. `reply` is called exactly once, on the thread: it must pass the answer on and return at
    /// once.
    pub fn read(
        &self,
        from: Index,
        max_entries: usize,
        max_bytes: usize,
        reply: impl FnOnce(Result<Vec<Entry>, ReadError>) + Send + 'static,
    ) {
        self.submit(Job { from, max_entries, max_bytes, with_bytes: true, reply: Box::new(reply) });
    }

    /// Like [`ReaderThread::read`], without the bytes of chunks.
    pub fn read_without_bytes(
        &self,
        from: Index,
        max_entries: usize,
        max_bytes: usize,
        reply: impl FnOnce(Result<Vec<Entry>, ReadError>) + Send + 'static,
    ) {
        self.submit(Job { from, max_entries, max_bytes, with_bytes: false, reply: Box::new(reply) });
    }

    fn submit(&self, job: Job) {
        let queue = self.queue.as_ref().expect("the queue is open until the reader is dropped");
        if let Err(unsent) = queue.send(job) {
            (unsent.0.reply)(Err(ReadError::Stopped));
        }
    }
}

impl Drop for ReaderThread {
    fn drop(&mut self) {
        self.queue = None;
        if let Some(thread) = self.thread.take() {
            // The panic hook has already reported a panic.
            let _ = thread.join();
        }
    }
}
