use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, BadKey, PAGE_ITEMS, QueryFacts, QueryHandler, Spelling};

/// Notes that the asker is online, and finds who else is, among those who share a channel or a private conversation with them.
///
/// The asker counts as online for 25 seconds, so repeat it every ten. Without `since`, `presence` returns no markers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Presence {
    /// The users to look for, at most 200; everybody if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub users: Option<Vec<NameRef>>,
    /// The `next` of the answer before, or an index that the asker knew before they asked `unread`. With it, the answer repeats what
    /// signals have said about the asker's unread counts, since signals may be lost. In `full_presence`, the default is 0.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<Index>,
}

/// Who is online, and what has happened to the asker's unread counts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Online {
    /// The names of those who are online.
    pub online: Vec<String>,
    /// The markers that the asker has set since the given index, on any device. The next answer may have them again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub markers: Vec<ReadMarker>,
    /// Whether there were more markers than these. Only `unread` reflects them all.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub incomplete: bool,
    /// An answer to `unread` with a lower index may be wrong, because marks, preferences or the coordinator have changed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stale_before: Option<Index>,
    /// The `since` of the next request, if this one had that key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<Index>,
}

/// How far the asker has read in a conversation or a thread.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct ReadMarker {
    /// The channel, if it is in one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The other person of a private conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<String>,
    /// The root of the thread, if only that was read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// The last index that was read.
    pub upto: Index,
}

impl QueryHandler for Presence {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn use_defaults_of(&mut self, name: Spelling) {
        self.since = self.since.or((name == Spelling::Alias).then_some(0));
    }

    fn spelling(&self) -> Spelling {
        if self.since.is_some() { Spelling::Alias } else { Spelling::Name }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.users.iter_mut().flatten().map(|user| (NameKind::User, user)).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        let is_too_long = self.users.as_ref().is_some_and(|users| users.len() > PAGE_ITEMS);
        if is_too_long { Err(BadKey::Range("users")) } else { Ok(()) }
    }
}
