use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells which of the tokens that `tokens` lists only read, and which are paused.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReadTokens {}

/// The tokens that can do less than others.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReadTokenList {
    /// The ids of those that only read.
    pub ids: Vec<u64>,
    /// The ids of those that wait for their person's next single sign-on.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub paused: Vec<u64>,
}

impl QueryHandler for ReadTokens {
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
