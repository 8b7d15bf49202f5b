//! A failed check ends a run as a panic does, so that both are reported and shrunk alike.

use std::fmt::Display;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

pub(crate) struct Fault {
    /// What stays the same while the run is shrunk.
    pub(crate) kind: String,
    pub(crate) details: String,
}

/// Ends the run. Unlike a panic it prints nothing, because shrinking repeats a fault hundreds of times.
pub(crate) fn fail(kind: impl Display, details: impl Display) -> ! {
    resume_unwind(Box::new(Fault { kind: kind.to_string(), details: details.to_string() }))
}

pub(crate) fn fault_of(run: impl FnOnce()) -> Option<Fault> {
    let cause = catch_unwind(AssertUnwindSafe(run)).err()?;
    let panicked = |_| Fault { kind: "a panic".to_owned(), details: "its message is above".to_owned() };
    Some(cause.downcast().map_or_else(panicked, |fault| *fault))
}
