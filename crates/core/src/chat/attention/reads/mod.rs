//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod activity;
pub(in crate::chat) mod changed_lists;
pub(in crate::chat) mod list;
pub(in crate::chat) mod local_time;
pub(in crate::chat) mod preferences;
pub(in crate::chat) mod presence;
pub(in crate::chat) mod push;
pub(in crate::chat) mod read;
pub(in crate::chat) mod save_markers;
pub(in crate::chat) mod saved;
pub(in crate::chat) mod sidebar;
pub(in crate::chat) mod threads;
pub(in crate::chat) mod typing;
pub(in crate::chat) mod unread;
