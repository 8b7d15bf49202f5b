//! E-mail: invitations, forgotten passwords, new addresses, alerts, and one mail about what somebody has missed.

pub(super) mod health;
pub mod operations;
pub(super) mod reads;
