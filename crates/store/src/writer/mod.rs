//! The only thread that writes the log.
//!
//! It takes all queued writes, commits them in one transaction with one fsync, and reports them. It never waits for more: during one fsync
//! the next batch gathers by itself. So batches grow with the load, and a single write waits for no other.
//!
//! **A failed fsync ends it.** The kernel may have dropped the pages that it could not write, and marked them clean: a second fsync would
//! succeed and prove nothing (Rebello et al., ATC 2020). So nothing is retried, and the process must end.
//!
//! **A full disk does not end it.** The error comes when pages are *written* to the WAL, before any fsync, and SQLite rolls back the whole
//! transaction. Nothing of it was reported, and nothing depends on it. The pages written so far are beyond the end of the WAL, where the
//! next attempt overwrites them. So every retry is like a first attempt, with its own fsync of newly written data. If only the *fsync*
//! finds that the disk is full (delayed allocation, network file systems), SQLite reports an I/O error, which ends the process like any
//! other. If the chat depends on this disk, the thread gives up the room of the WAL and then the [ballast](crate::Ballast) before it stalls.
//!
//! **Nor does a folder that is gone**, because the open files may be the last copy of the chat. The thread checks the path between each
//! fsync and its report, and while it is idle. It then waits until the path leads to its files again.
//!
//! Not done: SQLite does not distinguish an exceeded quota (`EDQUOT`) from other failed writes, so it ends the process.

mod batch;
mod inbox;
mod remover;
mod thread;

use std::sync::Arc;
use std::sync::mpsc::{Sender, channel};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use papo_protocol::log::DiskWrite;
use parking_lot::Mutex;

use crate::rewrite::RewriteStatus;
use inbox::{Inbox, Job};
pub(crate) use remover::{Removals, Remover};
pub(crate) use thread::WriterThread;

/// Sends writes to the thread that stores them. Dropping it stores the pending writes, unless the disk is full, and ends the thread.
#[derive(Debug)]
pub struct Writer {
    queue: Option<Sender<Job>>,
    thread: Option<JoinHandle<()>>,
    rewrite_status: Arc<Mutex<RewriteStatus>>,
}

impl Writer {
    pub(crate) fn start(thread: WriterThread) -> std::io::Result<Self> {
        let (queue, jobs) = channel();
        let inbox = Inbox::new(jobs, thread.dir.space().erasures_at_once());
        let rewrite_status = Arc::clone(&thread.rewriter.published);
        let thread =
            std::thread::Builder::new().name("store-writer".to_owned()).spawn(move || thread.run(inbox))?;
        Ok(Self { queue: Some(queue), thread: Some(thread), rewrite_status })
    }

    /// Queues a write. Never blocks. Writes are carried out in the order of submission. [`StoreEvent::Durable`](crate::StoreEvent::Durable)
    /// reports them, with the id of the last one of a batch. After a failure nothing more is reported.
    ///
    /// The thread panics if an append would leave a gap in the log, or if its entries are not consecutive, because that is a bug of the
    /// caller.
    pub fn submit(&self, id: u64, write: DiskWrite) {
        self.send(Job::Write { id, write });
    }

    /// Stores the names and addresses of the other servidores, in place of those stored before. This has low priority: it happens together
    /// with the next write, at the latest a second later, and is not reported.
    pub fn remember_peers(&self, peers: Vec<(String, String)>) {
        self.send(Job::Peers(peers));
    }

    /// Grants a turn: for `span`, and for at least one step, the thread may rewrite the log between its writes, to free the room of
    /// erased texts. It does so only if that is worth it. An unfinished rewrite goes on in the next turn.
    ///
    /// [`StoreThreads::secure_log`](crate::StoreThreads::secure_log) must not be called afterwards: a rewrite would miss its erasures.
    pub fn rewrite_for(&self, span: Duration) {
        self.send(Job::RewriteUntil(Instant::now() + span));
    }

    /// Deletes the [damaged file](RewriteStatus::keeps_damaged_log) of the log. Call it once the log lacks nothing.
    pub fn discard_damaged_log(&self) {
        self.send(Job::DiscardDamaged);
    }

    /// How rewriting goes. Never waits for the disk.
    pub fn rewrite_status(&self) -> RewriteStatus {
        *self.rewrite_status.lock()
    }

    fn send(&self, job: Job) {
        let queue = self.queue.as_ref().expect("the queue is open until the writer is dropped");
        // The thread ends only after it has reported why.
        let _ = queue.send(job);
    }
}

impl Drop for Writer {
    fn drop(&mut self) {
        self.queue = None;
        if let Some(thread) = self.thread.take() {
            // The panic hook has already reported a panic.
            let _ = thread.join();
        }
    }
}

#[cfg(test)]
pub(crate) mod test_support {
    use std::sync::Arc;

    use papo_protocol::clock::{Lamport, WallTime};
    use papo_protocol::log::{DiskWrite, Entry, Index, NameRef, Payload, Salt, SaltedPlaintext};
    use papo_protocol::operation::SendToChannel;

    use super::batch::{Tail, commit};
    use crate::log::{Encoder, OpenLog};

    /// An append of `count` entries after `after`, each with a message of `size` bytes.
    pub(crate) fn append(after: Index, count: u64, size: usize) -> DiskWrite {
        let entries =
            (after + 1..=after + count).map(|index| Arc::new(said(index, "x".repeat(size)))).collect();
        DiskWrite::Append { after, entries, committed: 0 }
    }

    /// An entry with the message `text`.
    pub(crate) fn said(index: Index, text: String) -> Entry {
        let message =
            SaltedPlaintext { salt: Salt(u128::from(index).to_le_bytes()), text: text.into() }.into();
        Entry {
            is_authenticated: false,
            index,
            epoch: 1,
            lamport: Lamport::new(index),
            time: WallTime::UNIX_EPOCH,
            author: NameRef::NONE,
            request_id: None,
            payload: Payload::Chat(SendToChannel::new(NameRef::NONE, message).into()),
        }
    }

    /// Stores `count` entries in an empty log.
    pub(crate) fn store(opened: &mut OpenLog, count: u64) {
        let tail = Tail { last: opened.found.last, stamp: opened.found.stamp };
        commit(&mut opened.connection, &mut Encoder::default(), tail, &[append(0, count, 10)], None)
            .expect("the disk is well");
    }
}
