use papo_protocol::log::Index;
use papo_protocol::query::{ListPage, QueryReply, SavedMessages};
use papo_protocol::{Refusal, Timeline};

use super::list::{self, Item, has_expired};
use crate::attention;
use crate::history::reads::messages::find::Stored;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::Tables;

impl QueryRule for SavedMessages {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user, Self { before, limit }) = (asker.chat, asker.user()?, self.clone());
        let older = chat.preferences.personal(user).saved.range(..before.unwrap_or(Index::MAX)).rev();
        let mut saved: Vec<_> = older
            .filter_map(|(&message, _)| Some((message, attention::saved_in(chat, user, message)?)))
            .collect();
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
