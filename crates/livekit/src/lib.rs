//! LiveKit, the media server for calls: its settings, tokens, configuration and room API.
//!
//! Papo and LiveKit share one [`Secret`]. The gateway signs a [token](LiveKit::join_token) with it for each browser that it lets in.
//! The coordinator uses [`Rooms`] to see who is in a call, and to remove people. The core decides who may be there.

mod api;
mod config;
mod rooms;
mod secret;
mod server;
mod settings;

pub use api::Error;
pub use config::{API_PORT, MEDIA_PORT, ServerConfig};
pub use rooms::{Eviction, Listing, Rooms};
pub use secret::{KEY_NAME, Secret};
pub use server::LiveKit;
pub use settings::LiveKitSettings;
