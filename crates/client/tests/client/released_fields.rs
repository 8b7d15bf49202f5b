//! The struct literals and patterns of programs that were written against a release still compile.
//!
//! The compiler does the checking. The process tests of each release check that its list is unchanged.

#[rustfmt::skip]
#[allow(warnings, clippy::all, reason = "no new lint may force a change to it")]
#[path = "../../../../testing/releases/2a59ace/fields.rs"]
mod release_2a59ace;

#[rustfmt::skip]
#[allow(warnings, clippy::all, reason = "no new lint may force a change to it")]
#[path = "../../../../testing/releases/f5c4fc9/fields.rs"]
mod release_f5c4fc9;
