//! The webhooks of GitHub.

mod issue;
mod push;
mod release;
mod workflow_run;

use papo_protocol::Severity;
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::error::{self, FormatError};
use crate::language::Language;
use crate::markdown;
use crate::notice::{Notice, Part, Wording};

#[derive(Deserialize)]
struct Envelope {
    action: Option<String>,
}

#[derive(Deserialize)]
struct Repository {
    id: u64,
    full_name: String,
}

#[derive(Deserialize)]
struct User {
    login: String,
}

/// Returns `None` for an event that gets no message.
pub(crate) fn read(event: &str, json: &[u8]) -> Result<Option<Notice>, FormatError> {
    // The action comes first, so that the payload of an ignored event may have any shape.
    let action = || parse::<Envelope>(json).map(|envelope| envelope.action.unwrap_or_default());
    match event {
        "issues" | "pull_request" | "pull_request_review" => issue::read(event, &action()?, json),
        "push" => Ok(push::notice(&parse(json)?)),
        "release" if action()? == "published" => Ok(Some(release::notice(&parse(json)?))),
        "workflow_run" if action()? == "completed" => Ok(workflow_run::notice(&parse(json)?)),
        _ => Ok(None),
    }
}

fn parse<T: DeserializeOwned>(json: &[u8]) -> Result<T, FormatError> {
    error::parse("GitHub", json)
}

/// A deleted account is `null`, and GitHub's pages call it "ghost".
fn login(user: Option<&User>) -> String {
    let login = user.map(|user| markdown::name(&user.login));
    login.filter(|login| !login.is_empty()).unwrap_or_else(|| "ghost".to_owned())
}

/// Returns the notice of an event that mentions nobody.
fn event_notice(
    key: &str,
    event_id: String,
    time: i64,
    color: [u8; 3],
    wording: impl Fn(Language) -> Wording,
) -> Notice {
    Notice {
        key: format!("github:{key}"),
        severity: Severity::Info,
        time: Some(time),
        step: 0,
        parts: vec![Part { id: event_id, is_over: true }],
        only_updates: false,
        opens_thread: false,
        color,
        english: wording(Language::English),
        portuguese: wording(Language::Portuguese),
    }
}
