//! Reads the log on a thread of its own, so that a replica that catches up delays nobody.

use std::ops::RangeInclusive;
use std::sync::mpsc::{Sender, channel};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use papo_protocol::log::{Entry, Findings, Index};

use crate::error::ReadError;
use crate::event::Reporter;
use crate::log::LogReader;

/// Reads and replies. It gets no log if the store is closed.
type Job = Box<dyn FnOnce(Option<(&LogReader, &Reporter)>) + Send>;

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
            jobs.into_iter().for_each(|job| job(Some((&log, &reporter))));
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
        self.submit(move |log| log.read(from, max_entries, max_bytes), reply);
    }

    /// Like [`ReaderThread::read`], without the bytes of chunks.
    pub fn read_without_bytes(
        &self,
        from: Index,
        max_entries: usize,
        max_bytes: usize,
        reply: impl FnOnce(Result<Vec<Entry>, ReadError>) + Send + 'static,
    ) {
        self.submit(move |log| log.rows(from, max_entries, max_bytes, |_| 0), reply);
    }

    /// Like [`LogReader::examine`], without blocking. The reply also tells how long the read itself took.
    pub fn examine(
        &self,
        range: RangeInclusive<Index>,
        max_bytes: usize,
        reply: impl FnOnce(Result<(Findings, Duration), ReadError>) + Send + 'static,
    ) {
        let examine = move |log: &LogReader| {
            let began = Instant::now();
            log.examine(range, max_bytes).map(|found| (found, began.elapsed()))
        };
        self.submit(examine, reply);
    }

    fn submit<T>(
        &self,
        read: impl FnOnce(&LogReader) -> Result<T, ReadError> + Send + 'static,
        reply: impl FnOnce(Result<T, ReadError>) + Send + 'static,
    ) {
        let job: Job = Box::new(move |open| {
            let Some((log, reporter)) = open else { return reply(Err(ReadError::Stopped)) };
            reply(read(log).inspect_err(|error| reporter.fail_read(error)));
        });
        let queue = self.queue.as_ref().expect("the queue is open until the reader is dropped");
        if let Err(unsent) = queue.send(job) {
            unsent.0(None);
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
