use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, Person, QueryFacts, QueryHandler};

/// Brings a list of `people` up to date.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PeopleChanges {
    /// The `index` of the list's first page, or of the last reply to this query.
    #[serde(default)]
    pub since: Index,
}

/// How a list of people has changed. A status that has reached its end is not a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChangedPeople {
    /// Those who are new, or may have changed.
    pub people: Vec<Person>,
    /// Whether an account was deleted. Its name is erased, so ask `users` who is left.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub deletions: bool,
    /// Whether the changes are not known. Then ask `people` again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub stale: bool,
}

impl QueryHandler for PeopleChanges {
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
