use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::operation::DeclaredKeys;

/// A description of a channel. All names are display names.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChannelInfo {
    /// Its first name, which records and topics have.
    pub channel: String,
    /// Its present name, if it was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// Its subject.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// The user who may ban users and delete messages there, besides administrators.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub owner: Option<String>,
    /// Whether only members see it.
    #[serde(default)]
    pub private: bool,
    /// Whether it is read-only.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub archived: bool,
    /// Whether it is a private conversation of several people.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub group: bool,
    /// Whether new accounts join it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub default: bool,
    /// After how many days it erases its messages. The whole chat may have a shorter age.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub retention_days: Option<u32>,
    /// Whether only some people may post in it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub announcements: bool,
    /// Who may post then, besides those who manage it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub posters: Vec<String>,
    /// The settings that the file of `papo apply` has, if that names the channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub declared: Option<DeclaredKeys>,
    /// Its members, by id: in the order in which their names entered the log.
    pub users: Vec<String>,
    /// The number of all its members, if the request had a `limit`, a `member` or a `count`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub members: Option<u64>,
    /// How many were left out for `skip`. If it is missing, the servidor has ignored that key, and `count` too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub skipped: Option<usize>,
}
