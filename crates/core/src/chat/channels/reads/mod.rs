//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod about;
pub(in crate::chat) mod channels;
pub(in crate::chat) mod directory;
pub(in crate::chat) mod find_channels;
