//! Admits connections and bodies.

pub(crate) mod accept;
pub(crate) mod body;
pub(crate) mod forwarded;
pub(crate) mod limits;
pub(crate) mod meter;
pub(crate) mod problems;
pub(crate) mod timeouts;
pub(crate) mod tls;
pub(crate) mod turns;
pub(crate) mod visit;
pub(crate) mod websocket;
