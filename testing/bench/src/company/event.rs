//! What pages and bots read of a gateway's events.

use std::collections::BTreeMap;

use papo_protocol::log::Index;
use serde::Deserialize;
use serde::de::IgnoredAny;

use super::staff::{Conversation, EVERYBODY};

/// The keys of a gateway's event that decide what a page does next.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Event<'a> {
    pub(super) event: &'a str,
    pub(super) request_id: &'a str,
    pub(super) outcome: Option<&'a str>,
    pub(super) reason: &'a str,
    pub(super) index: Index,
    pub(super) next: Option<Index>,
    pub(super) channel: Option<&'a str>,
    pub(super) from: &'a str,
    to: &'a str,
    pub(super) reply_to: Option<Index>,
    pub(super) positions: Option<String>,
    #[serde(borrow)]
    pub(super) messages: Vec<Listed<'a>>,
    #[serde(borrow)]
    pub(super) people: Vec<Listed<'a>>,
    pub(super) gaps: Option<IgnoredAny>,
    pub(super) total: usize,
    #[serde(borrow)]
    pub(super) lists: BTreeMap<&'a str, Tagged<'a>>,
    pub(super) stale: bool,
    pub(super) deletions: bool,
    /// A part of a long event, and whether another follows.
    pub(super) text: Option<String>,
    pub(super) more: bool,
    pub(super) user: &'a str,
}

/// A message or a person.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct Listed<'a> {
    pub(super) index: Index,
    pub(super) user: &'a str,
}

#[derive(Deserialize)]
pub(super) struct Tagged<'a> {
    pub(super) tag: &'a str,
}

/// The request id of the message with this number in the ledger.
pub(super) fn message_id(number: usize) -> String {
    format!("message-{number}")
}

impl Event<'_> {
    pub(super) fn message_number(&self) -> Option<usize> {
        self.request_id.strip_prefix("message-")?.parse().ok()
    }

    /// A private message between two other people is in a conversation that nobody has.
    pub(super) fn conversation(&self, reader: Option<usize>) -> Conversation {
        let number = |name: &str| name.rsplit('-').next()?.parse().ok();
        match (self.channel, number(self.from), number(self.to)) {
            (Some(name), ..) => Conversation::Channel(number(name).unwrap_or(EVERYBODY)),
            (None, from, Some(to)) if from == reader => Conversation::Private(to),
            (None, Some(from), to) if to == reader => Conversation::Private(from),
            _ => Conversation::Private(usize::MAX),
        }
    }
}
