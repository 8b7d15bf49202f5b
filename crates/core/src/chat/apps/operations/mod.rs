//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod acknowledge;
pub(in crate::chat) mod command;
pub(in crate::chat) mod expire_interactions;
pub(in crate::chat) mod heard;
pub(in crate::chat) mod listen;
pub(in crate::chat) mod press;
pub(in crate::chat) mod run_command;
pub(in crate::chat) mod skip_backlog;
