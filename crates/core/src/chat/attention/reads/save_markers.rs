use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};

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

impl QueryRule for SaveMarkersNow {
    fn plan(&self, _: Asker<'_>) -> Result<Plan, Refusal> {
        Ok(Plan::AfterMarkers(QueryReply::SaveMarkersNow(Box::default())))
    }
}
