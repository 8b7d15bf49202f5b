//! The read `changed_lists`.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::{self, Audience, BadKey, Limit, PAGE_ITEMS, Query, QueryFacts, QueryHandler};

/// Returns the first page of a list that a client keeps, and must check whenever it may have missed a signal.
pub fn list(name: &str) -> Option<Query> {
    Some(match name {
        "apps" => query::ListApps::default().into(),
        "custom_emoji" => query::CustomEmoji::default().into(),
        "full_preferences" => query::Preferences::default().into(),
        "handles" => query::ListHandles::default().into(),
        "notices" => query::Notices::default().into(),
        "own_mail" => query::DescribeOwnMail::default().into(),
        "retention_policy" => query::RetentionPolicy::default().into(),
        "scheduled" => query::ListScheduled { limit: Limit::new(PAGE_ITEMS), ..Default::default() }.into(),
        "sidebar" => query::Sidebar::default().into(),
        "team" => query::Team::default().into(),
        _ => return None,
    })
}

/// Asks several reads at once, and returns only the replies that differ from those that the client has.
///
/// A changed list has a new `tag`, and its first page as a JSON text in `reply`. If there was no room for that, ask the read
/// itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChangedLists {
    /// The names of the reads, each with the `tag` of the reply that the client has, or an empty text. They may be `apps`,
    /// `custom_emoji`, `full_preferences`, `handles`, `notices`, `own_mail`, `retention_policy`, `scheduled`, `sidebar` and `team`.
    #[serde(default)]
    pub known: BTreeMap<String, String>,
}

/// The replies that have changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListChanges {
    /// By the names of their reads.
    pub lists: BTreeMap<String, ChangedList>,
    /// As in `features`.
    pub cluster_version: u32,
    /// As in `features`.
    pub supported_version: u32,
}

/// The present reply to one read.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ChangedList {
    /// It changes with the reply.
    pub tag: String,
    /// The keys of the reply, or of its first page, as a JSON text. If it is missing for lack of room, ask that read itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply: Option<String>,
}

impl QueryHandler for ChangedLists {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn check(&self) -> Result<(), BadKey> {
        let are_lists = self.known.keys().all(|name| list(name).is_some());
        if are_lists { Ok(()) } else { Err(BadKey::Range("known")) }
    }
}
