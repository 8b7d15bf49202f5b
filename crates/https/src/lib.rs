//! The HTTPS client with which Papo reaches other servers: buckets, identity providers, Slack, push services and linked sites.
//!
//! It speaks HTTP/1.1, follows no redirect, and uses the proxy that `HTTPS_PROXY` names. It also accepts `http` addresses, so the caller
//! decides where those are allowed. Addresses that users have chosen need an [`AddressGuard`].

mod client;
mod connector;
mod error;
mod public;
mod roots;

pub use client::{Client, Options};
pub use connector::AddressGuard;
pub use error::{Error, causes, certificate_advice};
pub use public::{is_public, may_be_public};
pub use roots::Roots;
