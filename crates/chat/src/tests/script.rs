//! Scripts: each line holds a request and, after `->`, its expected result.
//!
//! ```text
//! ana/1  publish geral bom dia   -> done, on geral after 4
//! +24h
//! ```
//!
//! `ana/1` is the author and the request id (`ana/-`: none; `ana/b7.1`: given by the broker of incarnation 7;
//! `operator/1`: by an operator's tool). A line that begins with `+` lets hours (`h`) or minutes (`m`) of log
//! time pass. The bootstrap entry is at index 1.

use papo_protocol::log::{Payload, RequestId};
use papo_protocol::{ConversationName, Operation, Outcome};

use super::support::{
    Chat, HOUR, MINUTE, admit, broker_id, channel, client_id, dismiss, imported, join, leave, login, logout,
    message, operator_id, password, publish, register,
};
use crate::ApplyResult;

/// Runs `script` on a new chat, and returns the chat.
///
/// # Panics
/// If a request has another result than the script expects.
pub(super) fn run(script: &str) -> Chat {
    let mut chat = Chat::founded();
    for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
        if let Some(wait) = line.strip_prefix('+') {
            chat.wait(span(wait));
            continue;
        }
        let (request, expected) = line.split_once("->").expect("a request says what it comes to");
        let (who, what) = request.trim().split_once(' ').expect("a request has an author and a verb");
        let (author, id) = match who.split_once('/').expect("an author is followed by a request id") {
            ("operator", id) => ("", operator_id(id)),
            (author, id) => (author, request_id(id)),
        };
        let applied = chat.apply(author, id, payload(what.trim()));
        assert_eq!(describe(&applied), expected.trim(), "{line}");
    }
    chat
}

fn span(text: &str) -> i64 {
    let (count, unit) = text.split_at(text.len() - 1);
    let unit = match unit {
        "h" => HOUR,
        "m" => MINUTE,
        _ => panic!("hours or minutes pass, not {text}"),
    };
    unit * count.parse::<i64>().expect("a number of hours or minutes")
}

fn request_id(text: &str) -> Option<RequestId> {
    let from_broker = text.strip_prefix('b').and_then(|text| text.split_once('.'));
    match from_broker {
        Some((incarnation, counter)) => {
            broker_id(incarnation.parse().expect("an incarnation"), counter.parse().expect("a counter"))
        }
        None if text == "-" => None,
        None => client_id(text),
    }
}

fn payload(text: &str) -> Payload {
    match text.split_once(' ') {
        Some(("imported", rest)) => imported(operation(rest)),
        Some(("admit", name)) => admit(name),
        Some(("dismiss", name)) => dismiss(name),
        _ => operation(text).into(),
    }
}

fn operation(text: &str) -> Operation {
    let (verb, rest) = text.split_once(' ').unwrap_or((text, ""));
    let said = || rest.split_once(' ').expect("what is said has an addressee and a text");
    match verb {
        "login" if rest.is_empty() => login(),
        "login" => register(rest),
        "password" => password(rest),
        "logout" => logout(rest == "all", rest.parse().unwrap_or(0)),
        "channel" => channel(rest),
        "join" => join(rest),
        "leave" => leave(rest),
        "publish" => publish(said().0, said().1),
        "message" => message(said().0, said().1),
        _ => panic!("no such verb: {verb}"),
    }
}

fn describe(applied: &ApplyResult) -> String {
    let mut text = match applied.outcome {
        Outcome::Done => "done".to_owned(),
        Outcome::Refused(refusal) => refusal.as_str().replace('_', " "),
    };
    if let Some(index) = applied.retry_of {
        text += &format!(", as at {index}");
    }
    if let Some(delivery) = &applied.delivery {
        text += &match &delivery.topic.of {
            ConversationName::Channel(channel) => format!(", on {channel} after {}", delivery.previous),
            ConversationName::User(user) => format!(", to {user} after {}", delivery.previous),
        };
    }
    text
}
