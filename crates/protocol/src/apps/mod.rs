//! Bots that listen: their events, commands and presses, and their answers that only one person sees.

pub(super) mod assistants;
pub mod choices;
pub mod commands;
pub mod ids;
pub(super) mod interactions;
pub(super) mod named;
pub mod operations;
pub mod proof;
pub(super) mod reads;
mod repeats;
pub(super) mod retries;
pub(super) mod settings;
pub(super) mod sockets;
