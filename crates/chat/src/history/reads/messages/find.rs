//! Finds the entries of a page of messages in the views.

use std::ops::RangeInclusive;

use papo_protocol::log::{Entry, Index};
use papo_protocol::operation::{ConversationRef, Mentions, Operation, SetControls};
use papo_protocol::query::Messages;
use papo_protocol::{ConversationId, MessageLink, Timeline};

use crate::views::summary::{last_repliers, reply_count};
use crate::views::{
    ALL, Call, List, Order, Row, RowKind, Tables, follows, present, scan_unhidden, was_accepted,
};

/// The most events on each side of a page's starting point. One more is read, which shows that they do not all fit.
pub(super) const MAX_EVENTS: usize = 500;

/// A message and what belongs to it, with ids instead of names.
pub(crate) struct Stored {
    /// With its present text.
    pub(crate) entry: Entry,
    /// Whether that text is missing, although nothing has deleted the message.
    pub(super) is_text_lost: bool,
    pub(super) last_edit: Option<Entry>,
    pub(crate) reactions: Vec<Row>,
    pub(super) replies: u64,
    pub(super) last_reply: Option<Entry>,
    pub(crate) pin: Option<Entry>,
    /// The users whom a `mention` has called since the text was written, each with that entry.
    pub(crate) newcomers: Vec<(Index, Index)>,
    /// The entries of its [`List::Details`].
    pub(crate) details: Vec<Entry>,
    pub(crate) repliers: Vec<Index>,
}

impl Stored {
    /// The last entry of which the message or its details show something.
    pub(crate) fn shown_revision(&self) -> Index {
        // A gateway holds a message back until the record of its revision arrives, and the end of a call has none.
        let published = self
            .details
            .iter()
            .filter(|entry| !matches!(entry.payload.operation(), Some(Operation::EndCall(_))));
        published.map(|entry| entry.index).fold(self.revision(), Index::max)
    }

    pub(crate) fn load(tables: &dyn Tables, timeline: Timeline, index: Index) -> Option<Self> {
        Finder { tables, timeline }.stored(index)
    }

    /// Like [`Stored::load`], but a message that was never edited costs no read, and comes without reactions, replies, pin and details.
    pub(crate) fn brief(tables: &dyn Tables, timeline: Timeline, entry: Entry) -> Option<Self> {
        if entry.payload.operation()?.text()?.as_str().is_none() {
            return Self::load(tables, timeline, entry.index);
        }
        Some(Self {
            entry,
            is_text_lost: false,
            last_edit: None,
            reactions: Vec::new(),
            replies: 0,
            last_reply: None,
            pin: None,
            newcomers: Vec::new(),
            details: Vec::new(),
            repliers: Vec::new(),
        })
    }

    pub(crate) fn controls(&self) -> Option<&SetControls> {
        self.details.iter().find_map(|entry| {
            let Operation::SetControls(controls) = entry.payload.operation()? else { return None };
            Some(controls)
        })
    }

    /// What its author has stored for bots.
    pub(crate) fn source(&self) -> Option<&str> {
        self.controls()?.source()
    }

    /// The mentions of its present text, with ids; `None` if it has lost its text.
    pub(crate) fn mentions(&self) -> Option<&Mentions> {
        let message = self.entry.payload.operation()?;
        message.text()?.as_str()?;
        match self.last_edit.as_ref().and_then(|edit| edit.payload.operation()) {
            Some(Operation::EditMessage(edit)) => Some(&edit.mentions),
            _ => Some(&message.extensions()?.mentions),
        }
    }

    /// The last entry of which it shows something: itself, an edit, a reaction, a reply, a pin or a `mention`.
    pub(crate) fn revision(&self) -> Index {
        let entries = [&self.last_edit, &self.last_reply, &self.pin].into_iter().flatten().map(|it| it.index);
        let entries = entries.chain(self.newcomers.iter().map(|(_, at)| *at));
        entries.chain(self.reactions.last().map(|it| it.index)).fold(self.entry.index, Index::max)
    }
}

#[allow(clippy::large_enum_variant, reason = "nearly all items are messages")]
pub(super) enum Item {
    Message(Stored),
    Event(Entry),
}

/// What is on one side of a page's starting point, the nearest first.
pub(super) struct Side {
    pub(super) items: Vec<Item>,
    /// Whether there are more beyond them.
    pub(super) more: bool,
}

pub(super) struct Found {
    pub(super) conversation: ConversationId,
    pub(super) older: Side,
    pub(super) newer: Side,
    pub(super) is_forwards: bool,
    pub(super) root: Option<Stored>,
    pub(super) linked: Option<Index>,
    /// Whether the user follows the thread; `None` if that depends on the conversation.
    pub(super) following: Option<bool>,
}

/// Returns `None` if the thread or the linked message is not there.
pub(super) fn page(
    tables: &dyn Tables,
    user: Index,
    conversation: Option<ConversationId>,
    query: Messages,
) -> Option<Found> {
    let (conversation, query, linked) = match conversation {
        Some(conversation) => (conversation, query, None),
        None => {
            let entry = linked(tables, query.link.as_deref()?)?;
            let thread = entry.payload.operation()?.extensions()?.reply_to;
            let around = Some(entry.index);
            (
                conversation_of(&entry, user)?,
                Messages { thread, around, limit: query.limit, ..Messages::default() },
                around,
            )
        }
    };
    let finder = Finder { tables, timeline: Timeline::between(user, conversation) };
    let (list, root) = match query.thread {
        Some(root) => (List::Thread(root), finder.root(root)?),
        None if query.pinned => (List::Pins(finder.timeline), None),
        None => (List::Timeline(finder.timeline), None),
    };
    if let Some(linked) = linked {
        tables.get(list, linked).filter(|value| RowKind::of(*value).is_shown())?;
    }
    let (limit, end) = (query.limit.get(), *ALL.end());
    let last = query.before.map_or(end, |before| before.saturating_sub(1).min(end));
    // The last index of the older side, and how many messages each side may have.
    let (split, older, newer) = match (query.around, query.after) {
        (Some(around), _) => (around.min(end), limit, limit),
        (None, Some(after)) => (after.min(end), 0, limit),
        (None, None) => (last, limit, 0),
    };
    let is_forwards = older == 0;
    let mut older = finder.scan(list, 0..=split, Order::Descending, older);
    let mut newer =
        finder.scan(list, split + 1..=if is_forwards { last } else { end }, Order::Ascending, newer);
    // Each side gets half of the page, and what the other does not need.
    newer.cut(limit - older.messages().count().min(limit.div_ceil(2)));
    older.cut(limit - newer.messages().count());
    let (older, newer) = (finder.load(older), finder.load(newer));
    let following = root.as_ref().map_or(Some(false), |Stored { entry, .. }| {
        follows(tables, entry.index, user).or_else(|| (entry.author.id(entry.index) == user).then_some(true))
    });
    Some(Found { conversation, older, newer, is_forwards, root, linked, following })
}

/// The entry with this [link](papo_protocol::Record::link).
pub(crate) fn linked(tables: &dyn Tables, link: &str) -> Option<Entry> {
    let MessageLink { clock, micros } =
        MessageLink::parse(link).filter(|link| ALL.contains(&link.clock) && ALL.contains(&link.micros))?;
    if let Some(row) = tables.all(List::Imported(micros)).into_iter().find(|row| row.value == clock) {
        return tables.entry(row.index);
    }
    // Lamport clocks grow along the log.
    let (mut low, mut high) = (1, tables.applied());
    while low < high {
        let middle = low.midpoint(high);
        if tables.entry(middle)?.lamport.get() < clock { low = middle + 1 } else { high = middle }
    }
    tables.entry(low).filter(|entry| entry.lamport.get() == clock && entry.time.as_micros() == micros)
}

/// The conversation of an entry as `user` sees it; `None` for a private one of others.
pub(crate) fn conversation_of(entry: &Entry, user: Index) -> Option<ConversationId> {
    let author = entry.author.id(entry.index);
    match entry.payload.operation()?.handler().conversation()? {
        ConversationRef::Channel(channel) => Some(ConversationId::Channel(channel.id(0))),
        ConversationRef::User(dst) if author == user => Some(ConversationId::User(dst.id(0))),
        ConversationRef::User(dst) => (dst.id(0) == user).then_some(ConversationId::User(author)),
    }
}

/// A [`Side`] before its entries are read.
#[derive(Default)]
struct Indices {
    /// The nearest first, each with whether it is a message.
    items: Vec<(Index, bool)>,
    more: bool,
}

impl Indices {
    /// The positions of the messages.
    fn messages(&self) -> impl Iterator<Item = usize> {
        self.items.iter().enumerate().filter_map(|(position, (_, is_message))| is_message.then_some(position))
    }

    /// Keeps at most this many messages.
    fn cut(&mut self, count: usize) {
        let first_omitted = self.messages().nth(count);
        if let Some(position) = first_omitted {
            self.items.truncate(if count == 0 { 0 } else { position });
            self.more = true;
        }
    }
}

struct Finder<'a> {
    tables: &'a dyn Tables,
    timeline: Timeline,
}

impl Finder<'_> {
    /// `None` if it never began a thread here, `Some(None)` if it is deleted and has no replies left.
    fn root(&self, root: Index) -> Option<Option<Stored>> {
        let root = root.min(*ALL.end());
        if self.tables.get(List::Expired(self.timeline), root).is_some() {
            return Some(
                self.tables.get(List::Timeline(self.timeline), root).and_then(|_| self.stored(root)),
            );
        }
        if RowKind::of(self.tables.get(List::Timeline(self.timeline), root)?).is_shown() {
            return Some(self.stored(root));
        }
        (self.tables.get(List::Revisions, root) == Some(0)).then_some(None)
    }

    fn scan(&self, list: List, range: RangeInclusive<Index>, order: Order, count: usize) -> Indices {
        let (mut found, mut messages) = (Indices::default(), 0);
        scan_unhidden(self.tables, list, range.clone(), order, &mut |row| {
            match RowKind::of(row.value) {
                kind if kind.is_shown() && messages == count => found.more = true,
                kind if kind.is_shown() => {
                    found.items.push((row.index, true));
                    messages += 1;
                }
                RowKind::Event if count > 0 && found.items.len() - messages <= MAX_EVENTS => {
                    found.items.push((row.index, false));
                }
                _ => {}
            }
            !found.more
        });
        if let List::Timeline(Timeline::Channel(channel)) = list
            && count > 0
        {
            self.add_arrivals(channel, range, order, &mut found);
        }
        found
    }

    /// Adds those who joined in the stretch of the range that was scanned.
    fn add_arrivals(&self, channel: Index, range: RangeInclusive<Index>, order: Order, found: &mut Indices) {
        let range = match (found.items.last().filter(|_| found.more), order) {
            (None, _) => range,
            (Some((last, _)), Order::Ascending) => *range.start()..=*last,
            (Some((last, _)), Order::Descending) => *last..=*range.end(),
        };
        let most = found.items.len() + MAX_EVENTS;
        self.tables.scan(List::Arrivals(channel), range, order, &mut |row| {
            found.items.push((row.index, false));
            found.items.len() <= most
        });
        found.items.sort_unstable();
        if order == Order::Descending {
            found.items.reverse();
        }
    }

    fn load(&self, Indices { items, more }: Indices) -> Side {
        let load = |(index, is_message)| {
            if is_message {
                self.stored(index).map(Item::Message)
            } else {
                self.tables.entry(index).map(Item::Event)
            }
        };
        Side { items: items.into_iter().filter_map(load).collect(), more }
    }

    /// A text in a private channel has recorded only the mentions of those who could read it when the entry `written` came.
    fn newcomers(&self, message: Index, written: Index) -> Vec<(Index, Index)> {
        let named_at = |user| Some((user, Call::find(self.tables, message, user).named_at()?));
        let called = self.tables.all(List::Newcomers(message));
        called.iter().filter_map(|row| named_at(row.index)).filter(|(_, at)| *at > written).collect()
    }

    fn stored(&self, index: Index) -> Option<Stored> {
        let tables = self.tables;
        let mut entry = tables.entry(index)?;
        let is_erased = entry.payload.operation()?.text()?.as_str().is_none();
        let edit = is_erased.then(|| tables.get(List::Revisions, index)).flatten().filter(|edit| *edit != 0);
        present(tables, &mut entry);
        let is_text_lost = entry.payload.operation()?.text()?.as_str().is_none()
            && tables.get(List::Revisions, index) != Some(0)
            && was_accepted(tables, &entry);
        let last_reply = tables.first(List::Thread(index), ALL, Order::Descending).map(|row| row.index);
        let replies = last_reply.map_or(0, |_| reply_count(tables, index));
        let may_mention = entry.payload.operation()?.may_mention();
        Some(Stored {
            newcomers: if may_mention { self.newcomers(index, edit.unwrap_or(index)) } else { Vec::new() },
            entry,
            is_text_lost,
            details: tables
                .all(List::Details(index))
                .iter()
                .filter_map(|row| tables.entry(row.value))
                .collect(),
            repliers: if replies == 0 { Vec::new() } else { last_repliers(tables, index) },
            last_edit: edit.and_then(|edit| tables.entry(edit)),
            reactions: tables.all(List::Reactions(index)),
            replies,
            last_reply: last_reply.and_then(|reply| tables.entry(reply)),
            pin: match tables.get(List::Pins(self.timeline), index).map(RowKind::of) {
                Some(RowKind::Message { author: pin, .. }) => tables.entry(pin),
                _ => None,
            },
        })
    }
}
