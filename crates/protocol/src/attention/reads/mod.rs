//! Each of these reads also has a line in [the list](crate::query).

pub(crate) mod activity;
pub mod changed_lists;
pub(crate) mod list;
pub(crate) mod presence;
pub(crate) mod read;
pub(crate) mod save_markers;
pub(crate) mod saved;
pub(crate) mod threads;
pub(crate) mod typing;
pub mod unread;
