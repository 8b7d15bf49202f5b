//! Each of these reads also has a line in [the list](crate::chat::query).

pub(crate) mod admission_rules;
pub(crate) mod devices;
pub(crate) mod invitations;
pub(crate) mod login_rules;
pub(crate) mod named_invitations;
pub(crate) mod refused_logins;
pub(crate) mod second_factor;
pub(crate) mod setup_link;
