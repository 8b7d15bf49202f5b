//! Each of these reads also has a line in [the list](crate::chat::query).

pub(crate) mod review;
pub(crate) mod suspensions;
