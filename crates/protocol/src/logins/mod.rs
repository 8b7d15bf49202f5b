//! How people get in and out: registering, passwords, single sign-on, second factors, invitations and sessions.

pub mod devices;
mod identities;
pub(super) mod invitations;
pub mod issuers;
pub(super) mod operations;
pub(super) mod passwords;
pub(super) mod reads;
pub mod refusals;
pub mod reset_links;
pub(super) mod session_kind;
pub mod setup_links;
pub mod totp;
