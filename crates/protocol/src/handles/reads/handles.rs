use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the handles that the asker can mention. The signal `team_changed` tells of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListHandles {}

/// The handles.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HandleList {
    /// The oldest first.
    pub handles: Vec<HandleInfo>,
    /// The ids of the renamed and removed handles of the asker's channels. Messages have them in `former_handles`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former: Vec<Index>,
}

/// One handle.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HandleInfo {
    /// Its name, without the `@`. A message that uses it has this among its `mentions`.
    pub handle: String,
    /// The first name of its channel, if the asker may read that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// How many active members that channel has, if the asker may read it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub members: Option<usize>,
    /// Whether the asker is one of them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub joined: bool,
    /// Who has set it. Only administrators learn that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
}

impl QueryHandler for ListHandles {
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
