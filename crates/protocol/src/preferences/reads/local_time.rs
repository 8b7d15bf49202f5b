use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{NameKind, NameRef};
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells in which time zone somebody is, and whether they are off work.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct LocalTime {
    /// Their name.
    pub person: NameRef,
}

impl LocalTime {
    /// Asks about this person.
    pub const fn of(person: NameRef) -> Self {
        Self { person }
    }
}

/// The zone that a person has set with `time_zone`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct PersonZone {
    /// A name of the IANA database. It is absent if they have set none, or are deactivated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_zone: Option<String>,
    /// When their working hours next begin, while it is outside them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub off_until: Option<String>,
}

impl QueryHandler for LocalTime {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        vec![(NameKind::User, &mut self.person)]
    }
}
