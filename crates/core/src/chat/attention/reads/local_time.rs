use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, Refusal};
use crate::clock::timestamp;
use crate::log::{Index, NameKind, NameRef};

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

impl ChatState {
    pub(in crate::chat) fn shown_time_zone(&self, person: Index) -> Option<String> {
        let zone = self.personal(person).time_zone.as_ref()?;
        (!zone.text.is_empty() && !self.is_removed(person)).then(|| zone.text.to_string())
    }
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

impl QueryRule for LocalTime {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let person = self.person.name().and_then(|name| chat.user_names().find_listed(name));
        let person = person.filter(|person| asker.may_see(*person)).ok_or(Refusal::NoSuchUser)?;
        let time_zone = chat.shown_time_zone(person);
        let (is_off, change) = chat.off_hours(person, asker.time);
        let off_until = change.filter(|_| is_off && !chat.is_removed(person)).map(timestamp::format);
        Ok(Plan::Reply(QueryReply::LocalTime(Box::new(PersonZone { time_zone, off_until }))))
    }
}
