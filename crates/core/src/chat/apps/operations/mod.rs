//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod acknowledge;
pub(in crate::chat) mod answer;
pub(in crate::chat) mod bot_addresses;
pub(in crate::chat) mod bot_settings;
pub(in crate::chat) mod command;
pub(in crate::chat) mod expire_interactions;
pub(in crate::chat) mod heard;
pub(in crate::chat) mod interact;
pub(in crate::chat) mod join_stream;
pub(in crate::chat) mod listen;
pub(in crate::chat) mod press;
pub(in crate::chat) mod run_command;
pub(in crate::chat) mod show_view;
pub(in crate::chat) mod skip_backlog;
pub(in crate::chat) mod thread_context;
pub(in crate::chat) mod thread_title;
