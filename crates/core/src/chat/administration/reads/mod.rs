//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod audit;
pub(in crate::chat) mod cluster;
pub(in crate::chat) mod departure;
pub(in crate::chat) mod greeting;
pub(in crate::chat) mod takeout;
pub(in crate::chat) mod team;
