use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, BadKey, Lookup, QueryFacts, QueryHandler};

/// Reads what programs have stored beside some messages, and in which messages their texts go on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessageSources {
    /// Up to 50 indices. One that is no message, or that the asker may not read, is left out of the reply.
    #[serde(default)]
    pub targets: Vec<Index>,
}

/// The sources that were asked for, in the order of the targets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SourceList {
    /// The messages.
    pub messages: Vec<MessageSource>,
    /// The targets for which the reply had no room. Ask for them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub rest: Vec<Index>,
}

/// What a program needs to rewrite one message.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct MessageSource {
    /// The index of the message.
    pub index: Index,
    /// The `blocks` of its `controls`. Only bots get them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
    /// Up to 50 messages that hold its text together, in order. For most messages, that is only the message itself.
    pub parts: Vec<Index>,
}

impl QueryHandler for MessageSources {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.targets.len() <= Lookup::MAX_TARGETS { Ok(()) } else { Err(BadKey::Range("targets")) }
    }
}
