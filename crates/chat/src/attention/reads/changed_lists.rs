use std::collections::BTreeMap;

use papo_protocol::attention::reads::changed_lists::list;
use papo_protocol::query::{ChangedList, ChangedLists, ListChanges, PAGE_BYTES, QueryReply};
use papo_protocol::{CLUSTER_VERSION, Refusal};

use crate::ChatState;
use crate::query::{Asker, Plan, QueryRule, WithQueryRule};
use crate::views::Tables;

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
            return Ok(Plan::Reply(compare_lists(self, chat, &replies)));
        }
        let query = self.clone();
        let read = |tables: &dyn Tables| -> Vec<_> {
            reads.into_iter().map(|(name, read)| (name, read.run(tables))).collect()
        };
        Ok(Plan::read(read, move |finishes, chat, find_mentions| {
            for (name, finish) in finishes {
                replies.push((name, finish.run(chat, find_mentions)?));
            }
            Ok(compare_lists(&query, chat, &replies))
        }))
    }
}

fn compare_lists(query: &ChangedLists, chat: &ChatState, replies: &[(&str, QueryReply)]) -> QueryReply {
    let mut lists = BTreeMap::new();
    let mut room = PAGE_BYTES;
    for &(name, ref reply) in replies {
        let encoded = serde_json::to_string(reply).expect("the keys of replies are texts");
        let tag = blake3::hash(encoded.as_bytes()).to_hex()[..16].to_owned();
        if query.known.get(name) == Some(&tag) {
            continue;
        }
        let rest = room.checked_sub(encoded.len());
        room = rest.unwrap_or(room);
        lists.insert(name.to_owned(), ChangedList { tag, reply: rest.map(|_| encoded) });
    }
    let cluster_version = chat.cluster.cluster_version();
    QueryReply::ChangedLists(Box::new(ListChanges {
        lists,
        cluster_version,
        supported_version: CLUSTER_VERSION,
    }))
}
