//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod read_tokens;
pub(in crate::chat) mod tokens;
