//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod acknowledge;
pub(crate) mod answer;
pub(crate) mod bot;
pub(crate) mod bot_addresses;
pub(crate) mod bot_settings;
pub(crate) mod command;
pub(crate) mod expire_interactions;
pub(crate) mod heard;
pub(crate) mod hook;
pub mod interact;
pub(crate) mod join_stream;
pub(crate) mod listen;
pub(crate) mod press;
pub(crate) mod run_command;
pub(crate) mod show_view;
pub(crate) mod skip_backlog;
pub(crate) mod thread_context;
pub(crate) mod thread_title;
