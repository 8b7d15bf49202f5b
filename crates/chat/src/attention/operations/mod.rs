//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(crate) mod arrange;
pub(crate) mod follow;
pub(crate) mod keywords;
pub(crate) mod mark;
pub(crate) mod mark_all_read;
pub(crate) mod mark_read;
pub(crate) mod mark_unread;
pub(crate) mod markers;
pub(crate) mod notify;
pub(crate) mod notify_default;
pub(crate) mod past_calls;
pub(crate) mod pause;
pub(crate) mod remind;
pub(crate) mod save;
pub(crate) mod section;
pub(crate) mod set_status;
pub(crate) mod status_ended;
pub(crate) mod subscribe;
pub(crate) mod time_zone;
pub(crate) mod unsubscribe;
pub(crate) mod working_hours;
