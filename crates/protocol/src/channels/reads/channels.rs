use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the channels that the asker may see.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Channels {}

/// Channels, without groups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelNames {
    /// Their present names, in the order in which they were created.
    pub channels: Vec<String>,
}

impl QueryHandler for Channels {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Anybody,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
