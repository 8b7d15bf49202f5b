use std::sync::mpsc::{Receiver, RecvTimeoutError, TryRecvError};
use std::time::{Duration, Instant};

use papo_protocol::log::DiskWrite;

/// A request to the thread.
#[derive(Debug)]
pub(super) enum Job {
    Write { id: u64, write: DiskWrite },
    Peers(Vec<(String, String)>),
    RewriteUntil(Instant),
    DiscardDamaged,
}

/// All queued writes, to be stored together.
#[derive(Debug, Default)]
pub(super) struct QueuedWrites {
    pub(super) writes: Vec<DiskWrite>,
    /// The id of each write, until they are taken.
    ids: Vec<u64>,
    /// The id of the last write.
    pub(super) up_to: u64,
    pub(super) peers: Option<Vec<(String, String)>>,
    /// The end of a turn to rewrite the log, if one has begun.
    pub(super) rewrite_until: Option<Instant>,
    pub(super) discards_damaged: bool,
}

/// The receiving end of the queue.
#[derive(Debug)]
pub(super) struct Inbox {
    jobs: Receiver<Job>,
    waiting: QueuedWrites,
    closed: bool,
    /// An erasure is small here, but all pages that it changes wait in memory, and then in the WAL.
    most_erasures: usize,
}

impl Inbox {
    pub(super) fn new(jobs: Receiver<Job>, most_erasures: usize) -> Self {
        Self { jobs, waiting: QueuedWrites::default(), closed: false, most_erasures }
    }

    /// Waits until there is something to do, or for at most `patience`, and returns what is queued. `None` means that the
    /// queue is closed and empty.
    pub(super) fn next(&mut self, patience: Duration) -> Option<QueuedWrites> {
        while self.waiting.writes.is_empty() && self.waiting.rewrite_until.is_none() {
            if !self.receive(patience) {
                break;
            }
        }
        while !self.closed {
            match self.jobs.try_recv() {
                Ok(job) => self.waiting.add(job),
                Err(TryRecvError::Empty) => break,
                Err(TryRecvError::Disconnected) => self.closed = true,
            }
        }
        let mut taken = std::mem::take(&mut self.waiting);
        self.waiting = taken.split_after_erasures(self.most_erasures);
        (!self.closed || !taken.is_empty()).then_some(taken)
    }

    /// Waits for `span`, or less if the queue is closed meanwhile. What arrives is kept for the next batch. Returns whether the queue is
    /// still open.
    pub(super) fn pause(&mut self, span: Duration) -> bool {
        let end = Instant::now() + span;
        while !self.closed {
            let left = end.saturating_duration_since(Instant::now());
            if left.is_zero() || !self.receive(left) {
                break;
            }
        }
        !self.closed
    }

    /// Whether erasures wait for a later batch.
    pub(super) fn has_erasures(&self) -> bool {
        self.waiting.erases()
    }

    /// Waits for one job. Returns false if none came in time, or none will ever come.
    fn receive(&mut self, limit: Duration) -> bool {
        match self.jobs.recv_timeout(limit) {
            Ok(job) => {
                self.waiting.add(job);
                true
            }
            Err(RecvTimeoutError::Timeout) => false,
            Err(RecvTimeoutError::Disconnected) => {
                self.closed = true;
                false
            }
        }
    }
}

impl QueuedWrites {
    pub(super) fn is_empty(&self) -> bool {
        self.writes.is_empty() && self.peers.is_none()
    }

    /// Whether it erases or replaces anything.
    pub(super) fn erases(&self) -> bool {
        self.writes.iter().any(|write| matches!(write, DiskWrite::Erase(_) | DiskWrite::Repair(_)))
    }

    /// Keeps so many erasures, and returns the writes from the next one on.
    fn split_after_erasures(&mut self, count: usize) -> Self {
        let mut erasures =
            (0..self.writes.len()).filter(|at| matches!(self.writes[*at], DiskWrite::Erase(_)));
        let Some(at) = erasures.nth(count) else { return Self::default() };
        let up_to = std::mem::replace(&mut self.up_to, self.ids[at - 1]);
        Self { writes: self.writes.split_off(at), ids: self.ids.split_off(at), up_to, ..Self::default() }
    }

    fn add(&mut self, job: Job) {
        match job {
            Job::Write { id, write } => {
                self.writes.push(write);
                self.ids.push(id);
                self.up_to = id;
            }
            Job::Peers(peers) => self.peers = Some(peers),
            Job::RewriteUntil(end) => self.rewrite_until = Some(end),
            Job::DiscardDamaged => self.discards_damaged = true,
        }
    }
}
