//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod bot;
pub(in crate::chat) mod hook;
pub(in crate::chat) mod read_token;
pub(in crate::chat) mod revoke_token;
pub(in crate::chat) mod token;
