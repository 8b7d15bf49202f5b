//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod return_scheduled;
pub(in crate::chat) mod schedule;
pub(in crate::chat) mod unschedule;
