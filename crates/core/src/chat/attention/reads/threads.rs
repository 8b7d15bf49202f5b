use std::cmp::Reverse;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::list::{self, Item, ListPageOf, is_in};
use crate::chat::messages::reads::full_message::{MessageForm, full_read};
use crate::chat::messages::reads::messages::find::{Stored, conversation_of};
use crate::chat::query::{Asker, Audience, Limit, Plan, QueryHandler, QueryReply};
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
    fn audience(&self) -> Audience<'_> {
        Audience::Authenticated
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        self.plan_as(&asker, QueryReply::Threads)
    }
}

full_read! {
    /// Like `threads`, but each message comes with its preview, controls and repliers.
    FullThreads(Threads)
}

impl Threads {
    fn plan_as<M: MessageForm>(
        &self,
        asker: &Asker<'_>,
        into_reply: fn(Box<ListPageOf<M>>) -> QueryReply,
    ) -> Result<Plan, Refusal> {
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
            Ok(into_reply(Box::new(list::page::<M>(chat, user, &items, limit, find_mentions))))
        }))
    }
}
