//! Reads what follows a bot's position, as it is now. The log is the bot's queue, so a backlog takes no room, and nothing erased is delivered.

mod chats;
pub(super) mod find;
mod records;
mod show;

use papo_protocol::Refusal;
use papo_protocol::query::{BotEventKind, BotEventPage, BotEvents, QueryReply};

use self::find::Search;
use crate::apps;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for BotEvents {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let bot = apps::require_bot(chat, asker.user()?)?;
        let Self { since, at, limit, with_interact, .. } = *self;
        let search = if self.interactions_only {
            Search::of_interactions(chat, bot, since, asker.time)
        } else if !self.again.is_empty() {
            Search::of_entries(chat, bot, self.again.iter().copied().collect(), asker.time)
        } else {
            Search::of_everything(chat, bot, since.max(chat.apps.position_of(bot).unwrap_or(0)), asker.time)
        };
        Ok(Plan::read(
            move |tables| {
                let was_there = |at| {
                    since <= tables.applied() && tables.entry(since).is_none_or(|entry| entry.time <= at)
                };
                at.is_none_or(was_there).then(|| search.run(tables, limit.get()))
            },
            move |found, chat, find_mentions| {
                let mut page = match found {
                    Some(found) => show::page(chat, bot, &found, find_mentions),
                    None => BotEventPage { restored: true, ..BotEventPage::default() },
                };
                page.events.retain(|event| with_interact || event.service != BotEventKind::Interact);
                Ok(QueryReply::BotEvents(Box::new(page)))
            },
        ))
    }
}
