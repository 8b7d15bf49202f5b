//! The HTTPS client with which Papo reaches other servers: buckets, identity providers, Slack and push services.
//!
//! It speaks HTTP/1.1, follows no redirect, and uses the proxy that `HTTPS_PROXY` names. It also accepts `http` addresses, so the caller
//! decides where those are allowed. Addresses that users have chosen need an [`AddressGuard`].

mod client;
mod connector;
mod error;
mod roots;

pub use client::{Client, Options};
pub use connector::{AddressGuard, Connector};
pub use error::{Error, causes, certificate_advice};
pub use roots::Roots;
