use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Says that the asker has hung up, or declines a call that rings. An empty call ends as soon as everybody has said so.
///
/// It disconnects nobody. But a call between two people ends for both once the asker has no device in it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LeaveCall {
    /// The index of the call's message. A call that has ended is no error.
    pub call: Index,
}

impl QueryHandler for LeaveCall {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: false,
        }
    }
}
