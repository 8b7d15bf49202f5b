//! Translates the webhooks of Alertmanager, Grafana and GitHub, and messages with a key, into notices.
//!
//! A [`Notice`] is the present state of one thing, such as a group of alerts or a pull request. It depends only on the delivery, so a
//! repeated delivery gives an equal notice. Every text in a payload may come from a stranger, and stays plain text.

mod alert_text;
mod alertmanager;
mod alerts;
mod error;
mod github;
mod grafana;
mod language;
mod markdown;
mod notice;
mod own_key;
mod time;

use std::borrow::Cow;

use serde::Deserialize;
use serde::de::IgnoredAny;

pub use crate::error::FormatError;
pub use crate::notice::{Notice, Part, TEXT_BYTES, Wording};
pub use crate::own_key::OwnKey;

const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// What a delivery means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reading {
    /// It has none of these formats.
    Foreign,
    /// It has one of these formats, but its event gets no message.
    Ignored,
    /// It posts or updates a message.
    Notice(Box<Notice>),
}

/// The fields that distinguish the formats.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Outline {
    text: Option<IgnoredAny>,
    attachments: Option<IgnoredAny>,
    blocks: Option<IgnoredAny>,
    group_key: Option<IgnoredAny>,
    alerts: Option<IgnoredAny>,
    org_id: Option<IgnoredAny>,
}

impl Outline {
    const fn is_slack(&self) -> bool {
        self.text.is_some() || self.attachments.is_some() || self.blocks.is_some()
    }
}

/// Reads a delivery. `github_event` is its header `X-GitHub-Event`.
///
/// # Errors
/// Fails if the delivery is recognized as one of these formats, but is malformed.
pub fn read(github_event: Option<&str>, body: &[u8]) -> Result<Reading, FormatError> {
    let body = body.strip_prefix(BYTE_ORDER_MARK).unwrap_or(body);
    match github_event {
        Some(event) => read_github(event, body),
        None => read_alerts(body),
    }
}

fn read_github(event: &str, body: &[u8]) -> Result<Reading, FormatError> {
    let json = if is_object(body) { Cow::Borrowed(body) } else { Cow::Owned(form_payload(body)?) };
    // Gitea also sends the header with Slack's format.
    if error::parse::<Outline>("GitHub", &json)?.is_slack() {
        return Ok(Reading::Foreign);
    }
    Ok(github::read(event, &json)?.map_or(Reading::Ignored, |notice| Reading::Notice(Box::new(notice))))
}

fn read_alerts(body: &[u8]) -> Result<Reading, FormatError> {
    // Most bodies have Slack's format, and should not be parsed twice.
    if !is_object(body) || memchr::memmem::find(body, b"\"groupKey\"").is_none() {
        return Ok(Reading::Foreign);
    }
    // The reader of Slack's format repairs invalid JSON.
    let Ok(outline) = serde_json::from_slice::<Outline>(body) else { return Ok(Reading::Foreign) };
    if outline.is_slack() || outline.group_key.is_none() || outline.alerts.is_none() {
        return Ok(Reading::Foreign);
    }
    let notice = if outline.org_id.is_some() { grafana::read(body)? } else { alertmanager::read(body)? };
    Ok(Reading::Notice(Box::new(notice)))
}

fn form_payload(form: &[u8]) -> Result<Vec<u8>, FormatError> {
    form_urlencoded::parse(form)
        .find(|(name, _)| name == "payload")
        .map(|(_, json)| json.into_owned().into_bytes())
        .filter(|json| is_object(json))
        .ok_or(FormatError::NoObject)
}

fn is_object(json: &[u8]) -> bool {
    json.trim_ascii_start().starts_with(b"{")
}
