use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use papo_protocol::log::Index;
use papo_protocol::query::{QueryReply, Threads};
use papo_protocol::{ConversationId, Refusal, Timeline};

use super::list::{self, Item, is_in};
use crate::history::reads::messages::find::{Stored, conversation_of};
use crate::query::{Asker, Plan, QueryRule};
use crate::views::following::{Stance, crowded_threads};
use crate::views::{ALL, List, Order, RowKind, Tables, summary, watching};

impl QueryRule for Threads {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (user, Self { before, limit }) = (asker.user()?, self.clone());
        let channels: Vec<_> = asker.chat.channels.channels_of(user).collect();
        let read = move |tables: &dyn Tables| -> Vec<Item> {
            let last = before.map_or(*ALL.end(), |before| before.saturating_sub(1).min(*ALL.end()));
            let (wanted, found) = (limit.get() + 1, BTreeMap::new());
            let mut finder = Finder { tables, user, channels: &channels, last, wanted, found };
            let moved = finder.add_crowded();
            finder.add_own(&moved);
            finder.add_watched();
            let item = |(at, (root, conversation))| {
                let stored = Stored::load(tables, Timeline::between(user, conversation), root)?;
                Some(Item { stored, conversation, at, call: None, unread: false })
            };
            finder.found.into_iter().rev().filter_map(item).collect()
        };
        Ok(Plan::read(read, move |items, chat, find_mentions| {
            Ok(QueryReply::Threads(Box::new(list::page(chat, user, &items, limit, find_mentions))))
        }))
    }
}

struct Finder<'a> {
    tables: &'a dyn Tables,
    user: Index,
    channels: &'a [Index],
    /// The highest index of the page.
    last: Index,
    wanted: usize,
    /// The roots and their conversations, by their latest replies.
    found: BTreeMap<Index, (Index, ConversationId)>,
}

impl Finder<'_> {
    /// The latest replies that can still get onto the page.
    fn range(&self) -> RangeInclusive<Index> {
        let oldest = self.found.keys().next().filter(|_| self.found.len() == self.wanted);
        oldest.map_or(0, |oldest| oldest + 1)..=self.last
    }

    /// Adds a thread if it belongs on the page and is still shown.
    fn add(&mut self, latest: Index, root: Index, conversation: ConversationId) {
        let timeline = List::Timeline(Timeline::between(self.user, conversation));
        if self.range().contains(&latest)
            && is_in(self.channels, conversation)
            && self.tables.get(timeline, root).is_some_and(|kind| RowKind::of(kind).is_shown())
        {
            self.found.insert(latest, (root, conversation));
            if self.found.len() > self.wanted {
                self.found.pop_first();
            }
        }
    }

    /// Returns the roots of the threads that have had a reply since the user's own list was written.
    fn add_crowded(&mut self) -> BTreeSet<Index> {
        let Self { tables, user, .. } = *self;
        let mut moved = BTreeSet::new();
        for (channel, root) in crowded_threads(tables, user).into_iter().rev() {
            if let Some(stance) = Stance::find(tables, root, user).filter(|stance| stance.follows)
                && let Some(latest) = summary::latest_reply(tables, root).filter(|it| *it >= stance.since)
            {
                moved.insert(root);
                self.add(latest, root, ConversationId::Channel(channel));
            }
        }
        moved
    }

    fn add_own(&mut self, moved: &BTreeSet<Index>) {
        let Self { tables, user, .. } = *self;
        tables.scan(List::Threads(user), self.range(), Order::Descending, &mut |row| {
            if !moved.contains(&row.value)
                && let Some(conversation) = tables.entry(row.value).and_then(|it| conversation_of(&it, user))
            {
                self.add(row.index, row.value, conversation);
            }
            *self.range().start() < row.index
        });
    }

    /// Adds the threads that the user has followed only by watching their channels.
    fn add_watched(&mut self) {
        let Self { tables, user, channels, .. } = *self;
        let watched = tables.all(List::Watched(user)).into_iter().map(|row| row.index);
        for channel in watched.filter(|channel| channels.binary_search(channel).is_ok()) {
            for span in watching::spans(tables, user, channel, self.range()).into_iter().rev() {
                for list in [true, false].map(|is_tracked| List::LatestReplies(channel, is_tracked)) {
                    tables.scan(list, span.clone(), Order::Descending, &mut |row| {
                        let (latest, root) = (row.index, row.value);
                        if self.range().contains(&latest)
                            && Stance::find(tables, root, user).is_none()
                            && watching::latest_watched_reply(tables, user, channel, root) == Some(latest)
                        {
                            self.add(latest, root, ConversationId::Channel(channel));
                        }
                        *self.range().start() < latest
                    });
                }
            }
        }
    }
}
