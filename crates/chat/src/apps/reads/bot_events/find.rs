//! Finds the entries of a bot's events in the views.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index};
use papo_protocol::query::BotEventKind as Kind;
use papo_protocol::{ConversationId, Operation, Timeline};

use crate::apps::interactions::Interaction;
use crate::apps::news::News;
use crate::apps::subscriptions::{ConversationKind, Subscriptions};
use crate::history::reads::messages::find::Stored;
use crate::views::{CallRow, List, Order, Tables, changed_by, timeline_of, was_accepted};
use crate::{ChatState, apps, channels};

/// The most entries that one search looks at. Other reads wait meanwhile.
const LOOKS: usize = 1000;

/// Where a bot's events may be, according to the state at `until`.
pub(in crate::apps) struct Search {
    pub(super) bot: Index,
    pub(super) now: WallTime,
    since: Index,
    until: Index,
    scope: Scope,
    pub(super) has_chats: bool,
    pub(super) subscriptions: Subscriptions,
    pub(super) channels: BTreeMap<Index, Channel>,
    /// Each with the entry that holds the controls of its message, or its Home tab.
    interactions: BTreeMap<Index, (Interaction, Option<Index>)>,
}

#[derive(PartialEq)]
enum Scope {
    Interactions,
    Everything,
    Entries(BTreeSet<Index>),
}

/// A channel that the bot is in.
pub(super) struct Channel {
    pub(super) place: ConversationKind,
    /// The last entry that set its subject.
    pub(super) subject: Index,
}

pub(in crate::apps) struct Found {
    pub(in crate::apps) events: Vec<Event>,
    pub(super) upto: Index,
    /// The last entry that was looked at.
    pub(super) passed: Option<Index>,
    pub(in crate::apps) more: bool,
}

/// An event, with ids instead of names.
pub(in crate::apps) struct Event {
    pub(in crate::apps) entry: Entry,
    pub(super) kind: Kind,
    pub(super) subscriptions: Vec<&'static str>,
    pub(super) user: Index,
    /// As the bot sees it; `None` for a private conversation of others.
    pub(super) conversation: Option<ConversationId>,
    pub(super) message: Option<Stored>,
    pub(super) root: Option<Entry>,
    pub(super) whole_root: Option<Stored>,
    pub(super) controls: Option<Entry>,
}

impl Event {
    pub(super) fn new(entry: Entry, kind: Kind, conversation: Option<ConversationId>) -> Self {
        let user = entry.author.id(entry.index);
        Self {
            entry,
            kind,
            user,
            conversation,
            message: None,
            root: None,
            whole_root: None,
            subscriptions: Vec::new(),
            controls: None,
        }
    }

    /// Whether the bot may still learn of it.
    pub(in crate::apps) fn is_for(&self, chat: &ChatState, bot: Index) -> bool {
        match (self.kind, self.conversation) {
            // What a person asks of the bot comes without a conversation that the bot may not read.
            _ if self.subscriptions.is_empty() => true,
            (Kind::ChannelDeleted | Kind::ChannelLost, _) => true,
            (_, Some(channel @ ConversationId::Channel(_))) => channels::may_open(chat, bot, channel),
            (Kind::PersonJoined | Kind::StatusChanged, _)
                if chat.accounts.user_names().is_deleted(self.user) =>
            {
                false
            }
            (Kind::PersonJoined | Kind::PersonChanged | Kind::StatusChanged, _) => {
                chat.channels.may_see(bot, self.user)
            }
            _ => true,
        }
    }
}

/// Why an entry may be an event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Source {
    News(u64),
    Timeline,
    Arrival {
        channel: Index,
        user: Index,
    },
    Interaction,
    /// It is none, but the bot's position should pass it.
    Unwanted,
}

/// About `most` entries, and the index up to which there are no others.
struct Candidates {
    found: BTreeSet<(Index, Source)>,
    upto: Index,
    most: usize,
}

impl Candidates {
    fn add(&mut self, entries: impl IntoIterator<Item = (Index, Source)>) {
        self.found.extend(entries);
        if self.found.len() > self.most
            && let Some((last, _)) = self.found.iter().nth(self.most - 1)
        {
            self.upto = self.upto.min(*last);
        }
        while self.found.last().is_some_and(|(index, _)| *index > self.upto) {
            self.found.pop_last();
        }
    }
}

impl Search {
    pub(super) fn of_interactions(chat: &ChatState, bot: Index, since: Index, now: WallTime) -> Self {
        let due =
            chat.apps.waiting_for(bot).filter(|(entry, it)| *entry > since && now < it.delivered_until());
        let with_controls =
            |(entry, it): (Index, &Interaction)| (entry, (it.clone(), apps::content_for(chat, it)));
        let interactions = due.map(with_controls).collect();
        Self {
            bot,
            since,
            until: chat.last_applied(),
            now,
            scope: Scope::Interactions,
            has_chats: chat.apps.has_chats(bot),
            subscriptions: Subscriptions::default(),
            channels: BTreeMap::new(),
            interactions,
        }
    }

    pub(in crate::apps) fn of_everything(chat: &ChatState, bot: Index, since: Index, now: WallTime) -> Self {
        let describe = |id| {
            (
                id,
                Channel {
                    place: apps::kind_of_channel(chat, id),
                    subject: chat.channels.subject_changed_at(id),
                },
            )
        };
        Self {
            scope: Scope::Everything,
            subscriptions: Subscriptions::of(chat, bot),
            channels: chat.channels.channels_of(bot).map(describe).collect(),
            ..Self::of_interactions(chat, bot, since, now)
        }
    }

    pub(super) fn of_entries(chat: &ChatState, bot: Index, entries: BTreeSet<Index>, now: WallTime) -> Self {
        let since =
            entries.first().map_or(0, |first| first.saturating_sub(1)).max(chat.apps.skipped_upto(bot));
        let until = entries.last().map_or(0, |last| chat.last_applied().min(*last));
        Self { until, scope: Scope::Entries(entries), ..Self::of_everything(chat, bot, since, now) }
    }

    /// Returns about `limit` events. Those of one entry stay together, because a position is an index.
    pub(in crate::apps) fn run(&self, tables: &dyn Tables, limit: usize) -> Found {
        let Candidates { mut found, mut upto, .. } =
            self.candidates(tables, limit.saturating_mul(4).min(LOOKS));
        if let Scope::Entries(wanted) = &self.scope {
            found.retain(|(index, _)| wanted.contains(index));
        }
        let mut events: Vec<Event> = Vec::new();
        let mut passed = None;
        for (index, source) in found {
            if events.len() >= limit && events.last().is_some_and(|last| last.entry.index < index) {
                upto = index - 1;
                break;
            }
            let entry = tables.entry(index).filter(|entry| !entry.payload.is_imported());
            let event = entry.and_then(|entry| self.event(tables, entry, source));
            if event.as_ref().is_some_and(|event| self.awaits_blocks(event)) {
                upto = index - 1;
                break;
            }
            events.extend(event);
            passed = Some(index);
        }
        Found { events, passed, upto: upto.max(self.since), more: upto < self.until }
    }

    fn candidates(&self, tables: &dyn Tables, most: usize) -> Candidates {
        let mut all = Candidates { found: BTreeSet::new(), upto: self.until.min(tables.applied()), most };
        all.add(self.interactions.keys().map(|entry| (*entry, Source::Interaction)));
        if self.scope == Scope::Interactions || self.since >= all.upto {
            return all;
        }
        let take = |list, range| tables.take(list, range, Order::Ascending, most + 1).into_iter();
        let first = self.since + 1;
        let inbox = take(List::Timeline(Timeline::Inbox(self.bot)), first..=all.upto);
        all.add(inbox.map(|row| (row.index, Source::Timeline)));
        let rows = first * News::PER_ENTRY..=(all.upto + 1) * News::PER_ENTRY - 1;
        let news = tables.take(List::News(self.bot), rows, Order::Ascending, most + News::PER_ENTRY as usize);
        all.add(news.iter().map(|row| (row.index / News::PER_ENTRY, Source::News(row.value))));
        let followed = ConversationKind::ALL.map(|place| self.subscriptions.follows(place));
        if followed.contains(&false) {
            let calls = take(List::Calls(self.bot), first..=all.upto);
            all.add(calls.map(|row| match CallRow::of(row.value).conversation {
                ConversationId::Channel(channel) if !self.was_in(tables, channel, row.index) => {
                    (row.index, Source::Unwanted)
                }
                _ => (row.index, Source::Timeline),
            }));
        }
        for (&channel, Channel { place, .. }) in &self.channels {
            let range =
                first.max(tables.get(List::Joined(self.bot), channel).unwrap_or(Index::MAX))..=all.upto;
            if range.is_empty() {
                continue;
            }
            let timeline = List::Timeline(Timeline::Channel(channel));
            if followed[*place as usize] {
                let arrivals = take(List::Arrivals(channel), range.clone());
                all.add(arrivals.map(|row| (row.index, Source::Arrival { channel, user: row.value })));
                all.add(take(timeline, range).map(|row| (row.index, Source::Timeline)));
            } else {
                all.add(
                    tables.first(timeline, range, Order::Descending).map(|row| (row.index, Source::Unwanted)),
                );
            }
        }
        all
    }

    /// Whether the bot has been in a channel ever since that entry.
    fn was_in(&self, tables: &dyn Tables, channel: Index, entry: Index) -> bool {
        self.channels.contains_key(&channel)
            && tables.get(List::Joined(self.bot), channel).is_some_and(|joined| joined <= entry)
    }

    fn event(&self, tables: &dyn Tables, entry: Entry, source: Source) -> Option<Event> {
        let event = match source {
            Source::News(value) => self.news(tables, entry, News::of(value))?,
            Source::Timeline => self.record(tables, entry)?,
            Source::Arrival { channel, user } => {
                Event { user, ..self.subscribed(entry, Kind::Join, ConversationId::Channel(channel)) }
            }
            Source::Interaction => return self.interaction(tables, entry),
            Source::Unwanted => return None,
        };
        (!event.subscriptions.is_empty()).then_some(event)
    }

    fn news(&self, tables: &dyn Tables, entry: Entry, news: News) -> Option<Event> {
        let News { kind, about, place } = news;
        if changed_by(tables, entry.index) != entry.index
            || kind == Kind::Leave && !self.was_in(tables, about, entry.index)
        {
            return None;
        }
        let channel = (place != ConversationKind::Direct).then_some(ConversationId::Channel(about));
        let user = match entry.payload.operation()? {
            _ if channel.is_none() => about,
            Operation::Ban(ban) if kind == Kind::Leave => ban.user.id(entry.index),
            Operation::SetGroupMember(set) if kind == Kind::Leave => set.user.id(entry.index),
            _ => entry.author.id(entry.index),
        };
        let subscriptions = self.subscriptions.matching(kind, place);
        Some(Event { user, subscriptions, ..Event::new(entry, kind, channel) })
    }

    fn interaction(&self, tables: &dyn Tables, entry: Entry) -> Option<Event> {
        let (interaction, controls) = self.interactions.get(&entry.index)?;
        let timeline = Timeline::between(interaction.user, interaction.conversation);
        let conversation = match interaction.conversation {
            ConversationId::User(other) if other != self.bot => None,
            _ => Some(timeline.seen_by(self.bot)),
        };
        let message = match interaction.message {
            Some(index) => Some(Stored::load(tables, timeline, index).filter(has_text)?),
            None => None,
        };
        // The thread of a command is whatever its client has named.
        let root = interaction.thread.filter(|root| *root < entry.index).and_then(|root| tables.entry(root));
        let root = root.filter(|root| timeline_of(root) == Some(timeline) && was_accepted(tables, root));
        let kind = if interaction.command.is_some() { Kind::RunCommand } else { Kind::Press };
        let controls = controls.and_then(|entry| tables.entry(entry));
        Some(Event { message, root, controls, ..Event::new(entry, kind, conversation) })
    }
}

pub(super) fn has_text(message: &Stored) -> bool {
    message.entry.payload.operation().and_then(Operation::text).is_some_and(|text| text.as_str().is_some())
}
