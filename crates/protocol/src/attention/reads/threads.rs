use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, Limit, QueryFacts, QueryHandler};

/// Lists the first messages of the threads that the asker follows, by their latest reply.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Threads {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Index>,
    /// The most messages to return.
    #[serde(default)]
    pub limit: Limit,
}

impl QueryHandler for Threads {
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
