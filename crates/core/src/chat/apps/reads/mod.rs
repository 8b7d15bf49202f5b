//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod apps;
pub(in crate::chat) mod bot_events;
pub(in crate::chat) mod bot_socket;
pub(in crate::chat) mod bot_status;
pub(in crate::chat) mod commands;
pub(in crate::chat) mod describe;
pub(in crate::chat) mod ephemeral;
pub(in crate::chat) mod ids;
pub(in crate::chat) mod interaction_details;
pub(in crate::chat) mod interaction_state;
pub(in crate::chat) mod show_prompts;
pub(in crate::chat) mod show_status;
pub(in crate::chat) mod sync_stream;
pub(in crate::chat) mod views;
