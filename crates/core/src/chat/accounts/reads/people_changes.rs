use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Person, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::log::Index;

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

impl QueryRule for PeopleChanges {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, me) = (asker.chat, asker.user()?);
        let changed = chat.people_changed_since(self.since);
        // What the asker sees of everybody depends on their own role, and for a guest on memberships too.
        let reply = match changed.filter(|users| !users.contains(&me) && !chat.is_guest(me)) {
            Some(users) => {
                let listed = users.into_iter().filter(|user| chat.accounts.names.is_listed(*user));
                let people = listed.map(|user| Person::seen_by(&asker, user)).collect();
                ChangedPeople { people, deletions: chat.accounts.deleted_at > self.since, stale: false }
            }
            None => ChangedPeople { stale: true, ..ChangedPeople::default() },
        };
        Ok(Plan::Reply(QueryReply::PeopleChanges(Box::new(reply))))
    }
}
