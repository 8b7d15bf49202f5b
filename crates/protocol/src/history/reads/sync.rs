use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::clock::{WallTime, timestamp};
use crate::log::Index;
use crate::query::{Audience, Limit, QueryFacts, QueryHandler};

/// Reads everything that the asker missed, in private and in the channels they follow.
///
/// It returns records: a message, and later its edits and reactions, one by one. A deleted channel disappears from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Sync {
    /// The last index that the client has. Only records after it are returned.
    pub since: Index,
    /// When the client had everything up to `since`. If the log was restored from a backup later, this shows how much of it
    /// is still the same.
    #[serde(default, with = "timestamp::optional", skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub at: Option<WallTime>,
    /// The most records to return.
    #[serde(default)]
    pub limit: Limit,
}

impl QueryHandler for Sync {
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
