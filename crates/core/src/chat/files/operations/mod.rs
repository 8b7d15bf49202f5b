//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod add_emoji;
pub(in crate::chat) mod avatar;
pub(in crate::chat) mod cancel_upload;
pub(in crate::chat) mod chunk;
pub(in crate::chat) mod file_text;
pub(in crate::chat) mod remove_emoji;
pub(in crate::chat) mod upload;
