use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::directory::ChannelEntry;
use crate::name_search::NameQuery;
use crate::query::{Audience, BadKey, Limit, QueryFacts, QueryHandler};

/// Searches the channels that the asker may see, without groups. Unlike that of `directory`, its reply does not grow with the chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FindChannels {
    /// A part of a name or a subject, in which case and accents do not count. An empty one finds every channel.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub query: String,
    /// Whether to forgive a typo or two in the query if it finds no channel otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub similar: bool,
    /// Whether equal results are in the order of their sizes, and not of their names.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub largest: bool,
    /// The most results.
    #[serde(default)]
    pub limit: Limit,
}

/// Some channels.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FoundChannels {
    /// The best results come first, and archived channels after equal ones.
    pub channels: Vec<ChannelEntry>,
    /// The number of all results.
    pub total: u64,
    /// As in `directory`, if the query is empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub abandoned: Vec<String>,
}

impl FindChannels {
    /// Finds the first channels by name.
    pub fn first(limit: Limit) -> Self {
        Self { limit, ..Self::default() }
    }
}

impl QueryHandler for FindChannels {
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
        NameQuery::check(&self.query)
    }
}
