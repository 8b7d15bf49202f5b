//! Each of these reads also has a line in [the list](crate::query).

pub(crate) mod custom_emoji;
pub(crate) mod download;
pub(crate) mod file;
pub(crate) mod storage;
