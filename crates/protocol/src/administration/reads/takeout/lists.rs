use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileInfo;
use crate::log::Index;
use crate::query::Person;

/// An account, which may be deleted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct TakeoutPerson {
    /// How channels and messages name it.
    pub index: Index,
    /// Its lasting id.
    pub id: String,
    /// Whether `people` lists it.
    pub listed: bool,
    /// Its profile. An export of one person has nobody else's address.
    pub person: Person,
    /// Whether its address is left out, because a recovery has suspended it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub address_suspended: bool,
    /// Whether a person has taken its name from a webhook, whose messages have the same author.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub was_hook: bool,
    /// Whether it is another account of the person to whom the export is limited. The export then has its messages too.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub duplicate: bool,
    /// Its profile picture.
    pub picture: Option<FileInfo>,
}

/// A channel or a group.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct TakeoutChannel {
    /// How messages name it.
    pub index: Index,
    /// Its lasting id.
    pub id: String,
    /// Its present name.
    pub name: String,
    /// The name with which it was made, if it was renamed. Texts still refer to it by that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_name: Option<String>,
    /// Its subject, unless the export is of a person who may not read that.
    pub subject: Option<String>,
    /// When it was made.
    pub created: Option<String>,
    /// Its owner.
    pub owner: Option<Index>,
    /// Its members.
    pub members: Vec<Index>,
    /// Whether only members see it.
    pub private: bool,
    /// Whether it is a private conversation of several people.
    pub group: bool,
    /// Whether it is read-only.
    pub archived: bool,
    /// Whether new accounts join it.
    pub default: bool,
    /// Whether only some people may post in it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub announcements: bool,
    /// After how many days it erases its messages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub retention_days: Option<u32>,
    /// Who was removed from it, and may not join again.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub banned: Vec<Index>,
}
