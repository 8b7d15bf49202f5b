//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod attach;
pub(in crate::chat) mod color;
pub(in crate::chat) mod controls;
pub(in crate::chat) mod delete;
pub(in crate::chat) mod delete_messages;
pub(in crate::chat) mod detach;
pub(in crate::chat) mod edit;
pub(in crate::chat) mod extensions;
pub(in crate::chat) mod mention;
pub(in crate::chat) mod message;
pub(in crate::chat) mod messages_deleted;
pub(in crate::chat) mod pin;
pub(in crate::chat) mod publish;
pub(in crate::chat) mod react;
pub(in crate::chat) mod target;
pub(in crate::chat) mod withdraw;
