use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::query::{Audience, Person, QueryFacts, QueryHandler};

/// Brings a list of `people` up to date. Unlike `people_changes`, it serves guests, and says which accounts were deleted.
///
/// Ask `people` again if the reply has `stale`, names a neighbour whom the list lacks, or changes the asker's own role.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PeopleUpdates {
    /// The `index` of the list's first page, or of the last reply to this query.
    #[serde(default)]
    pub since: Index,
}

/// How a list of people has changed. If it gives the asker another role, they see other things, and must ask `people` again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UpdatedPeople {
    /// The parts of the list to remove first. The name of a deleted account is erased, so its neighbours stand for it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gaps: Vec<PeopleGap>,
    /// Those who may have changed. Add the missing ones at the end, in this order.
    pub people: Vec<Person>,
    /// Whether the changes are not known. Then ask `people` again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub stale: bool,
}

/// Everybody between two people in a list. If the list lacks one of the two, ask `people` again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PeopleGap {
    /// The account after which it begins, unless it begins with the list.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    /// The account before which it ends, unless it ends with the list.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<String>,
}

impl QueryHandler for PeopleUpdates {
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
