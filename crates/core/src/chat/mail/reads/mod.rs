//! Each of these reads also has a line in [the list](crate::chat::query).

pub(in crate::chat) mod forgot_password;
pub(in crate::chat) mod mail_status;
pub(in crate::chat) mod own_mail;
pub(in crate::chat) mod stop_mail;
