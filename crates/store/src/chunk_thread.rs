//! Checks and replaces the files of chunks on a thread of its own, for which no message and no read waits.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};
use std::{fs, io};

use papo_chat::repair::{Finding, Task};
use papo_protocol::log::{Blob, Index};
use rustix::io::Errno;

use crate::directory::beside;
use crate::disk_error::DiskError;
use crate::error::ReadError;
use crate::event::Reporter;
use crate::log::LogReader;

/// Where the checks stand. It is a cache, and is not synced.
pub(crate) const BOOKMARK: &str = "checked";
/// The time between two tries to remove the files that the disk has refused to.
const ERASE_AGAIN: Duration = Duration::from_secs(2);

/// What a bookmark is for.
#[derive(Clone, Copy, Debug)]
pub enum Checked {
    /// The chunks.
    Files,
    /// The entries.
    Log,
}

/// The result of a [`Task`].
#[derive(PartialEq, Eq)]
pub enum Examined {
    /// What the disk has, and why that is not a good copy.
    OnDisk(Finding, Option<String>),
    /// The chunk is in the bucket, under this key.
    InBucket([u8; 32]),
}

/// Omits the key.
impl std::fmt::Debug for Examined {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Examined(..)")
    }
}

enum Job {
    Examine(Index, Task, Box<dyn FnOnce(Examined) + Send>),
    SaveBookmark(PathBuf, Vec<u8>),
}

/// Sends jobs to the thread. Dropping it completes them.
#[derive(Debug)]
pub struct ChunkThread {
    queue: Option<Sender<Job>>,
    thread: Option<JoinHandle<()>>,
    bookmark: PathBuf,
    unerased: Arc<AtomicU64>,
}

impl ChunkThread {
    pub(crate) fn start(log: LogReader, reporter: Reporter) -> io::Result<Self> {
        let (queue, jobs) = channel();
        let bookmark = log.path().with_file_name(BOOKMARK);
        let unerased = Arc::new(AtomicU64::new(0));
        let counted = Arc::clone(&unerased);
        let thread = std::thread::Builder::new().name("store-chunks".to_owned()).spawn(move || {
            let mut next_erasure = Instant::now();
            loop {
                match jobs.recv_timeout(ERASE_AGAIN) {
                    Ok(Job::Examine(index, task, reply)) => {
                        reply(examine(&log, index, task).unwrap_or_else(|error| {
                            reporter.fail_read(&ReadError::new(log.path(), &error));
                            Examined::OnDisk(Finding::Unknown, None)
                        }));
                    }
                    Ok(Job::SaveBookmark(path, bytes)) => {
                        if let Some(Err(error)) = log.dir().while_present(|| replace(&path, &bytes)) {
                            tracing::debug!(%error, "the next start will check from an earlier point");
                        }
                    }
                    Err(RecvTimeoutError::Timeout) => {}
                    Err(RecvTimeoutError::Disconnected) => return,
                }
                if Instant::now() >= next_erasure {
                    counted.store(log.dir().erase_chunks_again(), Ordering::Relaxed);
                    next_erasure = Instant::now() + ERASE_AGAIN;
                }
            }
        })?;
        Ok(Self { queue: Some(queue), thread: Some(thread), bookmark, unerased })
    }

    /// Runs a task on the chunk of an applied entry. `reply` is called on the thread: it must pass the result on and return at once.
    pub fn examine(&self, index: Index, task: Task, reply: impl FnOnce(Examined) + Send + 'static) {
        self.submit(Job::Examine(index, task, Box::new(reply)));
    }

    /// Reads what was last saved. After a power cut that may be anything.
    pub fn bookmark(&self, of: Checked) -> Option<Vec<u8>> {
        fs::read(self.bookmark_path(of)).ok()
    }

    /// Saves where the checks stand.
    pub fn save_bookmark(&self, of: Checked, bytes: Vec<u8>) {
        self.submit(Job::SaveBookmark(self.bookmark_path(of), bytes));
    }

    fn bookmark_path(&self, of: Checked) -> PathBuf {
        match of {
            Checked::Files => self.bookmark.clone(),
            Checked::Log => beside(&self.bookmark, "-log"),
        }
    }

    /// How many files of erased chunks the disk refuses to remove.
    pub fn unerased(&self) -> u64 {
        self.unerased.load(Ordering::Relaxed)
    }

    fn submit(&self, job: Job) {
        // The thread ends only when the queue is closed.
        let _ = self.queue.as_ref().map(|queue| queue.send(job));
    }
}

impl Drop for ChunkThread {
    fn drop(&mut self) {
        self.queue = None;
        if let Some(thread) = self.thread.take() {
            // The panic hook has already reported a panic.
            let _ = thread.join();
        }
    }
}

/// Fails only if the log itself cannot be read.
fn examine(log: &LogReader, index: Index, task: Task) -> Result<Examined, DiskError> {
    let dir = log.dir();
    // A file is removed under this lock, after its row is erased. So either the row is seen erased, or the removal comes later (P12).
    let _no_removal = matches!(task, Task::Store(_)).then(|| dir.unerased_chunks.lock());
    let unknown = Examined::OnDisk(Finding::Unknown, None);
    let Some(mut entry) = log.entry(index)? else { return Ok(unknown) };
    let Some(chunk) = entry.chunk() else { return Ok(unknown) };
    // The chunk that only marks the end of a file has nothing to lose.
    if chunk.len == 0 {
        return Ok(Examined::OnDisk(Finding::Good(Blob::default()), None));
    }
    let Some(digest) = chunk.digest() else {
        return Ok(chunk.bucket_key().map_or(unknown, Examined::InBucket));
    };
    let found = match task {
        Task::Look => dir.while_present(|| dir.chunks().check(&entry).map(|()| Finding::Present)),
        Task::Read => log.bytes(&entry).transpose().map(|read| read.map(Finding::Good)),
        Task::Store(bytes) if bytes.digest() != digest => None,
        Task::Store(bytes) => {
            entry.set_bytes(Some(bytes));
            dir.while_present(|| dir.chunks().replace(&entry).map(Finding::Good))
        }
    };
    Ok(match found {
        None => unknown,
        Some(Ok(finding)) => Examined::OnDisk(finding, None),
        Some(Err(error)) => {
            let finding = if is_passing(&error) { Finding::Unknown } else { Finding::Bad };
            let cause = match error {
                DiskError::Damaged(cause) => cause,
                error => format!("{}: {error}", dir.chunks().path(entry.position()).display()),
            };
            Examined::OnDisk(finding, Some(cause))
        }
    })
}

/// Whether the machine is short of something, which says nothing about the file.
fn is_passing(error: &DiskError) -> bool {
    let DiskError::Io(cause) = error else { return false };
    error.is_full() || matches!(Errno::from_io_error(cause), Some(Errno::MFILE | Errno::NFILE | Errno::NOMEM))
}

fn replace(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let new = path.with_extension("new");
    fs::write(&new, bytes)?;
    fs::rename(new, path)
}
