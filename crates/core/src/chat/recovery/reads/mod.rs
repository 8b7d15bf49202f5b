//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod review;
pub(in crate::chat) mod suspensions;
