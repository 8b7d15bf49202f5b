use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::directory::ChannelEntry;
use crate::log::{NameKind, NameRef};
use crate::name_search::NameQuery;
use crate::query::{Audience, BadKey, Limit, QueryFacts, QueryHandler};

/// Searches the channels that the asker may see, without groups. Unlike that of `directory`, its reply does not grow with the chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FindChannels {
    /// Words of a name or a subject, or their beginnings, in any order. Case and accents do not count. An empty one finds all.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub query: String,
    /// Whether to forgive a typo or two in the query if it finds no channel otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub similar: bool,
    /// Whether equal results are in the order of their sizes, and not of their names.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub largest: bool,
    /// Whether to search only the names, and not the subjects.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_name: bool,
    /// The kinds to find. Without any, it finds all.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub kinds: BTreeSet<ChannelKind>,
    /// Whether to search only the channels that new accounts join.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub default: bool,
    /// Searches only the channels of this account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member: Option<NameRef>,
    /// How many of the best results to skip.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub offset: Option<usize>,
    /// The most results.
    #[serde(default)]
    pub limit: Limit,
}

/// What a search tells channels apart by. Each channel is of one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ChannelKind {
    /// Public, and not archived.
    Public,
    /// Private, and not archived.
    Private,
    /// Archived.
    Archived,
}

/// Some channels.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct FoundChannels {
    /// The best results come first, and archived channels after equal ones.
    pub channels: Vec<ChannelEntry>,
    /// The number of all results.
    pub total: u64,
    /// As in `directory`, if the query is empty.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub abandoned: Vec<String>,
}

impl FindChannels {
    /// Finds the first channels by name.
    pub fn first(limit: Limit) -> Self {
        Self { limit, ..Self::default() }
    }
}

impl QueryHandler for FindChannels {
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
        self.member.iter_mut().map(|name| (NameKind::User, name)).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        NameQuery::check(&self.query)
    }
}
