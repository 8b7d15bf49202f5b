//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod admission;
pub(crate) mod connect_login;
pub(crate) mod dismiss_login;
pub(crate) mod login;
pub(crate) mod login_refused;
pub(crate) mod sso_claims;
pub(crate) mod sso_dismiss;
pub(crate) mod sso_email;
pub(crate) mod sso_login;
