use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::clock::timestamp;
use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, BadKey, QueryFacts, QueryHandler, conversation_names, require_conversation};

/// Finds the message at which a time begins in a conversation. Replies count only if the conversation shows them too.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessageAt {
    /// The channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// Finds the earliest message that was written at or after this time (RFC 3339), or the newest if there is none.
    /// Without this key, it finds the message with which the conversation begins.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
}

/// The message that was found. All keys are absent if the conversation has no message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FoundMessage {
    /// Its index, for the key `around` of `messages`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub found: Option<Index>,
    /// Its link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// When it was written. The `timestamp` of a reply is the time of that reply.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub written: Option<String>,
}

impl QueryHandler for MessageAt {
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
        if self.at.as_deref().is_some_and(|at| timestamp::parse(at).is_none()) {
            return Err(BadKey::Range("at"));
        }
        require_conversation(self.channel.as_ref(), self.with.as_ref())
    }
}
