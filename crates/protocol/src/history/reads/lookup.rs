use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, BadKey, PresentMessage, QueryFacts, QueryHandler};

/// Reads messages as they are now, by their indices or links, from any conversations.
///
/// Instead of applying an event, ask for its `target`, or for the `reply_to` or `thread` of a reply.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Lookup {
    /// Up to 50 indices. One that is not a message, or that the asker may not read, is left out of the reply.
    #[serde(default)]
    pub targets: Vec<Index>,
    /// More targets, each named by its `link`, which is what follows `#/m/` in a message's address. They count towards the 50.
    /// A link without the digits before its dash names only a time, and finds up to eight messages of that microsecond.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub links: Vec<String>,
    /// A time in microseconds, whose place in the log a gateway wants to know. Records cannot tell: imported ones show other times.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub before: Option<u64>,
}

impl Lookup {
    /// The most targets of one request.
    pub const MAX_TARGETS: usize = 50;

    /// Asks for the messages with these indices.
    pub const fn of(targets: Vec<Index>) -> Self {
        Self { targets, links: Vec::new(), before: None }
    }
}

/// The messages that were looked up, in the order of the targets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LookupReply {
    /// Those that are shown. A deleted message is among them only while it has replies.
    pub messages: Vec<LookedUp>,
    /// Those that were deleted or have expired.
    pub removed: Vec<RemovedMessage>,
    /// The targets for which the reply had no room. Ask for them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rest: Vec<Index>,
    /// The last entry that was logged before the time in `before`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub last_before: Option<Index>,
}

impl LookupReply {
    /// The message with this index, if it is shown.
    pub fn message(&self, index: Index) -> Option<&LookedUp> {
        self.messages.iter().find(|found| found.message.index == index)
    }

    /// The message with this index, if it is no longer shown.
    pub fn removal(&self, index: Index) -> Option<&RemovedMessage> {
        self.removed.iter().find(|gone| gone.index == index)
    }
}

/// A message with its conversation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LookedUp {
    /// The message as it is now.
    #[serde(flatten)]
    pub message: PresentMessage,
    /// The first name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of its private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The index of the last record of which it shows something, such as an edit, a reaction, a pin or a reply.
    pub revision: Index,
    /// If it is a reply: the other users who had taken part in its thread by then. Who has chosen to follow it, or not to,
    /// is private.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub followers: Vec<String>,
}

/// A message that is no longer shown.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RemovedMessage {
    /// Its index.
    pub index: Index,
    /// The first name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of its private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
}

impl QueryHandler for Lookup {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn check(&self) -> Result<(), BadKey> {
        let key = if self.links.is_empty() { "targets" } else { "links" };
        if self.targets.len() + self.links.len() <= Self::MAX_TARGETS {
            Ok(())
        } else {
            Err(BadKey::Range(key))
        }
    }
}
