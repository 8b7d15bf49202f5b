//! Each of these operations also has a line in [the list](crate::operation).

pub(crate) mod confirm_email;
pub(crate) mod invited_email;
pub(crate) mod mail_choices;
pub(crate) mod mail_invitation;
pub(crate) mod mail_note;
pub(crate) mod request_email;
pub(crate) mod test_mail;
