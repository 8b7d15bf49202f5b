//! Each of these reads also has a line in [the list](crate::query).

pub(crate) mod forgot_password;
pub(crate) mod mail_status;
pub(crate) mod own_mail;
pub(crate) mod stop_mail;
