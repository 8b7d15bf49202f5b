use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};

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

impl QueryRule for Channels {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let channels = asker.chat.visible_channels(asker.name().as_ref()).map(str::to_owned).collect();
        Ok(Plan::Reply(QueryReply::Channels(Box::new(ChannelNames { channels }))))
    }
}
