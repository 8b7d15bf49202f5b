//! Decides what a refusal means for a mail.
//!
//! SMTP calls every code from 500 on permanent, but an operator can correct most of them. So a mail is given up only if the
//! server says that its recipient does not exist.

use std::error::Error as _;
use std::io::{self, ErrorKind};

use lettre::Address;
use lettre::transport::smtp::Error;
use papo_core::chat::MailFailure;

/// The enhanced status codes for a bad mailbox, domain or syntax, a moved mailbox, and a domain without mail.
const BAD_RECIPIENT_CODES: [&str; 5] = ["5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10"];
/// What servers say if they have no such codes.
const BAD_RECIPIENT_PHRASES: [&str; 9] = [
    "no such user",
    "no such mailbox",
    "no such recipient",
    "user unknown",
    "unknown user",
    "unknown recipient",
    "user not found",
    "invalid recipient",
    "unrouteable address",
];
/// Postfix and Exim refuse a sender or a client only after they have heard the recipient.
const BAD_SENDER_PHRASES: [&str; 4] =
    ["sender address rejected", "sender verify failed", "client host rejected", "helo command rejected"];
/// The server is shutting down, or wants a login or TLS.
const SERVER_CODES: [u16; 2] = [421, 530];

/// The words of the server or the network.
pub(crate) fn describe(error: &Error) -> String {
    let Some(cause) = error.source() else { return error.to_string() };
    let kind = cause.downcast_ref().map(io::Error::kind);
    match error.status() {
        Some(code) => format!("{code} {cause}"),
        None if matches!(kind, Some(ErrorKind::WouldBlock | ErrorKind::TimedOut)) => {
            "no answer in time".to_owned()
        }
        None if error.is_response() => "the server hung up, or does not speak SMTP".to_owned(),
        None => cause.to_string(),
    }
}

pub(crate) fn of_recipient(error: &Error, to: &Address) -> MailFailure {
    let answer = hide_recipient(&describe(error), to);
    let text = format!("the recipient was not accepted: {answer}");
    let has_code = answer.split(' ').nth(1).is_some_and(|code| BAD_RECIPIENT_CODES.contains(&code));
    let says = |phrases: &[&str]| phrases.iter().any(|phrase| answer.to_lowercase().contains(phrase));
    if concerns_all_mails(error) || says(&BAD_SENDER_PHRASES) {
        MailFailure::Server(text)
    } else if error.is_permanent() && (has_code || says(&BAD_RECIPIENT_PHRASES)) && !says(&["sender"]) {
        MailFailure::Rejected(text)
    } else {
        // A server that does not relay to a guest's domain may still take everybody else's mail.
        MailFailure::Deferred(text)
    }
}

pub(crate) fn of_content(error: &Error, to: &Address) -> MailFailure {
    let text = format!("the mail was not accepted: {}", hide_recipient(&describe(error), to));
    if concerns_all_mails(error) { MailFailure::Server(text) } else { MailFailure::Deferred(text) }
}

fn concerns_all_mails(error: &Error) -> bool {
    error.status().is_none_or(|code| SERVER_CODES.contains(&code.into()))
}

/// Logs and administrators must not learn who has private messages, nor get a link that a spam filter quotes.
fn hide_recipient(answer: &str, to: &Address) -> String {
    let user = to.user().to_lowercase();
    let words = answer.split_whitespace().map(|word| {
        let lower = word.to_lowercase();
        if lower.contains(&format!("{user}@")) || lower.trim_matches(|it: char| !it.is_alphanumeric()) == user
        {
            "(recipient)"
        } else if word.contains("/#") || word.contains("?link=") {
            "(link)"
        } else {
            word
        }
    });
    words.collect::<Vec<_>>().join(" ")
}
