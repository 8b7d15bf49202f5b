//! Who exists: people and bots.

pub mod address;
pub(super) mod admission;
pub(super) mod credentials;
pub(super) mod device_label;
pub mod directory;
pub(super) mod listings;
pub mod operations;
pub(super) mod profile;
pub(super) mod reads;
pub mod roles;
/// What a session token claims, and how it is written.
pub mod sessions;
pub(super) mod traces;
pub(super) mod twins;
