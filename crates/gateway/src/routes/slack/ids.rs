//! How Slack's clients name conversations, messages and files.

use std::fmt;

use papo_client::query::BotEvent;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::{FileId, MAX_FILES};
use serde_json::Value;

use crate::feed::position::wall_time;
use crate::routes::api::files;

const MICROS: u64 = 1_000_000;

/// What the argument `channel` names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Conversation<'a> {
    Channel(&'a str),
    Person(&'a str),
}

impl<'a> Conversation<'a> {
    pub(super) fn of(event: &'a BotEvent) -> Option<Self> {
        event.channel.as_deref().map(Self::Channel).or_else(|| event.with.as_deref().map(Self::Person))
    }

    pub(super) fn parse(id: &'a str) -> Self {
        id.strip_prefix('@').map_or_else(|| Self::Channel(id.strip_prefix('#').unwrap_or(id)), Self::Person)
    }
}

impl fmt::Display for Conversation<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Channel(name) if name.starts_with(['#', '@']) => write!(f, "#{name}"),
            Self::Channel(name) => f.write_str(name),
            Self::Person(name) => write!(f, "@{name}"),
        }
    }
}

/// The time of a message in microseconds, which is its id in Slack. Unlike its index, that outlives a restore.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Timestamp(u64);

impl Timestamp {
    pub(super) const MIN: Self = Self(0);
    pub(super) const MAX: Self = Self(u64::MAX);

    pub(super) const fn from_micros(micros: u64) -> Self {
        Self(micros)
    }

    pub(super) fn now() -> Self {
        Self(wall_time().as_micros())
    }

    pub(super) const fn micros(self) -> u64 {
        self.0
    }

    pub(super) const fn seconds(self) -> u64 {
        self.0 / MICROS
    }

    pub(super) const fn shifted(self, micros: i64) -> Self {
        Self(self.0.saturating_add_signed(micros))
    }

    /// Reads a time that the chat has written.
    pub(super) fn of_time(time: &str) -> Self {
        Self(timestamp::parse(time).map_or(0, WallTime::as_micros))
    }

    /// The time as the chat takes it; `None` beyond the chat's range.
    pub(super) fn time(self) -> Option<String> {
        Some(timestamp::format(WallTime::from_nanos(i64::try_from(self.0).ok()?.checked_mul(1000)?)))
    }

    /// Reads the bound of a period, which programs take from clocks with more digits.
    pub(super) fn parse_rounded(ts: &str) -> Option<Self> {
        Self::parse(ts.find('.').and_then(|point| ts.get(..point + 7)).unwrap_or(ts))
    }

    /// Also reads one that has lost its last zeros, as a number in JSON or YAML.
    pub(super) fn parse(ts: &str) -> Option<Self> {
        let (seconds, fraction) = ts.split_once('.').unwrap_or((ts, ""));
        (fraction.len() <= 6).then(|| format!("{seconds}{fraction:0<6}").parse().ok().map(Self))?
    }

    pub(super) fn of_link(link: &str) -> Option<Self> {
        u64::from_str_radix(link.split_once('-')?.1, 16).ok().map(Self)
    }

    /// The `ts` of the message with this link; empty if that is none.
    pub(super) fn text_of_link(link: &str) -> String {
        Self::of_link(link).map(|ts| ts.to_string()).unwrap_or_default()
    }

    /// What `lookup` finds it by.
    pub(super) fn link(self) -> String {
        format!("-{:x}", self.0)
    }
}

impl fmt::Display for Timestamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:06}", self.0 / MICROS, self.0 % MICROS)
    }
}

/// Returns the files whose addresses are in any text, or that an image block names in `slack_file`.
pub(super) fn linked_files<'a>(content: impl Iterator<Item = &'a Value>) -> Vec<FileId> {
    let mut found = Vec::new();
    content.for_each(|value| collect_files(value, &mut found));
    found
}

fn collect_files(value: &Value, found: &mut Vec<FileId>) {
    let addresses = value.as_str().unwrap_or_default().split(files::PATH).skip(1);
    let ids = addresses
        .filter_map(|rest| rest.strip_prefix('/')?.get(..16))
        .chain(value["slack_file"]["id"].as_str());
    for id in ids.filter_map(|id| id.parse().ok()) {
        if found.len() < MAX_FILES && !found.contains(&id) {
            found.push(id);
        }
    }
    match value {
        Value::Array(items) => items.iter().for_each(|item| collect_files(item, found)),
        Value::Object(keys) => keys.values().for_each(|item| collect_files(item, found)),
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use serde_json::json;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn a_timestamp_is_taken_back_also_as_a_number(micros in 1_000_000_000 * MICROS..4_000_000_000 * MICROS) {
            let ts = Timestamp(micros).to_string();
            let number: Value = serde_json::from_str(&ts).unwrap();
            prop_assert_eq!([Timestamp::parse(&ts), Timestamp::parse(&number.to_string())], [Some(Timestamp(micros)); 2]);
        }

        #[test]
        fn whatever_is_read_can_be_read_again(text in "([#@.+é0-9a-f]|/api/v1/files/|[0-9]{8}){0,9}") {
            let id = Conversation::parse(&text).to_string();
            prop_assert_eq!(Conversation::parse(&id), Conversation::parse(&text));
            let ts = Timestamp::parse(&text);
            prop_assert!(ts.is_none() || Timestamp::parse_rounded(&text) == ts);
            prop_assert_eq!(ts.and_then(|ts| Timestamp::parse(&ts.to_string())), ts);
            for file in linked_files([&json!({ "text": [text] })].into_iter()) {
                let path = format!("/api/v1/files/{file}");
                prop_assert!(text.contains(&path));
            }
        }
    }
}
