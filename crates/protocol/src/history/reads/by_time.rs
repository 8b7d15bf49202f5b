use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::clock::timestamp;
use crate::log::{Index, NameKind, NameRef};
use crate::query::{
    Audience, BadKey, Limit, PresentMessage, QueryFacts, QueryHandler, conversation_names,
    require_conversation,
};

/// Reads the messages of a period in the order of their writing. After an import, that differs from the order of `messages`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessagesByTime {
    /// The channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// Only the replies to this message. Otherwise replies are left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// Only messages that were written at or after this time (RFC 3339).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub oldest: Option<String>,
    /// Only messages that were written at or before this time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub latest: Option<String>,
    /// Whether the oldest come first, instead of the newest.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub forwards: bool,
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
    /// The most messages to return.
    #[serde(default)]
    pub limit: Limit,
}

/// A page of the messages of a period.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PeriodPage {
    /// In the order that was asked for. A deleted message is among them only while it has replies.
    pub messages: Vec<PresentMessage>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

impl QueryHandler for MessagesByTime {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        conversation_names(&mut self.channel, &mut self.with)
    }

    fn check(&self) -> Result<(), BadKey> {
        for (key, time) in [("oldest", &self.oldest), ("latest", &self.latest)] {
            if time.as_deref().is_some_and(|time| timestamp::parse(time).is_none()) {
                return Err(BadKey::Range(key));
            }
        }
        require_conversation(self.channel.as_ref(), self.with.as_ref())
    }
}
