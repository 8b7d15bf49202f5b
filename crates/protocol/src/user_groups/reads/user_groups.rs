use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::name_search::NameQuery;
use crate::query::{Audience, BadKey, Limit, QueryFacts, QueryHandler};
use crate::user_groups::id::{GroupId, GroupSource};

/// Lists user groups. Administrators and operators get all, and others those that they are in. All keys that are given must fit.
///
/// The chat knows a group of single sign-on once one of its people has logged in.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ListUserGroups {
    /// Their source.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub source: Option<GroupSource>,
    /// Words of their names, or the beginnings of those.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub query: String,
    /// Their id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<GroupId>,
    /// Their whole name, in any case.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Their id in the company's directory.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// How many to skip.
    pub offset: usize,
    /// The most to return.
    pub limit: Limit,
}

/// A page of user groups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UserGroupPage {
    /// How many fit, on all pages.
    pub total: usize,
    /// The best results of a `query` come first, and equal ones in the order of their names.
    pub groups: Vec<UserGroupInfo>,
}

/// One user group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct UserGroupInfo {
    /// Its id.
    pub id: GroupId,
    /// Its source.
    pub source: GroupSource,
    /// Its name.
    pub name: String,
    /// Its id in the company's directory.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub external_id: Option<String>,
    /// The number of its people.
    pub members: usize,
}

impl QueryHandler for ListUserGroups {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn check(&self) -> Result<(), BadKey> {
        NameQuery::check(&self.query)
    }
}
