//! Each of these reads also has a line in [the list](crate::query).

pub(crate) mod apps;
pub(crate) mod bot_events;
pub(crate) mod bot_socket;
pub(crate) mod bot_status;
pub(crate) mod commands;
pub(crate) mod ephemeral;
pub(crate) mod interaction_details;
pub(crate) mod interaction_state;
pub(crate) mod show_prompts;
pub(crate) mod show_status;
pub(crate) mod sync_stream;
pub(crate) mod tokens;
pub(crate) mod views;
