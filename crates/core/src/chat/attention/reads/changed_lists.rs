use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::chat::query::{
    Asker, Audience, BadKey, PAGE_BYTES, PAGE_ITEMS, Plan, Query, QueryHandler, QueryReply,
};
use crate::chat::views::Tables;
use crate::chat::{CLUSTER_VERSION, ChatState, Refusal};

/// The reads whose replies a client keeps, and must check whenever it may have missed a signal.
const LISTS: [&str; 10] = [
    "apps",
    "custom_emoji",
    "full_preferences",
    "handles",
    "notices",
    "own_mail",
    "retention_policy",
    "scheduled",
    "sidebar",
    "team",
];

/// Asks several reads at once, and returns only the replies that differ from those that the client has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct ChangedLists {
    /// The names of the reads, each with the `tag` of the reply that the client has, or an empty text. They may be `apps`,
    /// `custom_emoji`, `full_preferences`, `handles`, `notices`, `own_mail`, `retention_policy`, `scheduled`, `sidebar` and `team`.
    #[serde(default)]
    pub known: BTreeMap<String, String>,
}

/// The replies that have changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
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
#[non_exhaustive]
pub struct ChangedList {
    /// It changes with the reply.
    pub tag: String,
    /// The keys of the reply, or of its first page, as a JSON text. If it is missing for lack of room, ask that read itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply: Option<String>,
}

impl QueryHandler for ChangedLists {
    fn audience(&self) -> Audience<'_> {
        Audience::Authenticated
    }

    fn check(&self) -> Result<(), BadKey> {
        let are_lists = self.known.keys().all(|name| LISTS.contains(&name.as_str()));
        if are_lists { Ok(()) } else { Err(BadKey::Range("known")) }
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let Asker { chat, live, now, time, user } = asker;
        let (mut replies, mut reads) = (Vec::new(), Vec::new());
        for query in LISTS.into_iter().filter(|name| self.known.contains_key(*name)).map(first_page_of) {
            match query.handler().plan(Asker { chat, live: &mut *live, now, time, user })? {
                Plan::Reply(reply) => replies.push(reply),
                Plan::Read(read) => reads.push(read),
                other => unreachable!("no list is answered by {other:?}"),
            }
        }
        if reads.is_empty() {
            return Ok(Plan::Reply(self.compare(chat, &replies)));
        }
        let query = self.clone();
        let read =
            |tables: &dyn Tables| -> Vec<_> { reads.into_iter().map(|read| read.run(tables)).collect() };
        Ok(Plan::read(read, move |finishes, chat, find_mentions| {
            for finish in finishes {
                replies.push(finish.run(chat, find_mentions)?);
            }
            Ok(query.compare(chat, &replies))
        }))
    }
}

impl ChangedLists {
    fn compare(&self, chat: &ChatState, replies: &[QueryReply]) -> QueryReply {
        let mut lists = BTreeMap::new();
        let mut room = PAGE_BYTES;
        for reply in replies {
            let encoded = serde_json::to_string(reply).expect("the keys of replies are texts");
            let tag = blake3::hash(encoded.as_bytes()).to_hex()[..16].to_owned();
            if self.known.get(reply.wire_name()) == Some(&tag) {
                continue;
            }
            let rest = room.checked_sub(encoded.len());
            room = rest.unwrap_or(room);
            lists.insert(reply.wire_name().to_owned(), ChangedList { tag, reply: rest.map(|_| encoded) });
        }
        let cluster_version = chat.cluster_version();
        QueryReply::ChangedLists(Box::new(ListChanges {
            lists,
            cluster_version,
            supported_version: CLUSTER_VERSION,
        }))
    }
}

fn first_page_of(list: &str) -> Query {
    let query = Query::read(list, json!({ "limit": PAGE_ITEMS }));
    query.ok().flatten().expect("a list needs no keys")
}
