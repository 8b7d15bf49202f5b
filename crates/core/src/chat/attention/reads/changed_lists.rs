use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::query::{
    self, Asker, Audience, BadKey, Limit, PAGE_BYTES, PAGE_ITEMS, Plan, Query, QueryHandler, QueryReply,
};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::Tables;
use crate::chat::{CLUSTER_VERSION, ChatState, Refusal};

/// Returns the first page of a list that a client keeps, and must check whenever it may have missed a signal.
fn list(name: &str) -> Option<Query> {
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

impl QueryRule for ChangedLists {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let Asker { chat, live, now, time, user } = asker;
        let (mut replies, mut reads) = (Vec::new(), Vec::new());
        for query in self.known.keys().filter_map(|name| list(name)) {
            let name = query.wire_name();
            match query.rule().plan(Asker { chat, live: &mut *live, now, time, user })? {
                Plan::Reply(reply) => replies.push((name, reply)),
                Plan::Read(read) => reads.push((name, read)),
                other => unreachable!("no list is answered by {other:?}"),
            }
        }
        if reads.is_empty() {
            return Ok(Plan::Reply(self.compare(chat, &replies)));
        }
        let query = self.clone();
        let read = |tables: &dyn Tables| -> Vec<_> {
            reads.into_iter().map(|(name, read)| (name, read.run(tables))).collect()
        };
        Ok(Plan::read(read, move |finishes, chat, find_mentions| {
            for (name, finish) in finishes {
                replies.push((name, finish.run(chat, find_mentions)?));
            }
            Ok(query.compare(chat, &replies))
        }))
    }
}

impl ChangedLists {
    fn compare(&self, chat: &ChatState, replies: &[(&str, QueryReply)]) -> QueryReply {
        let mut lists = BTreeMap::new();
        let mut room = PAGE_BYTES;
        for &(name, ref reply) in replies {
            let encoded = serde_json::to_string(reply).expect("the keys of replies are texts");
            let tag = blake3::hash(encoded.as_bytes()).to_hex()[..16].to_owned();
            if self.known.get(name) == Some(&tag) {
                continue;
            }
            let rest = room.checked_sub(encoded.len());
            room = rest.unwrap_or(room);
            lists.insert(name.to_owned(), ChangedList { tag, reply: rest.map(|_| encoded) });
        }
        let cluster_version = chat.cluster_version();
        QueryReply::ChangedLists(Box::new(ListChanges {
            lists,
            cluster_version,
            supported_version: CLUSTER_VERSION,
        }))
    }
}
