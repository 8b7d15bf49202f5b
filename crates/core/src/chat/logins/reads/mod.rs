//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod admission_rules;
pub(in crate::chat) mod devices;
pub(in crate::chat) mod invitations;
pub(in crate::chat) mod login_rules;
pub(in crate::chat) mod named_invitations;
pub(in crate::chat) mod refused_logins;
pub(in crate::chat) mod second_factor;
pub(in crate::chat) mod setup_link;
