use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileInfo;
use crate::log::Index;
use crate::query::{Audience, CallSummary, QueryFacts, QueryHandler};

/// Reads all messages that the asker has written, also in channels that they have left.
///
/// Go on while there is a `next`, even after an empty page.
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
    /// The present name of that channel, if it was renamed and the asker may still open it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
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
    /// When it was last edited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edited: Option<String>,
    /// The users whom it mentions.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mentions: Vec<String>,
    /// The call that it has started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub call_state: Option<CallSummary>,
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
