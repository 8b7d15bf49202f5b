use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, BadKey, QueryFacts, QueryHandler};
use crate::user_groups::id::GroupId;

/// Lists whom a source has put into a user group, or on the list of a channel. It has either `group` or `channel`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ListGroupMembers {
    /// The group. The asker is an administrator or an operator.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<GroupId>,
    /// The channel, which the asker moderates. An operator gets the list of `papo apply`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// Lists only this person.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub person: Option<NameRef>,
    /// The `next` of the page before.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
}

/// A page of up to 500 people.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct GroupMemberPage {
    /// In the order in which their names entered the log.
    pub members: Vec<GroupMemberInfo>,
    /// Where the next page begins, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// One of them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct GroupMemberInfo {
    /// The name of their account.
    pub user: String,
    /// Their id in `accounts`, for the members of a group.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Whether they are outside the channel although its list has them, because they have left or were removed.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub left: bool,
}

impl QueryHandler for ListGroupMembers {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        let user = self.person.iter_mut().map(|user| (NameKind::User, user));
        self.channel.iter_mut().map(|channel| (NameKind::Channel, channel)).chain(user).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        match (&self.group, &self.channel) {
            (None, None) => Err(BadKey::Missing("group")),
            (Some(_), Some(_)) => Err(BadKey::Range("channel")),
            _ => Ok(()),
        }
    }
}
