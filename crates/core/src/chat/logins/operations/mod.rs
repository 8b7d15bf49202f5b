//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod accept_invitation;
pub(in crate::chat) mod admission;
pub(in crate::chat) mod connect_login;
pub(in crate::chat) mod device_listed;
pub(in crate::chat) mod device_note;
pub(in crate::chat) mod device_used;
pub(in crate::chat) mod disable_second_factor;
pub(in crate::chat) mod dismiss_login;
pub(in crate::chat) mod drop_password;
pub(in crate::chat) mod enable_second_factor;
pub(in crate::chat) mod end_device;
pub(in crate::chat) mod invitation_link;
pub(in crate::chat) mod invitation_note;
pub(in crate::chat) mod login;
pub(in crate::chat) mod login_refused;
pub(in crate::chat) mod logout;
pub(in crate::chat) mod password;
pub(in crate::chat) mod password_rules;
pub(in crate::chat) mod require_second_factor;
pub(in crate::chat) mod revoke_invitation;
pub(in crate::chat) mod sso_claims;
pub(in crate::chat) mod sso_dismiss;
pub(in crate::chat) mod sso_email;
pub(in crate::chat) mod sso_login;
pub(in crate::chat) mod use_code;
