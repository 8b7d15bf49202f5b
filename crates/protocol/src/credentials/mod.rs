//! What proves who somebody is: passwords, single sign-on, second factors, sessions and their devices.

pub mod devices;
pub(crate) mod identities;
pub(crate) mod operations;
pub(crate) mod passwords;
pub(crate) mod reads;
pub mod refusals;
pub mod reset_links;
pub(super) mod session_kind;
pub(crate) mod subscriptions;
pub mod totp;
