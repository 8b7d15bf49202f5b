//! Checkpoints: moving the content of the WAL into the database, while the writer goes on.
//!
//! A checkpoint reads pages from the WAL, writes them all over the database and syncs it, which takes far longer than one commit. So a
//! thread with its own connection does it in parallel with the writer (SQLite's PASSIVE mode). But SQLite restarts the WAL from its
//! beginning only when *all* of it was moved, and under constant load a few more frames have always arrived. The writer moves those few
//! itself once the thread is done. The thread has synced the database by then, so this costs about as much as one more commit, each time that
//! the WAL has reached [its usual length](DiskSpace::wal_frames). Without it, the WAL would grow for as long as the load lasts.
//!
//! Data that was erased from the database is still in the WAL, so the WAL has to be emptied afterwards. The writer does that once the
//! thread is done, and tries again soon if a reader is in the way. It begins the WAL anew, and [wipes](crate::wipe) the old frames, at most
//! once every [`GATHER`].
//!
//! A WAL that has its usual size is overwritten, not extended, and it has that size from the start (see [`sqlite::secure`]). SQLite is built
//! to use fdatasync instead of fsync (see `.cargo/config.toml` in the workspace). So a commit writes its pages and nothing else.

use std::cell::Cell;
use std::fs::File;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use rusqlite::Connection;
use rusqlite::hooks::Wal;

use crate::ballast::Ballast;
use crate::disk_error::DiskError;
use crate::event::Reporter;
use crate::room::{DiskSpace, FRAME_BYTES};
use crate::sqlite::{self, Durability};
use crate::wipe::Wipe;

/// The minimum time before the WAL is emptied again, or before another round of [`WAITS`].
const GATHER: Duration = Duration::from_secs(5);

/// How many milliseconds each attempt of a round waits for readers, during which nothing is committed. Where one read follows the other,
/// an attempt must outlast two of them: those that begin after that no longer use the WAL.
const WAITS: [u64; 5] = [10, 25, 50, 100, 200];

/// The time between two attempts of a round.
const RETRY: Duration = Duration::from_millis(500);

/// How often the writer checks on a WAL that has to be emptied.
const LOOK: Duration = Duration::from_millis(50);

/// The time between two steps of a wipe.
const WIPE_PAUSE: Duration = Duration::from_millis(10);

thread_local! {
    /// The length of the WAL after the last commit on this thread. Each thread writes to one database at most.
    static WAL_FRAMES: Cell<u32> = const { Cell::new(0) };
}

/// The writer's side: counts the frames, and requests checkpoints.
#[derive(Debug)]
pub(crate) struct Checkpoints {
    requests: Option<Sender<()>>,
    done: Receiver<()>,
    running: bool,
    frames: u32,
    due_at: u32,
    limit: u32,
    /// The length from which a WAL must not go on growing on a tight disk.
    overgrown_at: u32,
    database: Arc<File>,
    path: PathBuf,
    /// Whether something was erased that the WAL may still hold.
    erased: bool,
    /// When the WAL may be emptied next.
    next_attempt: Instant,
    /// How many attempts in a row have met a reader.
    failures: usize,
    /// A wipe that has begun, and the time of its next step.
    wipe: Option<(Wipe, Instant)>,
    thread: Option<JoinHandle<()>>,
}

impl Checkpoints {
    /// Starts the thread for the database at `path`.
    pub(crate) fn start(path: &Path, durability: Durability, reporter: Reporter) -> Result<Self, DiskError> {
        let (requests, asked) = channel();
        let (finished, done) = channel();
        let limit = DiskSpace::at(path)?.wal_frames();
        let mut worker = Worker::open(path, durability, reporter)?;
        let database = Arc::clone(&worker.database);
        let thread = std::thread::Builder::new().name("store-checkpoint".to_owned()).spawn(move || {
            while asked.recv().is_ok() {
                if worker.pass().is_err() || finished.send(()).is_err() {
                    break;
                }
            }
        })?;
        Ok(Self {
            requests: Some(requests),
            done,
            running: false,
            frames: 0,
            due_at: limit,
            limit,
            overgrown_at: 2 * limit,
            database,
            path: path.to_owned(),
            erased: false,
            next_attempt: Instant::now(),
            failures: 0,
            wipe: None,
            thread: Some(thread),
        })
    }

    /// Makes SQLite report the length of the WAL to the committing thread after each commit on `connection`.
    pub(crate) fn watch(&self, connection: &mut Connection) {
        let note = |_: &mut Wal, frames: i32| {
            WAL_FRAMES.set(frames.unsigned_abs());
            Ok(())
        };
        connection.wal_hook(Some(note)).expect("there is memory for a hook");
    }

    /// The usual length of the WAL.
    pub(crate) const fn usual_bytes(&self) -> u64 {
        wal_bytes(self.limit)
    }

    /// The file of the database. Closing any other descriptor of it would release SQLite's locks.
    pub(crate) fn database(&self) -> &File {
        &self.database
    }

    /// Records that the last commit erased something.
    pub(crate) fn erased(&mut self) {
        self.erased = true;
    }

    /// How soon [`Checkpoints::turn`] has to be called even if nothing is committed.
    pub(crate) fn patience(&self) -> Option<Duration> {
        self.wipe.as_ref().map(|_| WIPE_PAUSE).or(self.erased.then_some(LOOK))
    }

    /// Requests or completes a checkpoint if one is due. The writer's thread calls this after each commit on `connection`.
    pub(crate) fn turn(&mut self, connection: &Connection) -> Result<(), DiskError> {
        let frames = WAL_FRAMES.get();
        let restarted = frames < self.frames;
        self.frames = frames;
        if restarted {
            (self.due_at, self.overgrown_at) = (self.limit, 2 * self.limit);
        }
        if frames >= self.overgrown_at {
            self.overgrown_at = frames.saturating_add(self.limit);
            if DiskSpace::at(&self.path).is_ok_and(DiskSpace::is_tight) {
                return self.give_room_back(connection);
            }
        }
        self.continue_wipe()?;
        let to_empty = self.erased && self.wipe.is_none() && Instant::now() >= self.next_attempt;
        if self.running {
            if self.done.try_recv().is_ok() {
                self.running = false;
                self.due_at = frames.saturating_add(self.limit);
                if to_empty {
                    return self.empty(connection);
                }
                if !restarted {
                    return tolerate_full(passive(connection));
                }
            }
        } else if (frames >= self.due_at || to_empty)
            && let Some(requests) = &self.requests
        {
            // If the thread has ended, it has reported why.
            self.running = requests.send(()).is_ok();
        }
        Ok(())
    }

    /// Waits for the thread, and empties the WAL. Returns false if a reader is in the way.
    pub(crate) fn empty_now(&mut self, connection: &Connection) -> Result<bool, DiskError> {
        // If the thread has ended, it has reported why.
        if std::mem::take(&mut self.running) && self.done.recv().is_err() {
            return Ok(false);
        }
        let is_empty = sqlite::try_empty_wal(connection, Duration::from_millis(WAITS[1]))?;
        if is_empty {
            WAL_FRAMES.set(0);
            (self.erased, self.wipe) = (false, None);
        }
        Ok(is_empty)
    }

    /// Frees the room of the WAL, unless a reader is in the way or the database cannot grow.
    pub(crate) fn give_room_back(&mut self, connection: &Connection) -> Result<(), DiskError> {
        match self.empty_now(connection) {
            Err(error) if !error.is_full() => Err(error),
            _ => Ok(()),
        }
    }

    /// Like [`Checkpoints::give_room_back`], but the database may grow into the ballast. It must get that room before the next commit
    /// does, or the WAL would take the whole ballast, and could never be emptied.
    pub(crate) fn give_room_back_with(
        &mut self,
        connection: &Connection,
        ballast: &Ballast,
    ) -> Result<(), DiskError> {
        loop {
            match self.empty_now(connection) {
                Err(error) if !error.is_full() => return Err(error),
                Err(_) if ballast.give_way() => {}
                _ => return Ok(()),
            }
        }
    }

    fn empty(&mut self, connection: &Connection) -> Result<(), DiskError> {
        self.next_attempt = Instant::now() + GATHER;
        let wait = Duration::from_millis(WAITS[self.failures % WAITS.len()]);
        tolerate_full(self.wipe_or_truncate(connection, wait).map(|emptied| {
            self.erased = !emptied;
            self.failures = if emptied { 0 } else { self.failures + 1 };
            if !self.failures.is_multiple_of(WAITS.len()) {
                self.next_attempt = Instant::now() + RETRY;
            } else if self.failures == WAITS.len() {
                tracing::warn!("erased texts stay in the WAL until a long read of the log ends");
            }
        }))
    }

    /// Returns false if a reader is in the way.
    fn wipe_or_truncate(&mut self, connection: &Connection, wait: Duration) -> Result<bool, DiskError> {
        let has_room = DiskSpace::at(&self.path).is_ok_and(|disk| !disk.is_tight());
        match Wipe::open(&self.path) {
            Ok(wipe) if has_room && wipe.frames() <= 2 * self.limit => {
                let has_begun = sqlite::try_restart_wal(connection, wait)? && wipe.is_restarted()?;
                self.wipe = has_begun.then(|| (wipe, Instant::now()));
                Ok(has_begun)
            }
            // Truncating gives room back, and also works if the folder was moved.
            _ => sqlite::try_empty_wal(connection, wait),
        }
    }

    fn continue_wipe(&mut self) -> Result<(), DiskError> {
        let Some((mut wipe, _)) = self.wipe.take_if(|(_, due)| Instant::now() >= *due) else { return Ok(()) };
        match wipe.step().map_err(DiskError::from) {
            Ok(goes_on) => self.wipe = goes_on.then(|| (wipe, Instant::now() + WIPE_PAUSE)),
            // Some file systems need room to overwrite. The next attempt truncates.
            Err(error) if error.is_full() => self.erased = true,
            Err(error) => return Err(error),
        }
        Ok(())
    }
}

impl Drop for Checkpoints {
    fn drop(&mut self) {
        self.requests = None;
        if let Some(thread) = self.thread.take() {
            // The panic hook has already reported a panic.
            let _ = thread.join();
        }
    }
}

/// The thread's side.
struct Worker {
    connection: Connection,
    /// The database file, open for syncing. It stays open, because closing any descriptor of a file releases all POSIX locks that the
    /// process has on it, including SQLite's.
    database: Arc<File>,
    path: PathBuf,
    reporter: Reporter,
}

/// The thread must end, and has reported why.
struct End;

impl Worker {
    fn open(path: &Path, durability: Durability, reporter: Reporter) -> Result<Self, DiskError> {
        let connection = sqlite::open_writable(path, durability)?;
        let database = Arc::new(File::options().read(true).write(true).open(path)?);
        Ok(Self { connection, database, path: path.to_path_buf(), reporter })
    }

    fn pass(&mut self) -> Result<(), End> {
        let synced = passive(&self.connection).and_then(|()| self.sync().map_err(DiskError::Io));
        tolerate_full(synced).map_err(|error| {
            self.reporter.fail(&self.path, &error);
            End
        })
    }

    fn sync(&self) -> io::Result<()> {
        self.database.sync_data()
    }
}

/// The length of a WAL with so many frames, and its header.
pub(crate) const fn wal_bytes(frames: u32) -> u64 {
    32 + frames as u64 * FRAME_BYTES
}

pub(crate) fn passive(connection: &Connection) -> Result<(), DiskError> {
    connection.query_row("PRAGMA wal_checkpoint(PASSIVE)", [], |_| Ok(())).map_err(DiskError::Sqlite)
}

/// Ignores a full disk: the content stays in the WAL, and the next checkpoint moves it.
pub(crate) fn tolerate_full(result: Result<(), DiskError>) -> Result<(), DiskError> {
    match result {
        Err(error) if error.is_full() => {
            tracing::warn!(error = %error, "checkpoint failed: the disk is full");
            Ok(())
        }
        result => result,
    }
}
