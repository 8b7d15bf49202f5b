//! Messages: sending, editing, deleting, reacting, pinning, and reading them.

pub(super) mod control;
pub mod layout;
pub mod operations;
pub mod reactions;
pub(super) mod writing;
