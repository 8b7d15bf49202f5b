//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod free_handle;
pub(in crate::chat) mod handle;
