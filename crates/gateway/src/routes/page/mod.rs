//! The page: its files, and its WebSocket.
//!
//! `socket` holds the connection. `relay` decides what the page gets of the [feed](crate::feed), and `rendering` encodes that.

mod compatibility;
mod counts;
mod deadline;
mod emoji;
mod fan_out;
pub(super) mod files;
mod highlight;
mod manifest;
mod presence;
mod relay;
mod rendering;
mod share;
mod short_lists;
mod shortening;
mod socket;
mod tree;

use axum::Router;
use axum::routing::{any, get};

pub(super) use self::rendering::Rendering;
use super::Web;

/// The path of the WebSocket.
pub(super) const CHAT: &str = "/chat";

/// Every path that no other route has is taken for one of the page's files.
pub(super) fn routes() -> Router<Web> {
    Router::new()
        .route(CHAT, any(socket::open))
        .route("/version", get(files::version))
        .route("/emoji.json", get(emoji::serve))
        .route("/share", any(share::missed))
        .fallback(files::serve)
}
