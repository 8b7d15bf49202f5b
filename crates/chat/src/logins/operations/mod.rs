//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(crate) mod accept_invitation;
pub(crate) mod admission;
pub(crate) mod connect_login;
pub(crate) mod device_listed;
pub(crate) mod device_note;
pub(crate) mod device_used;
pub(crate) mod disable_second_factor;
pub(crate) mod dismiss_login;
pub(crate) mod drop_password;
pub(crate) mod enable_second_factor;
pub(crate) mod end_device;
pub(crate) mod invitation_link;
pub(crate) mod invitation_note;
pub(crate) mod login;
pub(crate) mod login_refused;
pub(crate) mod logout;
pub(crate) mod password;
pub(crate) mod password_rules;
pub(crate) mod require_second_factor;
pub(crate) mod revoke_invitation;
pub(crate) mod sso_claims;
pub(crate) mod sso_dismiss;
pub(crate) mod sso_email;
pub(crate) mod sso_login;
pub(crate) mod use_code;
