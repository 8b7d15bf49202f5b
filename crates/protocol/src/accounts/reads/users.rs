use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Lists the users.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Users {}

/// All users.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UserNames {
    /// Their names, in the order of their first login.
    pub users: Vec<String>,
}

impl QueryHandler for Users {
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
