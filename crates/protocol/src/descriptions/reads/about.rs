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
        vec![(NameKind::Channel, &mut self.channel)]
    }
}
