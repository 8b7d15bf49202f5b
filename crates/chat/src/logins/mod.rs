//! How people get in: registering, logging in with a password or by single sign-on, and who may do so.
//!
//! It keeps nothing itself, but combines credentials and invitations.

pub(super) mod operations;
pub(super) mod reads;
pub(super) mod sign_on;
mod standing;

use crate::{ChatState, credentials};

pub use self::sign_on::*;
pub(crate) use self::standing::*;

/// Erases the names of people who were invited or refused long ago.
pub(crate) fn expire_in_logins(chat: &mut ChatState) {
    crate::invitations::expire_invitation_notes(chat);
    credentials::expire_refused_logins(chat);
}
