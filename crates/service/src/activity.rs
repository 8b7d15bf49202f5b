//! What each thread is doing, so that the report of a panic or a stall can name it.

use std::fmt;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};

use papo_protocol::log::Index;

/// A piece of work. It has no place for users' texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    /// A parser, or another job with this name.
    Job(&'static str),
    /// A request for the service with this name.
    Request(&'static str),
    /// Applying an entry of the log.
    Entry {
        /// The entry.
        index: Index,
        /// What it is applied to, such as "the views".
        target: &'static str,
    },
}

impl Activity {
    /// Runs `work` as this activity. That takes two locks which no other thread competes for, and no system call.
    pub fn run<T>(self, work: impl FnOnce() -> T) -> T {
        let _outer = OuterActivity(update(|state| {
            // A loop can go round within one request, but it applies each entry only once.
            let is_new_job = !state.is_loop && state.activity.is_none();
            if is_new_job || matches!(self, Self::Entry { .. }) {
                state.progress += 1;
            }
            state.activity.replace(self)
        }));
        work()
    }
}

impl fmt::Display for Activity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Job(name) => write!(f, "running the job `{name}`"),
            Self::Request(service) => write!(f, "handling a request for `{service}`"),
            Self::Entry { index, target } => write!(f, "applying entry {index} to {target}"),
        }
    }
}

/// Restores the thread's earlier activity, also after a panic.
struct OuterActivity(Option<Activity>);

impl Drop for OuterActivity {
    fn drop(&mut self) {
        update(|state| state.activity = self.0);
    }
}

/// What a thread tells about itself.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ThreadState {
    /// A loop is watched all the time, and any other thread only during an activity.
    pub(crate) is_loop: bool,
    /// Rises whenever the thread gets on.
    pub(crate) progress: u64,
    pub(crate) activity: Option<Activity>,
}

/// A thread that has had a loop or an activity.
#[derive(Debug)]
pub(crate) struct KnownThread {
    pub(crate) handle: std::thread::Thread,
    /// Its file `stat`, on a system that has one.
    pub(crate) stat: Option<PathBuf>,
    pub(crate) state: Mutex<ThreadState>,
}

static THREADS: Mutex<Vec<Weak<KnownThread>>> = Mutex::new(Vec::new());

thread_local! {
    static THIS_THREAD: Arc<KnownThread> = register();
}

fn register() -> Arc<KnownThread> {
    let stat = std::fs::canonicalize("/proc/thread-self/stat").ok();
    let thread = Arc::new(KnownThread { handle: std::thread::current(), stat, state: Mutex::default() });
    let mut threads = lock(&THREADS);
    threads.retain(|thread| thread.strong_count() > 0);
    threads.push(Arc::downgrade(&thread));
    thread
}

/// The known threads that still run.
pub(crate) fn threads() -> Vec<Arc<KnownThread>> {
    lock(&THREADS).iter().filter_map(Weak::upgrade).collect()
}

/// The activity of the calling thread. The panic hook may ask while the thread ends.
pub(crate) fn current() -> Option<Activity> {
    THIS_THREAD.try_with(|thread| lock(&thread.state).activity).ok().flatten()
}

/// Changes the state of the calling thread.
pub(crate) fn update<T>(change: impl FnOnce(&mut ThreadState) -> T) -> T {
    THIS_THREAD.with(|thread| change(&mut lock(&thread.state)))
}

pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
