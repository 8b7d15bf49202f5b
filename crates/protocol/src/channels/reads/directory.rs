use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{Audience, QueryFacts, QueryHandler};

/// Describes all channels and groups that the asker may see.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Directory {}

/// Channels and groups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelDirectory {
    /// In the order in which they were created.
    pub channels: Vec<ChannelEntry>,
    /// For administrators: the private channels and groups in which no active person is left. They can delete these, but
    /// not read them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub abandoned: Vec<String>,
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
}
