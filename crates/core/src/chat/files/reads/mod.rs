//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod custom_emoji;
pub(in crate::chat) mod download;
pub(in crate::chat) mod file;
pub(in crate::chat) mod storage;
