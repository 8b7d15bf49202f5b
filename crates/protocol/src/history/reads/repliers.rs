use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, BadKey, Lookup, QueryFacts, QueryHandler};

/// Tells who replied last to some messages, from any conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Repliers {
    /// Up to 50 indices. One that has no replies, or that the asker may not read, is left out of the reply.
    #[serde(default)]
    pub targets: Vec<Index>,
}

/// The threads that were asked for, in the order of the targets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReplierList {
    /// Those that have replies.
    pub threads: Vec<ThreadRepliers>,
}

/// The people who replied last in one thread.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ThreadRepliers {
    /// The index of its first message.
    pub index: Index,
    /// Up to three different authors of its last 1000 replies, the latest first. Deleted replies do not count.
    pub users: Vec<String>,
}

impl QueryHandler for Repliers {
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
        if self.targets.len() <= Lookup::MAX_TARGETS { Ok(()) } else { Err(BadKey::Range("targets")) }
    }
}
