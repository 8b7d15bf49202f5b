//! Each of these operations also has a line in [the list](crate::operation).

pub mod add_emoji;
pub(crate) mod avatar;
pub(crate) mod cancel_upload;
pub(crate) mod chunk;
pub(crate) mod file_text;
pub(crate) mod remove_emoji;
pub(crate) mod upload;
