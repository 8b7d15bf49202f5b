//! E-mail: words the mails of the chat, and hands them to an SMTP server.
//!
//! The core's [`Mailer`](papo_chat::Mailer) decides who gets which mail, and when a failed one is tried again.

mod connection;
mod failure;
mod layout;
mod login;
mod message;
mod oauth;
mod oauth_settings;
mod secret;
mod sender;
mod settings;
mod smtp;
mod smtp_url;
mod words;

pub use sender::{ATTEMPT_LIMIT, Sender};
pub use settings::MailSettings;
pub use smtp_url::is_remote_server;
