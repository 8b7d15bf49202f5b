use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::FileId;
use crate::operation::DeclaredKeys;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Describes the team that uses this chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Team {}

/// The team that uses this chat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TeamInfo {
    /// Its name, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Its picture, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<FileId>,
    /// Whether anybody administers the chat.
    pub has_admin: bool,
    /// Whether devices must keep no copy of messages.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub device_copies_off: bool,
    /// The settings of the chat that the file of `papo apply` has.
    #[serde(default, skip_serializing_if = "DeclaredKeys::is_empty")]
    pub declared: DeclaredKeys,
}

impl QueryHandler for Team {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
