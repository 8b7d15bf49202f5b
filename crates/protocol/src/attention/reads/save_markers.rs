use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Has all read markers logged now, so that a backup holds them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SaveMarkersNow {}

impl QueryHandler for SaveMarkersNow {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Tools,
            for_people: false,
            only_reads: false,
            is_live: true,
            compares_timestamps: false,
        }
    }
}
