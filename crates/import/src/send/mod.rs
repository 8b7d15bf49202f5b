//! Sends records to the chat.

pub(crate) mod outbox;
pub(crate) mod sender;
