use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::spellings::Spelling;
use crate::chat::name_search::{Fit, NameQuery, page_of};
use crate::chat::query::{
    Asker, Audience, BadKey, Limit, PAGE_ITEMS, Person, Plan, QueryHandler, QueryReply,
};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::{ChatState, ConversationId, Refusal};
use crate::log::{Index, NameKind, NameRef};

/// Describes some people, by their names or by a search. Unlike that of `people`, its reply does not grow with the chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FindPeople {
    /// The names of at most 200 accounts. If there are any, the keys of a search are ignored.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub users: Vec<NameRef>,
    /// Leaves out those of the `users` who have surely not changed after this index.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<Index>,
    /// A part of a name or a display name, in which case and accents do not count. An empty one finds every active account.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub query: String,
    /// Whether to forgive a slip or two in the query if it finds nobody otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub similar: bool,
    /// Searches only the members of this channel, including the deactivated ones.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// Whether to search only the administrators.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub admins: bool,
    /// How many of the best results to skip.
    #[serde(default)]
    pub offset: usize,
    /// The most results.
    #[serde(default)]
    pub limit: Limit,
}

/// Some people.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FoundPeople {
    /// The best results of a search come first, and equal ones in the order of their display names.
    pub people: Vec<Person>,
    /// Those of them whose display name could be taken for somebody else. Show the account's name beside it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ambiguous: Vec<String>,
    /// Those of the `users` that are no accounts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub missing: Vec<String>,
    /// The number of all results.
    pub total: u64,
    /// The number of accounts in the chat, unless a guest asks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub accounts: Option<u64>,
}

impl QueryHandler for FindPeople {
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
        let users = self.users.iter_mut().map(|name| (NameKind::User, name));
        users.chain(self.channel.iter_mut().map(|name| (NameKind::Channel, name))).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.users.len() > PAGE_ITEMS {
            return Err(BadKey::Range("users"));
        }
        NameQuery::check(&self.query)
    }
}

impl QueryRule for FindPeople {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, me) = (asker.chat, asker.user()?);
        let Matches { users, total, missing } = if self.users.is_empty() {
            let results = self.search(&asker, me)?;
            let total = results.len();
            let users = page_of(results, self.offset, self.limit.get()).map(|(.., user)| user).collect();
            Matches { users, total, missing: Vec::new() }
        } else {
            self.look_up(chat, me)
        };
        let mut reply = FoundPeople { total: total as u64, missing, ..FoundPeople::default() };
        for user in users {
            let person = Person::seen_by(&asker, user);
            reply.ambiguous.extend(chat.has_lookalike(me, user).then(|| person.user.clone()));
            reply.people.push(person);
        }
        reply.accounts = (!chat.is_guest(me)).then(|| chat.users().len() as u64);
        Ok(Plan::Reply(QueryReply::FindPeople(Box::new(reply))))
    }
}

/// The users to describe, with the `total` and the `missing` of the reply.
struct Matches {
    users: Vec<Index>,
    total: usize,
    missing: Vec<String>,
}

impl FindPeople {
    fn look_up(&self, chat: &ChatState, me: Index) -> Matches {
        let mut found = BTreeSet::new();
        let mut missing = Vec::new();
        for name in &self.users {
            match chat.named_user(name).ok().filter(|user| chat.may_see(me, *user)) {
                Some(user) => _ = found.insert(user),
                None => missing.push(name.display().to_owned()),
            }
        }
        let total = found.len();
        // With another role, the asker sees other things about everybody.
        let changed = self.since.and_then(|since| chat.people_changed_since(since));
        if let Some(changed) = changed.filter(|changed| !changed.contains(&me)) {
            found.retain(|user| changed.contains(user));
        }
        Matches { users: found.into_iter().collect(), total, missing }
    }

    /// Returns all results, each after the keys by which they are sorted.
    fn search<'a>(&self, asker: &Asker<'a>, me: Index) -> Result<Vec<(Fit, &'a str, Index)>, Refusal> {
        let chat = asker.chat;
        let channel = self.channel.as_ref().map(|name| asker.conversation(Some(name), None)).transpose()?;
        let query = NameQuery::new(&self.query);
        let is_guest = chat.is_guest(me);
        let is_wanted =
            |user| (!self.admins || chat.accounts.is_admin(user)) && (!is_guest || chat.may_see(me, user));
        let results_by = |fit: fn(&NameQuery, &str) -> Option<Fit>| -> Vec<_> {
            let results = candidates(chat, channel).filter_map(|(user, spelling)| {
                let best = spelling.names().filter_map(|name| fit(&query, name)).min()?;
                is_wanted(user).then_some((best, spelling.shown(), user))
            });
            results.collect()
        };
        let results = results_by(NameQuery::fit);
        Ok(if results.is_empty() && self.similar { results_by(NameQuery::near_fit) } else { results })
    }
}

fn candidates(
    chat: &ChatState,
    among: Option<ConversationId>,
) -> Box<dyn Iterator<Item = (Index, &Spelling)> + '_> {
    let spellings = &chat.accounts.indexes.spellings;
    match among {
        Some(ConversationId::Channel(channel)) => {
            Box::new(chat.members(channel).filter_map(|member| spellings.of(member)))
        }
        _ => Box::new(spellings.all().filter(|(_, spelling)| !spelling.is_deactivated)),
    }
}
