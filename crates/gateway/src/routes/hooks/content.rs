//! Reads what a sender has posted to a hook, in any of the formats.

use axum::body::Bytes;
use axum::http::HeaderMap;
use axum::http::header::{CONTENT_ENCODING, CONTENT_TYPE};
use papo_senders::{Notice, Reading};
use papo_slack::Message;

use super::{BODY, Refused};
use crate::admission::body::Unread;

pub(super) enum Content {
    /// A message in Slack's format, with the decompressed body.
    Message(Message, Bytes),
    Notice(Box<Notice>),
    /// An event that gets no message.
    Ignored,
    /// No body at all, which is enough for a hook that expects calls.
    Nothing,
}

pub(super) fn read(headers: &HeaderMap, body: Bytes) -> Result<Content, Refused> {
    let coding = headers.get(CONTENT_ENCODING).and_then(|value| value.to_str().ok());
    let coding = coding.unwrap_or_default().to_ascii_lowercase();
    let is_known = matches!(coding.as_str(), "gzip" | "x-gzip" | "deflate");
    match is_known.then(|| papo_slack::decompress(&body, BODY + 1)).flatten() {
        Some(body) if body.len() > BODY => Err(Refused::Unread(Unread::TooLarge)),
        Some(body) => read_plain(headers, body.into()),
        // Mattermost ignores the header, and some senders put their charset there.
        None => read_plain(headers, body).map_err(|refused| {
            let is_compressed = is_known || matches!(coding.as_str(), "br" | "zstd" | "compress");
            if is_compressed { Refused::Compressed } else { refused }
        }),
    }
}

fn read_plain(headers: &HeaderMap, body: Bytes) -> Result<Content, Refused> {
    if body.trim_ascii().is_empty() {
        return Ok(Content::Nothing);
    }
    let github_event = headers.get("x-github-event").and_then(|value| value.to_str().ok());
    let message = match papo_senders::read(github_event, &body) {
        Ok(Reading::Notice(notice)) => return Ok(Content::Notice(notice)),
        Ok(Reading::Ignored) => return Ok(Content::Ignored),
        Ok(Reading::Foreign) => Message::read_as(&body, content_type(headers)).map_err(Refused::Payload)?,
        Err(error) => return Err(Refused::Format(error)),
    };
    Ok(Content::Message(message, body))
}

pub(super) fn content_type(headers: &HeaderMap) -> &str {
    headers.get(CONTENT_TYPE).and_then(|value| value.to_str().ok()).unwrap_or_default()
}
