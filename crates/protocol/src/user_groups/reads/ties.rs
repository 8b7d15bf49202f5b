use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{NameKind, NameRef};
use crate::query::{Audience, BadKey, QueryFacts, QueryHandler};
use crate::user_groups::id::{GroupSource, check_group_name};

/// Lists the user groups that are tied to a channel. With `source` and `group`, it also shows what `tie` would do. Not for guests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListTies {
    /// The channel.
    pub channel: NameRef,
    /// The source of the group. The asker must have the right to tie it, or to untie it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub source: Option<GroupSource>,
    /// The name of the group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
    /// Whether to show who would leave if it were untied, instead of who would enter.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub remove: bool,
}

impl ListTies {
    /// Only lists the ties of a channel.
    pub const fn of(channel: NameRef) -> Self {
        Self { channel, source: None, group: None, remove: false }
    }
}

/// The ties of a channel.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TieList {
    /// The oldest first.
    pub ties: Vec<TieInfo>,
    /// Who would enter or leave, if the request has a `group`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub preview: Option<TiePreview>,
}

/// A group that is tied to a channel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TieInfo {
    /// Its source.
    pub source: GroupSource,
    /// Its present name.
    pub group: String,
    /// The number of its people.
    pub members: usize,
    /// Whether `papo apply` has tied it, and would tie it again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub declared: bool,
}

/// The people whom tying a group would add to a channel now, or whom untying it would remove.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TiePreview {
    /// The names of the first 200.
    pub users: Vec<String>,
    /// The number of all.
    pub total: usize,
}

impl QueryHandler for ListTies {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        vec![(NameKind::Channel, &mut self.channel)]
    }

    fn check(&self) -> Result<(), BadKey> {
        match (self.source, &self.group) {
            (None, None) => Ok(()),
            (None, Some(_)) => Err(BadKey::Missing("source")),
            (Some(_), None) => Err(BadKey::Missing("group")),
            (Some(_), Some(name)) => check_group_name("group", name).map_err(|bad| BadKey::Range(bad.key)),
        }
    }
}
