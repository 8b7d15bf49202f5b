//! A page of messages from several conversations, as a person's own lists return it.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::operation::Recurrence;
use crate::query::PresentMessage;

/// Messages from several conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListPage {
    /// The newest first.
    pub messages: Vec<ListedMessage>,
    /// Whether there are older ones.
    pub more: bool,
    /// The `before` of the next page, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
    /// On the first page of `saved`: the indices of all saved messages.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub all: Vec<Index>,
}

/// A message with its conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListedMessage {
    /// The message as it is now.
    #[serde(flatten)]
    pub message: PresentMessage,
    /// The first name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The present name, if the channel was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The other person of its private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The index by which the list is sorted: its own, or that of a later edit, reminder or reply.
    pub at: Index,
    /// Why it is meant for the asker.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub call: Option<CallKind>,
    /// Whether the asker has yet to read it.
    #[serde(default)]
    pub unread: bool,
    /// The time of the asker's reminder, if they have set one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub remind_at: Option<String>,
    /// When that reminder repeats. `remind_at` is then its next time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub repeats: Option<Box<Recurrence>>,
}

/// Why a message is meant for somebody.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum CallKind {
    /// It mentions them, or all members.
    Mention,
    /// It is in a private conversation.
    Private,
    /// It is a reply in a thread that they follow.
    Reply,
    /// They asked to be reminded of it.
    Reminder,
}
