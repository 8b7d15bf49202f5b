//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod arrange;
pub(in crate::chat) mod follow;
pub(in crate::chat) mod keywords;
pub(in crate::chat) mod mark;
pub(in crate::chat) mod mark_all_read;
pub(in crate::chat) mod mark_read;
pub(in crate::chat) mod mark_unread;
pub(in crate::chat) mod markers;
pub(in crate::chat) mod notify;
pub(in crate::chat) mod notify_default;
pub(in crate::chat) mod past_calls;
pub(in crate::chat) mod pause;
pub(in crate::chat) mod remind;
pub(in crate::chat) mod save;
pub(in crate::chat) mod section;
pub(in crate::chat) mod set_status;
pub(in crate::chat) mod status_ended;
pub(in crate::chat) mod subscribe;
pub(in crate::chat) mod time_zone;
pub(in crate::chat) mod unsubscribe;
pub(in crate::chat) mod working_hours;
