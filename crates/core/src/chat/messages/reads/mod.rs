//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod by_time;
mod chronology;
pub(in crate::chat) mod history;
pub(in crate::chat) mod lookup;
pub(in crate::chat) mod message_at;
pub(in crate::chat) mod message_controls;
pub(in crate::chat) mod message_sources;
pub(in crate::chat) mod messages;
pub(in crate::chat) mod own_messages;
pub(in crate::chat) mod receipt;
pub(in crate::chat) mod repliers;
pub(in crate::chat) mod sync;
