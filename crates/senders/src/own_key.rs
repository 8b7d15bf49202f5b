//! A message in Slack's format to which its sender has given a key.

use jiff::{SignedDuration, Timestamp};
use papo_protocol::Severity;

use crate::FormatError;
use crate::notice::{Notice, Part, Wording, color_of};

/// What such a sender has said. A field that it has left out is empty.
#[derive(Clone, Copy, Debug, Default)]
pub struct OwnKey<'a> {
    /// The field `key`.
    pub key: &'a str,
    /// The field `state`.
    pub state: &'a str,
    /// The field `time`.
    pub time: &'a str,
    /// The message, as Markdown.
    pub text: &'a str,
    /// Its colour.
    pub color: Option<[u8; 3]>,
    /// Tells this delivery from others, and is the same in each attempt as far as the sender says so.
    pub delivery: &'a str,
}

impl OwnKey<'_> {
    /// Translates it. Its thread gets each text.
    ///
    /// # Errors
    /// Fails if the state or the time cannot be read.
    pub fn notice(self) -> Result<Notice, FormatError> {
        let severity = match self.state.to_ascii_lowercase().as_str() {
            "" | "info" => Severity::Info,
            "warning" => Severity::Warning,
            "firing" => Severity::Critical,
            "resolved" => Severity::Resolved,
            _ => return Err(FormatError::State),
        };
        let time =
            (!self.time.is_empty()).then(|| microseconds(self.time).ok_or(FormatError::Time)).transpose()?;
        // With a time, an equal delivery is a repeat whatever came in between.
        let event = match time {
            Some(time) => format!("{time} {severity:?} {}", self.text),
            None => self.delivery.to_owned(),
        };
        let wording = Wording { message: self.text.to_owned(), history: self.text.to_owned() };
        Ok(Notice {
            key: format!("own:{}", self.key),
            severity,
            time,
            step: u32::from(severity == Severity::Resolved),
            parts: vec![Part { id: event, is_over: true }],
            only_updates: false,
            opens_thread: severity != Severity::Resolved,
            color: self.color.unwrap_or(color_of(severity)),
            english: wording.clone(),
            portuguese: wording,
        })
    }
}

/// Reads RFC 3339, or seconds since 1970. A count of milliseconds is out of range.
fn microseconds(time: &str) -> Option<i64> {
    let parsed = match time.parse() {
        Ok(seconds) => SignedDuration::try_from_secs_f64(seconds).and_then(Timestamp::from_duration),
        Err(_) => time.parse(),
    };
    parsed.ok().map(Timestamp::as_microsecond)
}
