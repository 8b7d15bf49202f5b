//! The pure parts of Web Push. No test here opens a socket; `testing/processes` sends real pushes.

mod guard;
mod payload;
mod settings;
