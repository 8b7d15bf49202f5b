use std::cmp::Reverse;

use papo_protocol::query::{QueryReply, Threads};
use papo_protocol::{Refusal, Timeline};

use super::list::{self, Item, is_in};
use crate::history::reads::messages::find::{Stored, conversation_of};
use crate::query::{Asker, Plan, QueryRule};
use crate::views::{List, Row, RowKind, Tables};

impl QueryRule for Threads {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, Self { before, limit }) = (asker.user()?, self.clone());
        let channels: Vec<_> = asker.chat.channels.channels_of(user).collect();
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
