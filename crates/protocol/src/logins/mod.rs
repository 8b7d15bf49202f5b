//! How people get in and out: registering, passwords, single sign-on, second factors, invitations and sessions.

pub(super) mod operations;
pub(super) mod reads;
