//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod follow;
pub(crate) mod mark;
pub(crate) mod mark_all_read;
pub(crate) mod mark_read;
pub(crate) mod mark_unread;
pub(crate) mod markers;
pub(crate) mod next_time;
pub(crate) mod notify_anyway;
pub(crate) mod past_calls;
pub(crate) mod remind;
pub(crate) mod repeat;
pub(crate) mod save;
