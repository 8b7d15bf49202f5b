//! Types for every message that crosses a socket.
//!
//! Incoming bytes are first checked against size limits ([`limits`]), then read leniently by the [decoder](crate::codec). Names and
//! texts are validated in one place ([`check`]). The result is a value that is always valid. Outgoing messages are
//! exactly what existing clients read, plus optional keys.
//!
//! The operations of the chat are defined in [`crate::operation`], and its reads in [`crate::query`].
//! Requests, replies and publications work with any of them.
//!
//! Read in this order:
//!
//! * [`request`] and [`reply`]: what clients and the chat exchange.
//! * [`series`]: many imported records in one request.
//! * [`publication`] and [`topic`]: what subscribers receive.
//! * [`envelope`]: how brokers and servidores pass requests on.
//! * [`stamp`]: how the proxy knows what it has already forwarded.
//! * [`referencia`] and [`peer`]: messages of the old system, to the referencia and between servidores.
//! * [`admin`]: how operators list and change the members.
//!
//! Not done here: deciding who may make a request (`papo_access`), replicating the log (servidores have their own protocol for that), and sockets.

pub mod admin;
pub mod archive;
pub mod check;
pub mod envelope;
pub mod files;
pub mod gateway;
pub mod json;
pub mod limits;
mod message;
pub mod names;
pub mod peer;
pub mod publication;
mod record;
pub mod referencia;
pub mod reply;
pub mod request;
pub mod schema;
mod secret;
pub mod series;
mod service;
pub mod stamp;
pub mod text;
pub mod topic;

pub use crate::clock::timestamp;
pub use crate::codec::{FieldError, Malformed};
pub use secret::Secret;
pub use service::Service;
