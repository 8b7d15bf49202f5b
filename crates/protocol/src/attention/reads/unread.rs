//! The read `unread`.

mod tracker;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

pub use self::tracker::{Advance, PackedTracker, UnreadTracker};

/// Counts what the asker has not read, in their channels and private conversations.
///
/// It counts up to 1000 messages among the newest 10,000 that are shown in each conversation, and also older mentions. Muted
/// conversations are included. Imported messages, and those from before the asker joined, count as read. A reply with
/// `also_to_channel` is unread in its thread for those who follow that, and in the conversation for everybody else.
///
/// To show what is unread in a conversation:
///
/// * Ask `messages` with its `upto` as `after`, and go on while `newer` is true. For a thread, also pass `thread`, and one less
///   than its `first` as `after`. `lookup` returns the older messages in `late`.
/// * Send `mark_read` with `earlier` for the last message that was shown. A message in `late` needs a `mark_read` of its own.
///   `mark_unread` of the first message undoes both.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Unread {}

impl Unread {
    /// Counts stop here.
    pub const MAX_COUNT: u64 = 1000;
}

/// The most messages in one [`UnreadConversation::newest`], and in all of a reply.
pub const MAX_LISTED: usize = 50;

/// What is unread.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UnreadCounts {
    /// All channels that the asker has joined, then all their private conversations.
    pub conversations: Vec<UnreadConversation>,
    /// The saved messages whose reminders are due and unread.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reminders: Vec<Index>,
}

/// What is unread in one conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UnreadConversation {
    /// The first name of the channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Its present name, if it was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The other person of a private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The messages of others after the marker, without replies.
    pub unread: u64,
    /// How many of them mention the asker.
    pub mentions: u64,
    /// The marker: everything up to this index is read.
    pub upto: Index,
    /// The index at which the asker joined the channel; 0 in a private conversation.
    #[serde(default)]
    pub joined: Index,
    /// The newest message, or 0.
    pub last: Index,
    /// The threads that the asker follows, and which have unread replies.
    pub threads: Vec<UnreadThread>,
    /// The newest of the messages and replies that are counted, ascending: up to 50, and up to 1000 in all conversations.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub newest: Vec<UnreadMessage>,
    /// The index of the `mark_unread` that holds `upto` back, if one does. A `read` up to this index ends it.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub marked: Index,
    /// The oldest 50 of the unread mentions that edits have added. They are counted even if their message is before the marker.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub late: Vec<LateMention>,
    /// Whether the asker follows its threads without taking part in them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub follows_all: bool,
    /// The roots of the newest 50 threads that the asker has chosen to follow or not to follow, ascending.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub chosen_threads: Vec<Index>,
}

/// A mention that an edit has added.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub struct LateMention {
    /// The index of the edit. A `read` up to it clears the mention.
    pub at: Index,
    /// The index of the message.
    pub index: Index,
    /// The root of its thread, if it is a reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
}

/// A message that is counted as unread.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub struct UnreadMessage {
    /// Its index.
    pub index: Index,
    /// The root of its thread, if it is a reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// Whether it mentions the asker.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub mention: bool,
}

/// What is unread in one thread.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UnreadThread {
    /// Its root.
    pub thread: Index,
    /// The replies of others after its marker.
    pub unread: u64,
    /// How many of them mention the asker.
    pub mentions: u64,
    /// The first of them.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub first: Index,
    /// As in a conversation.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub marked: Index,
}

impl QueryHandler for Unread {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }
}

impl UnreadConversation {
    /// Keeps only that many of the newest unread messages.
    pub fn keep_newest(&mut self, most: usize) {
        self.newest.drain(..self.newest.len().saturating_sub(most));
    }
}

const fn is_zero(index: &Index) -> bool {
    *index == 0
}
