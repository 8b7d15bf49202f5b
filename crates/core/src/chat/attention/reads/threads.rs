use std::cmp::Reverse;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::list::{self, Item, is_in};
use crate::chat::messages::reads::messages::find::{Stored, conversation_of};
use crate::chat::query::{Asker, Audience, Limit, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::views::{List, Row, RowKind, Tables};
use crate::chat::{Refusal, Timeline};
use crate::log::Index;

/// Lists the first messages of the threads that the asker follows, by their latest reply.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Threads {
    /// The `next` of the page before.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Index>,
    /// The most messages to return.
    #[serde(default)]
    pub limit: Limit,
}

impl QueryHandler for Threads {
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

impl QueryRule for Threads {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, Self { before, limit }) = (asker.user()?, self.clone());
        let channels: Vec<_> = asker.chat.channels_of(user).collect();
        let read = move |tables: &dyn Tables| -> Vec<Item> {
            // Sorting here spares each reply from moving a row for each follower.
            let mut threads = tables.all(List::Threads(user));
            threads.retain(|row| before.is_none_or(|before| row.value < before));
            threads.sort_unstable_by_key(|row| Reverse(row.value));
            let item = |Row { index: root, value: at, .. }| {
                let conversation =
                    conversation_of(&tables.entry(root)?, user).filter(|of| is_in(&channels, *of))?;
                let timeline = Timeline::between(user, conversation);
                tables.get(List::Timeline(timeline), root).filter(|value| RowKind::of(*value).is_shown())?;
                Some(Item {
                    stored: Stored::load(tables, timeline, root)?,
                    conversation,
                    at,
                    call: None,
                    unread: false,
                })
            };
            threads.into_iter().filter_map(item).take(limit.get() + 1).collect()
        };
        Ok(Plan::read(read, move |items, chat, find_mentions| {
            Ok(QueryReply::Threads(Box::new(list::page(chat, user, &items, limit, find_mentions))))
        }))
    }
}
