//! A panic ends the process, unless it happens in a parser whose result the caller can do without.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::io::Write;
use std::panic::{UnwindSafe, catch_unwind};
use std::sync::{Mutex, PoisonError};
use std::thread;

use crate::Exit;

thread_local! {
    /// The name of the parser that this thread runs within [`contain_panic`].
    static PARSER: Cell<Option<&'static str>> = const { Cell::new(None) };
}

/// Runs a parser of users' input, and returns `None` if it panics. The process goes on, so `parse` must change no shared state.
///
/// A plain `catch_unwind` does not work in Papo's programs, because their panic hook exits before anything unwinds.
pub fn contain_panic<T>(parser: &'static str, parse: impl FnOnce() -> T + UnwindSafe) -> Option<T> {
    let outer = PARSER.replace(Some(parser));
    let parsed = catch_unwind(parse);
    PARSER.set(outer);
    parsed.ok()
}

/// Leaves out the panic's message, which may quote the input. Each place is logged once, because a stored text is parsed for every reader.
fn log_contained(parser: &str, place: &str) {
    static LOGGED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    if LOGGED.lock().unwrap_or_else(PoisonError::into_inner).insert(place.to_owned()) {
        tracing::error!(parser, place, "a parser has panicked, and the process goes on: report this bug");
    }
}

/// Ends the process when any thread panics: a panic is a bug, and nothing can be trusted after it.
pub(crate) fn die_of_panics() {
    std::panic::set_hook(Box::new(move |panic| {
        let place = panic.location().map(ToString::to_string).unwrap_or_default();
        if let Some(parser) = PARSER.get() {
            return log_contained(parser, &place);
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
