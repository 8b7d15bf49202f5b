use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{NameKind, NameRef};
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Describes the channels and groups that the asker may see: all of them, or some.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Directory {
    /// Only those that this account has joined.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member: Option<NameRef>,
    /// Only these kinds. Without any, it lists all.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub kinds: BTreeSet<Membership>,
    /// Whether to leave out the archived ones.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub active: bool,
    /// How many of them to leave out at the beginning.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub skip: Option<usize>,
    /// The most to list after those.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<usize>,
}

/// How people come to be in a channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Membership {
    /// They join.
    Public,
    /// They are invited.
    Private,
    /// They are named when the group is made.
    Group,
}

impl Membership {
    /// That of a channel with these properties.
    pub const fn of(is_private: bool, is_group: bool) -> Self {
        match (is_private, is_group) {
            (_, true) => Self::Group,
            (true, false) => Self::Private,
            (false, false) => Self::Public,
        }
    }
}

/// Channels and groups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelDirectory {
    /// In the order in which they were created.
    pub channels: Vec<ChannelEntry>,
    /// For administrators: the private channels and groups in which no active person is left. They can delete these, but
    /// not read them. It is left out with `member`, `kinds`, or a `skip` above 0.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub abandoned: Vec<String>,
    /// How many were left out for `skip`. If it is missing, the servidor has ignored that key, and all others too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub skipped: Option<usize>,
}

/// One channel of the directory.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelEntry {
    /// Its first name, which records and topics have.
    pub channel: String,
    /// Its present name, if it was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The beginning of its subject.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// Whether only members see it.
    pub private: bool,
    /// Whether it is read-only.
    pub archived: bool,
    /// Whether it is a private conversation of several people.
    pub group: bool,
    /// Whether the asker is a member.
    pub joined: bool,
    /// Whether new accounts join it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub default: bool,
    /// Whether only some people may post in it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub announcements: bool,
    /// The number of its members.
    #[serde(default)]
    pub members: u64,
    /// The members, if it is a group.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub users: Vec<String>,
}

impl QueryHandler for Directory {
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
}
