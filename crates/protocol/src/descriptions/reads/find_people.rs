use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Index, NameKind, NameRef};
use crate::name_search::NameQuery;
use crate::query::{Audience, BadKey, Limit, PAGE_ITEMS, Person, QueryFacts, QueryHandler};

/// Describes some people, by their names or by a search. Unlike that of `people`, its reply does not grow with the chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FindPeople {
    /// The names of at most 200 accounts. If there are any, the keys of a search are ignored.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub users: Vec<NameRef>,
    /// Leaves out those of the `users` who have surely not changed after this index.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<Index>,
    /// Words of a name or a display name, or their beginnings, in any order. Case and accents do not count. An empty one finds all.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub query: String,
    /// Whether to forgive a typo or two in the query if it finds nobody otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub similar: bool,
    /// Searches only the members of this channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// Leaves out the members of this channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outside: Option<NameRef>,
    /// The kinds to find. Without any, it finds the active accounts, and in a `channel` the deactivated ones too.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub kinds: BTreeSet<AccountKind>,
    /// Whether to leave out the asker.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub others: bool,
    /// Whether to search only the administrators.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub admins: bool,
    /// Whether to search only the accounts that nobody has used yet.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unclaimed: bool,
    /// Whether to search the e-mail addresses too. It counts only for administrators.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_address: bool,
    /// Whether to search the profiles too. Those results follow the ones that fit by name.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_profile: bool,
    /// How many of the best results to skip.
    #[serde(default)]
    pub offset: usize,
    /// The most results.
    #[serde(default)]
    pub limit: Limit,
}

/// What a search tells accounts apart by. Each account is of one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum AccountKind {
    /// An active person who is no guest.
    Person,
    /// An active guest.
    Guest,
    /// An active bot.
    Bot,
    /// A deactivated person, guest or bot.
    Deactivated,
    /// The name under which a webhook posts to a channel that the asker may read.
    Hook,
}

/// Some people.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FoundPeople {
    /// The best results of a search come first, and equal ones in the order of their display names.
    pub people: Vec<Person>,
    /// Those of them whose display name could be taken for somebody else. Show the account's name beside it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub ambiguous: Vec<String>,
    /// Those of them that are webhooks.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub hooks: Vec<String>,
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
        let channels = self.channel.iter_mut().chain(&mut self.outside);
        users.chain(channels.map(|name| (NameKind::Channel, name))).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.users.len() > PAGE_ITEMS {
            return Err(BadKey::Range("users"));
        }
        NameQuery::check(&self.query)
    }
}
