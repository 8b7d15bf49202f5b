use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::messages::authored;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::timeline_of;
use crate::chat::{ChatState, ConversationId, FileInfo, Refusal};
use crate::clock::timestamp;
use crate::log::{Entry, Index};

/// Reads all messages that the asker has written, also in channels that they have left.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct OwnMessages {
    /// The `next` of the page before.
    pub after: Index,
}

/// A page of them, which may be empty although more follow.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OwnMessagePage {
    /// The oldest first.
    pub messages: Vec<OwnMessage>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// A message without anything that others have added.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OwnMessage {
    /// Its index.
    pub index: Index,
    /// When it was written.
    pub timestamp: String,
    /// The first name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The recipient of a private message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The root of its thread.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<Index>,
    /// Its present text.
    pub message: String,
    /// Its files.
    pub files: Vec<FileInfo>,
}

impl QueryHandler for OwnMessages {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for OwnMessages {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, after, upto) = (asker.user()?, self.after, asker.chat.last_applied());
        let author = asker.chat.author(user);
        Ok(Plan::read(
            move |tables| authored::find(tables, author, after, upto),
            move |(entries, next), chat, _| {
                let messages = entries.iter().filter_map(|entry| show(chat, user, entry)).collect();
                Ok(QueryReply::OwnMessages(Box::new(OwnMessagePage { messages, next })))
            },
        ))
    }
}

fn show(chat: &ChatState, user: Index, entry: &Entry) -> Option<OwnMessage> {
    let (record, conversation) = (chat.record(entry)?, timeline_of(entry)?.seen_by(user));
    if matches!(conversation, ConversationId::Channel(channel) if chat.is_deleted_channel(channel)) {
        return None;
    }
    let (channel, with) = chat.conversation_keys(conversation);
    Some(OwnMessage {
        index: record.index,
        timestamp: timestamp::format(record.time),
        channel,
        with,
        reply_to: record.thread(),
        message: record.text()?.to_owned(),
        files: record.files().cloned().collect(),
    })
}
