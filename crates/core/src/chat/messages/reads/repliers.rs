use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::messages::find::conversation_of;
use crate::chat::query::{Asker, Audience, BadKey, Lookup, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::{ALL, List, Order, RowKind, Tables};
use crate::chat::{ConversationId, Refusal};
use crate::log::Index;

/// The most people that are named for one thread.
const MAX_USERS: usize = 3;
/// How many of a thread's last replies are looked at. A bot may have written all of a very long thread.
const MAX_REPLIES: usize = 1000;

/// Tells who replied last to some messages, from any conversations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Repliers {
    /// Up to 50 indices. One that has no replies, or that the asker may not read, is left out of the reply.
    #[serde(default)]
    pub targets: Vec<Index>,
}

/// The threads that were asked for, in the order of the targets.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReplierList {
    /// Those that have replies.
    pub threads: Vec<ThreadRepliers>,
}

/// The people who replied last in one thread.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ThreadRepliers {
    /// The index of its first message.
    pub index: Index,
    /// Up to three different authors of its last 1000 replies, the latest first. Deleted replies do not count.
    pub users: Vec<String>,
}

impl QueryHandler for Repliers {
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
        if self.targets.len() <= Lookup::MAX_TARGETS { Ok(()) } else { Err(BadKey::Range("targets")) }
    }
}

impl QueryRule for Repliers {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let targets = self.targets.clone();
        let read = move |tables: &dyn Tables| -> Vec<Found> {
            targets.into_iter().filter_map(|root| find(tables, user, root)).collect()
        };
        Ok(Plan::read(read, move |found, chat, _| {
            let name = |author: &Index| chat.user_names().display(*author).to_owned();
            let readable = found.iter().filter(|thread| chat.may_open(user, thread.conversation));
            let threads = readable.map(|thread| ThreadRepliers {
                index: thread.root,
                users: thread.authors.iter().map(name).collect(),
            });
            Ok(QueryReply::Repliers(Box::new(ReplierList { threads: threads.collect() })))
        }))
    }
}

struct Found {
    root: Index,
    conversation: ConversationId,
    authors: Vec<Index>,
}

fn find(tables: &dyn Tables, user: Index, root: Index) -> Option<Found> {
    if !ALL.contains(&root) {
        return None;
    }
    let conversation = conversation_of(&tables.entry(root)?, user)?;
    let authors = last_repliers(tables, root);
    (!authors.is_empty()).then_some(Found { root, conversation, authors })
}

pub(super) fn last_repliers(tables: &dyn Tables, root: Index) -> Vec<Index> {
    let mut authors = Vec::new();
    let mut replies = 0;
    tables.scan(List::Thread(root), ALL, Order::Descending, &mut |row| {
        if let RowKind::Message { author, .. } = RowKind::of(row.value)
            && !authors.contains(&author)
        {
            authors.push(author);
        }
        replies += 1;
        authors.len() < MAX_USERS && replies < MAX_REPLIES
    });
    authors
}
