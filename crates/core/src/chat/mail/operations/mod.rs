//! Each of these operations also has a line in [the list](crate::chat::operation).

pub(in crate::chat) mod confirm_email;
pub(in crate::chat) mod invited_email;
pub(in crate::chat) mod mail_choices;
pub(in crate::chat) mod mail_invitation;
pub(in crate::chat) mod mail_note;
pub(in crate::chat) mod request_email;
pub(in crate::chat) mod test_mail;
