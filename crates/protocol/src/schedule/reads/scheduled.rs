use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileInfo;
use crate::log::Index;
use crate::operation::Recurrence;
use crate::query::{Audience, Limit, QueryFacts, QueryHandler};

/// Lists the asker's scheduled messages, also those that were not sent. The signal `scheduled_changed` tells of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListScheduled {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
    /// The most messages to return.
    #[serde(default)]
    pub limit: Limit,
}

/// A page of scheduled messages.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ScheduledPage {
    /// In the order in which they were scheduled.
    pub messages: Vec<ScheduledMessage>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// One scheduled message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ScheduledMessage {
    /// The `target` with which it is changed or withdrawn.
    pub index: Index,
    /// The first name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// Its recipient, if it has no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dst: Option<String>,
    /// Its text.
    pub message: String,
    /// When it is to be sent.
    pub at: String,
    /// The root of its thread, if it is a reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply_to: Option<Index>,
    /// Whether a reply is shown in its conversation too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub also_to_channel: bool,
    /// Its files.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<FileInfo>,
    /// Why it is not sent unless it is scheduled again: the `reason` of a refusal, `restored`, `sessions_ended` or `channel_deleted`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refused: Option<String>,
    /// When it was scheduled.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub created: Option<String>,
    /// The first part of the long text that it continues.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub continues: Option<Index>,
    /// The `blocks` of the controls that go with it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// When it repeats, as `repeat` takes it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub repeats: Option<Box<Recurrence>>,
}

impl QueryHandler for ListScheduled {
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
