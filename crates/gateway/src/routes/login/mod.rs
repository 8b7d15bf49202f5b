//! How a browser gets its session cookie: with a password, a second factor, or single sign-on.

pub(super) mod cookie;
mod greeting;
pub(super) mod oidc;
pub(super) mod registration;
pub(super) mod second_factor;
pub(super) mod sessions;
mod sign_on_session;

use axum::Router;
use axum::middleware::from_fn;
use axum::routing::{get, post};

use super::Web;
use crate::admission::body;

/// The path for logging in and out.
pub(super) const SESSION: &str = "/session";

pub(super) fn routes() -> Router<Web> {
    Router::new()
        .route(
            SESSION,
            get(sessions::renew).post(sessions::begin).put(sessions::change).delete(sessions::end),
        )
        .route(&format!("{SESSION}/greeting"), post(greeting::serve))
        .route(&format!("{SESSION}/{{service}}"), post(second_factor::serve))
        .merge(oidc::routes())
        .route_layer(from_fn(body::read_ahead))
}
