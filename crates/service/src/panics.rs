//! A panic ends the process, unless it happens in work that changes no shared state, and whose result the caller can do without.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::io::Write;
use std::panic::{AssertUnwindSafe, UnwindSafe, catch_unwind};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock, Weak};
use std::thread;

use papo_protocol::log::Index;

use crate::Exit;
use crate::activity::{self, Activity, lock};

/// Returns what an operator must know of an entry that cannot be applied.
pub type EntryAdvice = dyn Fn(Index) -> String + Send + Sync;

/// The name of the service that this process is. Tools and tests have none.
static SERVICE: OnceLock<String> = OnceLock::new();
static ADVICE: Mutex<Option<Weak<EntryAdvice>>> = Mutex::new(None);
static CONTAINED: AtomicU64 = AtomicU64::new(0);

thread_local! {
    /// Whether a panic of this thread would be caught now.
    static IS_CONTAINED: Cell<bool> = const { Cell::new(false) };
}

/// Runs a job on users' input, such as a parser, and returns `None` if it panics. The process goes on, so `work` must change no
/// shared state.
///
/// A plain `catch_unwind` does not work in Papo's programs, because their panic hook exits before anything unwinds.
pub fn contain_panic<T>(job: &'static str, work: impl FnOnce() -> T + UnwindSafe) -> Option<T> {
    Activity::Job(job).run(|| catch(work))
}

impl Activity {
    /// Like [`contain_panic`], but only in a service. Simulators and fuzzers that drive the same code must still see its panics.
    ///
    /// After a panic, the caller must discard whatever `work` may have left half changed.
    pub fn contain_panic<T>(self, work: impl FnOnce() -> T) -> Option<T> {
        self.run(|| if SERVICE.get().is_some() { catch(AssertUnwindSafe(work)) } else { Some(work()) })
    }
}

/// Returns how many panics the process has survived.
pub fn contained_panics() -> u64 {
    CONTAINED.load(Ordering::Relaxed)
}

fn catch<T>(work: impl FnOnce() -> T + UnwindSafe) -> Option<T> {
    let outer = IS_CONTAINED.replace(true);
    let result = catch_unwind(work);
    IS_CONTAINED.set(outer);
    result.ok()
}

/// Adds `advice` to the report of a bug in [`Activity::Entry`], for as long as the caller keeps it.
pub fn advise_on_entries(advice: &Arc<EntryAdvice>) {
    *lock(&ADVICE) = Some(Arc::downgrade(advice));
}

/// Logs a bug with the activity that has met it, and exits. `papo local` shows what follows "ends:".
pub(crate) fn end_with_bug(bug: &str, activity: Option<Activity>) -> ! {
    let name = SERVICE.get().map_or("the program", String::as_str);
    let during = activity.map(|activity| format!(" while {activity}")).unwrap_or_default();
    let advice = match (activity, lock(&ADVICE).as_ref().and_then(Weak::upgrade)) {
        (Some(Activity::Entry { index, .. }), Some(advice)) => format!(". {}", advice(index)),
        _ => String::new(),
    };
    tracing::error!("{name} ends: {bug}{during}. Report this bug{advice}");
    std::process::exit(Exit::BrokenInvariant as i32)
}

/// Each place is logged once, because a stored text is parsed for every reader, and a client can repeat its request.
fn note_contained(activity: Activity, place: &str) {
    static LOGGED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    CONTAINED.fetch_add(1, Ordering::Relaxed);
    if lock(&LOGGED).insert(format!("{activity} {place}")) {
        tracing::error!(
            place,
            "a thread has panicked while {activity}, and the process goes on: report this bug"
        );
    }
}

/// Ends the process when any thread panics: a panic is a bug, and nothing can be trusted after it.
pub(crate) fn die_of_panics(service: Option<&str>) {
    if let Some(name) = service {
        SERVICE.get_or_init(|| name.to_owned());
    }
    std::panic::set_hook(Box::new(move |panic| {
        let place = panic.location().map(ToString::to_string).unwrap_or_default();
        // Activities work on users' texts, which the panic's message may quote. So that is left out.
        if let Some(activity) = activity::current() {
            if IS_CONTAINED.get() {
                return note_contained(activity, &place);
            }
            end_with_bug(&format!("broken invariant at {place}"), Some(activity));
        }
        if let Some(why) = panic.payload_as_str().and_then(unwritten) {
            std::process::exit(end_unwritten(why) as i32);
        }
        let thread = thread::current();
        let message = panic.payload_as_str().unwrap_or("no message");
        let backtrace = std::backtrace::Backtrace::capture();
        tracing::error!(thread = thread.name().unwrap_or("?"), place, %backtrace, "broken invariant: {message}");
        std::process::exit(Exit::BrokenInvariant as i32);
    }));
}

/// Returns why `println!` could not write. The standard library reports this only by panicking.
fn unwritten(panic: &str) -> Option<&str> {
    panic.strip_prefix("failed printing to stdout: ")
}

/// Returns the exit code after standard output could not be written. A closed pipe (`papo status | head -1`) is no error.
fn end_unwritten(why: &str) -> Exit {
    if why.starts_with("Broken pipe") {
        return Exit::Ok;
    }
    // Standard error may be on the same full disk.
    let _nobody = writeln!(std::io::stderr(), "standard output: {why}");
    Exit::Disk
}
