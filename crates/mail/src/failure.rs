//! Decides what a refusal means for a mail.
//!
//! SMTP calls every code from 500 on permanent, but an operator can correct most of them. So a mail is given up only if the
//! server says that its recipient does not exist, or is closed.

use std::error::Error as _;
use std::io::{self, ErrorKind};

use lettre::Address;
use lettre::transport::smtp::Error;
use papo_chat::MailFailure;

/// The enhanced status codes for a bad mailbox, domain or syntax, a moved mailbox, a domain without mail, and a disabled mailbox.
const BAD_RECIPIENT_CODES: &[&str] = &["5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1"];
/// What servers say if they have no such codes.
const BAD_RECIPIENT_PHRASES: &[&str] = &[
    "no such user",
    "no such mailbox",
    "no such recipient",
    "user unknown",
    "unknown user",
    "unknown recipient",
    "recipient unknown",
    "user not found",
    "recipient not found",
    "mailbox not found",
    "invalid recipient",
    "unrouteable address",
];
/// These mean the same only as the answer to the recipient, and only if no policy is their cause. Exchange Online says the first
/// with 5.4.1 about an unknown address, and Postfix says it with 5.7.1 to a client that has not logged in.
const VAGUE_RECIPIENT_PHRASES: &[&str] =
    &["address rejected", "recipient rejected", "mailbox unavailable", "does not exist"];
const POLICY_PHRASES: &[&str] = &[" 5.7.", " 5.1.7", " 5.1.8", "relay", "auth", "spam", "block", "policy"];
/// A mailbox or its domain is not found for now, or the mailbox is busy or full.
const BUSY_RECIPIENT_CODES: &[&str] = &["4.1.1", "4.1.2", "4.2.0", "4.2.1", "4.2.2", "5.2.2"];
const BUSY_RECIPIENT_PHRASES: &[&str] =
    &["greylist", "graylist", "mailbox full", "mailbox is full", "receiving mail at a rate"];
/// Postfix and Exim refuse a sender or a client only after they have heard the recipient. Microsoft 365, SES, SendGrid and Gmail
/// do so after the content, also when the sender has used up a quota.
const BAD_SENDER_PHRASES: &[&str] = &[
    "sender address rejected",
    "sender verify failed",
    "client host rejected",
    "helo command rejected",
    "sendasdenied",
    "send as this sender",
    "submissionquotaexceeded",
    "throttling failure",
    "verified sender identity",
    "daily user sending",
];
/// SES says these about the sender or, in its sandbox, about the recipient. It names the address that it means.
const BAD_IDENTITY_PHRASES: &[&str] = &["is not verified", "is not authorized"];
/// The server is shutting down, or wants a login or TLS.
const SERVER_CODES: [u16; 2] = [421, 530];

/// Why there is no connection that is logged in.
pub(crate) enum LoginFailure {
    /// Nobody has judged the credentials, so trying again does no harm.
    NotTried(String),
    Temporary(String),
    Permanent(String),
}

/// A refusal, in lower case and without the recipient.
struct Answer(String);

impl Answer {
    fn says(&self, phrases: &[&str]) -> bool {
        phrases.iter().any(|phrase| self.0.contains(phrase))
    }

    fn has_code(&self, codes: &[&str]) -> bool {
        self.0.split(' ').nth(1).is_some_and(|code| codes.contains(&code))
    }

    fn blames_sender(&self, from: &Address) -> bool {
        let address = from.to_string().to_lowercase();
        let domain = format!("identity/{}", from.domain().to_lowercase());
        self.says(BAD_SENDER_PHRASES) || (self.says(BAD_IDENTITY_PHRASES) && self.says(&[&address, &domain]))
    }
}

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

pub(crate) fn of_recipient(error: &Error, from: &Address, to: &Address) -> MailFailure {
    let words = hide_recipient(&describe(error), to);
    let text = format!("the recipient was not accepted: {words}");
    let answer = Answer(words.to_lowercase());
    let is_unknown = answer.has_code(BAD_RECIPIENT_CODES)
        || answer.says(BAD_RECIPIENT_PHRASES)
        || (answer.says(VAGUE_RECIPIENT_PHRASES) && !answer.says(POLICY_PHRASES));
    if concerns_all_mails(error) || answer.blames_sender(from) {
        MailFailure::Server(text)
    } else if answer.has_code(BUSY_RECIPIENT_CODES) || answer.says(BUSY_RECIPIENT_PHRASES) {
        MailFailure::DeferredRecipient(text)
    } else if error.is_permanent() && is_unknown && !answer.says(&["sender"]) {
        MailFailure::Rejected(text)
    } else {
        // A server that does not relay to a guest's domain may still take everybody else's mail.
        MailFailure::Deferred(text)
    }
}

/// After the content, a full or disabled mailbox may be the sender's own, so fewer answers are blamed on the recipient.
pub(crate) fn of_content(error: &Error, from: &Address, to: &Address) -> MailFailure {
    let words = hide_recipient(&describe(error), to);
    let text = format!("the mail was not accepted: {words}");
    let answer = Answer(words.to_lowercase());
    if concerns_all_mails(error) {
        MailFailure::Server(text)
    } else if answer.blames_sender(from) {
        MailFailure::Server(format!("the sender {from} was not accepted: {words}"))
    } else if error.is_permanent() && answer.says(BAD_RECIPIENT_PHRASES) && !answer.says(&["sender"]) {
        MailFailure::Rejected(text)
    } else {
        MailFailure::Deferred(text)
    }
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
