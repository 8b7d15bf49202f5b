//! E-mail: words the mails of the chat, and hands them to an SMTP server.
//!
//! The core's [`Mailer`](papo_core::chat::Mailer) decides who gets which mail, and when a failed one is tried again.

mod failure;
mod layout;
mod message;
mod password;
mod sender;
mod settings;
mod smtp;
mod smtp_url;
mod words;

pub use sender::{ATTEMPT_LIMIT, Sender};
pub use settings::MailSettings;
