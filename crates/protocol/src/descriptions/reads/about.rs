use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{NameKind, NameRef};
use crate::query::{Audience, Limit, QueryFacts, QueryHandler, Spelling};

/// Describes a channel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct About {
    /// The channel.
    pub channel: NameRef,
    /// The most members to list; `find_people` finds the others. Without it, `about` lists all, and `short_about` 50.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<Limit>,
    /// Lists only this account, if it is a member.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub member: Option<NameRef>,
    /// How many members to leave out at the beginning.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub skip: Option<usize>,
    /// The most members to list after those. Unlike `limit`, it may have any size.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub count: Option<usize>,
}

impl About {
    /// Describes a channel with all its members.
    pub fn of(channel: impl Into<NameRef>) -> Self {
        Self { channel: channel.into(), limit: None, member: None, skip: None, count: None }
    }
}

impl QueryHandler for About {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Anybody,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn use_defaults_of(&mut self, name: Spelling) {
        self.limit = self.limit.or((name == Spelling::Alias).then(Limit::default));
    }

    fn spelling(&self) -> Spelling {
        if self.limit.is_some() { Spelling::Alias } else { Spelling::Name }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        let member = self.member.as_mut().map(|name| (NameKind::User, name));
        [(NameKind::Channel, &mut self.channel)].into_iter().chain(member).collect()
    }
}
