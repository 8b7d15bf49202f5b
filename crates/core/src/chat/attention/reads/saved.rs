use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::list::{self, Item, ListPage, has_expired};
use crate::chat::messages::reads::messages::find::Stored;
use crate::chat::query::{Asker, Audience, Limit, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::Tables;
use crate::chat::{Refusal, Timeline};
use crate::log::Index;

/// Lists the messages that the asker has saved and may still read, the newest message first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SavedMessages {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Index>,
    /// The most messages to return.
    #[serde(default)]
    pub limit: Limit,
}

impl QueryHandler for SavedMessages {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

impl QueryRule for SavedMessages {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user, Self { before, limit }) = (asker.chat, asker.user()?, self.clone());
        let older = chat.personal(user).saved.range(..before.unwrap_or(Index::MAX)).rev();
        let mut saved: Vec<_> =
            older.filter_map(|(&message, _)| Some((message, chat.saved_in(user, message)?))).collect();
        let read = move |tables: &dyn Tables| -> (Vec<Item>, Vec<Index>) {
            saved.retain(|(message, of)| !has_expired(tables, user, *of, *message));
            let item = |&(at, conversation)| {
                let stored = Stored::load(tables, Timeline::between(user, conversation), at)?;
                Some(Item { stored, conversation, at, call: None, unread: false })
            };
            let all = saved.iter().map(|(message, _)| *message).filter(|_| before.is_none());
            (saved.iter().filter_map(item).take(limit.get() + 1).collect(), all.collect())
        };
        Ok(Plan::read(read, move |(items, all), chat, find_mentions| {
            let page = ListPage { all, ..list::page(chat, user, &items, limit, find_mentions) };
            Ok(QueryReply::SavedMessages(Box::new(page)))
        }))
    }
}
