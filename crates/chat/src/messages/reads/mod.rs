//! Each of these reads also has a line in [the list](crate::chat::query).

pub(crate) mod by_time;
mod chronology;
pub(crate) mod history;
pub(crate) mod lookup;
pub(crate) mod message_at;
pub(crate) mod message_controls;
pub(crate) mod message_sources;
pub(crate) mod messages;
pub(crate) mod own_messages;
pub(crate) mod receipt;
pub(crate) mod repliers;
pub(crate) mod sync;
