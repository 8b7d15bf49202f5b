//! The reads of this subject.

pub(crate) mod by_time;
pub(crate) mod history;
pub(crate) mod lookup;
pub(crate) mod message_at;
pub(crate) mod message_controls;
pub(crate) mod message_sources;
pub(crate) mod messages;
pub(crate) mod own_messages;
pub(crate) mod previews;
pub(crate) mod receipt;
pub(crate) mod repliers;
pub(crate) mod sync;
