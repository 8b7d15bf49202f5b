//! The struct literals and patterns of programs that were written against a release still compile.
//!
//! The compiler does the checking. The process test `release_2a59ace` checks that the list is unchanged.

#[rustfmt::skip]
#[allow(warnings, clippy::all, reason = "no new lint may force a change to it")]
#[path = "../../../../testing/releases/2a59ace/fields.rs"]
mod release_2a59ace;
