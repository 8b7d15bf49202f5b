use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{Asker, Audience, Person, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, Refusal};
use crate::log::Index;

/// Brings a list of `people` up to date. Unlike `people_changes`, it serves guests, and says which accounts were deleted.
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

impl PeopleUpdates {
    /// The neighbours are no newer than the list, which may lack later people.
    fn gap_of(&self, chat: &ChatState, deleted: Index) -> PeopleGap {
        let names = chat.user_names();
        let name = |user| names.display(user).to_owned();
        PeopleGap {
            after: names.listed_before(deleted.min(self.since + 1)).map(name),
            before: names.listed_after(deleted).next().filter(|user| *user <= self.since).map(name),
        }
    }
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

impl QueryRule for PeopleUpdates {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let me = asker.user()?;
        let changed =
            chat.people_changed_since(self.since).filter(|_| !chat.sees_others_since(me, self.since));
        let mut reply = UpdatedPeople { stale: changed.is_none(), ..UpdatedPeople::default() };
        for user in changed.into_iter().flatten().filter(|user| asker.may_see(*user)) {
            if chat.user_names().is_listed(user) {
                reply.people.push(Person::seen_by(&asker, user));
            } else if chat.user_names().is_deleted(user) && !chat.is_guest(me) {
                reply.gaps.push(self.gap_of(chat, user));
            }
        }
        Ok(Plan::Reply(QueryReply::PeopleUpdates(Box::new(reply))))
    }
}
