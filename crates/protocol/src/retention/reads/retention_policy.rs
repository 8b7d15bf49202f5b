use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells at which age messages and their files are erased.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RetentionPolicy {}

/// The ages that are set. In a channel, the shorter of its own and the chat's applies.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct RetentionAges {
    /// The age for the whole chat, in days; 0 if it has none.
    pub days: u32,
    /// Whether the asker may set it.
    pub may_set: bool,
    /// The channels with an age of their own that the asker can see.
    pub channels: Vec<ChannelAge>,
}

/// The age that a channel has set for itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelAge {
    /// The first name of the channel.
    pub channel: String,
    /// Its present name, if it was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The age in days.
    pub days: u32,
}

impl QueryHandler for RetentionPolicy {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
