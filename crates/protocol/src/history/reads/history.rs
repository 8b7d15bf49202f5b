//! Joins are not in `history`, because programs of earlier releases count what it returns.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, Limit, QueryFacts, QueryHandler, conversation_names};

/// Reads a page of the records of a conversation. Without one, it reads all private records by and to the asker.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct History {
    /// The channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<NameRef>,
    /// The other person of a private conversation, if there is no channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// Only records after this index.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub after: Option<Index>,
    /// Only records before this index.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Index>,
    /// The most records to return.
    #[serde(default)]
    pub limit: Limit,
}

impl QueryHandler for History {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn adjust<'a>(&'a self, facts: &mut QueryFacts<'a>) {
        facts.audience = self.channel.as_ref().map_or(Audience::Authenticated, Audience::ReadersOf);
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        conversation_names(&mut self.channel, &mut self.with)
    }
}
