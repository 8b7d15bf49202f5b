//! Finds the entries of a bot's events in the views.

use std::collections::{BTreeMap, BTreeSet};

use super::BotEventKind as Kind;
use crate::chat::apps::interactions::Interaction;
use crate::chat::messages::reads::messages::find::{Stored, conversation_of};
use crate::chat::views::{List, Order, Tables, timeline_of, was_accepted};
use crate::chat::{ChatState, ConversationId, Operation, Timeline};
use crate::clock::WallTime;
use crate::log::{Entry, Index};

/// The most entries that one search looks at. Other reads wait meanwhile.
const LOOKS: usize = 1000;

/// Where a bot's events may be, according to the state at `until`.
pub(in crate::chat::apps) struct Search {
    bot: Index,
    since: Index,
    until: Index,
    timelines: Vec<Timeline>,
    /// Each with the entry that holds the controls of its message.
    interactions: BTreeMap<Index, (Interaction, Option<Index>)>,
}

pub(in crate::chat::apps) struct Found {
    pub(in crate::chat::apps) events: Vec<Event>,
    pub(super) upto: Index,
    pub(in crate::chat::apps) more: bool,
}

/// An event, with ids instead of names.
pub(in crate::chat::apps) struct Event {
    pub(in crate::chat::apps) entry: Entry,
    pub(super) kind: Kind,
    pub(super) user: Index,
    /// As the bot sees it; `None` for a private conversation of others.
    pub(super) conversation: Option<ConversationId>,
    pub(super) message: Option<Stored>,
    pub(super) root: Option<Entry>,
    pub(super) controls: Option<Entry>,
}

impl Event {
    fn new(entry: Entry, kind: Kind, conversation: Option<ConversationId>) -> Self {
        let user = entry.author.id(entry.index);
        Self { entry, kind, user, conversation, message: None, root: None, controls: None }
    }
}

/// Why an entry may be an event.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Source {
    Timeline,
    Arrival { channel: Index, user: Index },
    Interaction,
}

impl Search {
    pub(super) fn of_interactions(chat: &ChatState, bot: Index, since: Index, now: WallTime) -> Self {
        let due = chat.waiting_for(bot).filter(|(entry, it)| *entry > since && now < it.delivered_until());
        let with_controls = |(entry, it): (Index, &Interaction)| {
            (entry, (it.clone(), it.message.and_then(|message| chat.controls_of(message))))
        };
        let interactions = due.map(with_controls).collect();
        Self { bot, since, until: chat.last_applied(), timelines: Vec::new(), interactions }
    }

    pub(in crate::chat::apps) fn of_everything(
        chat: &ChatState,
        bot: Index,
        since: Index,
        now: WallTime,
    ) -> Self {
        let timelines = chat.channels_of(bot).map(Timeline::Channel).chain([Timeline::Inbox(bot)]).collect();
        Self { timelines, ..Self::of_interactions(chat, bot, since, now) }
    }

    /// Returns about `limit` events. Those of one entry stay together, because a position is an index.
    pub(in crate::chat::apps) fn run(&self, tables: &dyn Tables, limit: usize) -> Found {
        let (candidates, mut upto) = self.candidates(tables, limit.saturating_mul(4).min(LOOKS));
        let mut events: Vec<Event> = Vec::new();
        for (index, source) in candidates {
            if events.len() >= limit && events.last().is_some_and(|last| last.entry.index < index) {
                upto = index - 1;
                break;
            }
            let entry = tables.entry(index).filter(|entry| !entry.payload.is_imported());
            events.extend(entry.and_then(|entry| self.event(tables, entry, source)));
        }
        Found { events, upto: upto.max(self.since), more: upto < self.until }
    }

    /// Returns about `most` entries, and the index up to which there are no others.
    fn candidates(&self, tables: &dyn Tables, most: usize) -> (BTreeSet<(Index, Source)>, Index) {
        let mut upto = self.until.min(tables.applied());
        let mut found: BTreeSet<_> =
            self.interactions.keys().map(|entry| (*entry, Source::Interaction)).collect();
        for timeline in self.timelines.iter().filter(|_| self.since < self.until) {
            let mut first = self.since + 1;
            if let Timeline::Channel(channel) = *timeline {
                first = first.max(tables.get(List::Joined(self.bot), channel).unwrap_or(Index::MAX));
                if first > upto {
                    continue;
                }
                let arrivals = tables.take(List::Arrivals(channel), first..=upto, Order::Ascending, most + 1);
                found.extend(
                    arrivals.iter().map(|row| (row.index, Source::Arrival { channel, user: row.value })),
                );
            }
            let rows = tables.take(List::Timeline(*timeline), first..=upto, Order::Ascending, most + 1);
            found.extend(rows.iter().map(|row| (row.index, Source::Timeline)));
            if found.len() > most {
                upto = found.iter().nth(most - 1).map_or(upto, |(last, _)| upto.min(*last));
            }
        }
        found.retain(|(index, _)| *index <= upto);
        (found, upto)
    }

    fn event(&self, tables: &dyn Tables, entry: Entry, source: Source) -> Option<Event> {
        match source {
            Source::Timeline => self.record(tables, entry),
            Source::Arrival { channel, user } => {
                Some(Event { user, ..Event::new(entry, Kind::Join, Some(ConversationId::Channel(channel))) })
            }
            Source::Interaction => self.interaction(tables, entry),
        }
    }

    fn record(&self, tables: &dyn Tables, entry: Entry) -> Option<Event> {
        let conversation = conversation_of(&entry, self.bot);
        let operation = entry.payload.operation()?;
        if let Operation::InviteToChannel(invite) = operation {
            let user = invite.user.id(entry.index);
            let joined = tables.get(List::Joined(user), invite.channel.id(entry.index))?;
            // Inviting a member changes nothing.
            return (joined >= entry.index)
                .then(|| Event { user, ..Event::new(entry, Kind::Join, conversation) });
        }
        let kind = self.kind_of(operation)?;
        let timeline = timeline_of(&entry)?;
        let message = match kind {
            Kind::Message => Stored::brief(tables, timeline, entry.clone())?,
            Kind::Mention => Stored::load(tables, timeline, operation.handler().target_entry()?)?,
            _ => Stored::brief(tables, timeline, tables.entry(operation.handler().target_entry()?)?)?,
        };
        let stays =
            if kind == Kind::Delete { was_accepted(tables, &message.entry) } else { has_text(&message) };
        if !stays {
            return None;
        }
        let root =
            message.entry.payload.operation()?.extensions()?.reply_to.and_then(|root| tables.entry(root));
        Some(Event { message: Some(message), root, ..Event::new(entry, kind, conversation) })
    }

    /// The kinds are those that Slack's programs know. Event streams bring all other records.
    fn kind_of(&self, operation: &Operation) -> Option<Kind> {
        match operation {
            Operation::EditMessage(edit) => edit.message.as_str().map(|_| Kind::Edit),
            Operation::DeleteMessage(_) => Some(Kind::Delete),
            Operation::React(react) if react.remove => Some(Kind::ReactionRemoved),
            Operation::React(_) => Some(Kind::ReactionAdded),
            Operation::MentionNewcomer(mention) if mention.user.id(0) == self.bot => Some(Kind::Mention),
            other => other.text().map(|_| Kind::Message),
        }
    }

    fn interaction(&self, tables: &dyn Tables, entry: Entry) -> Option<Event> {
        let (interaction, controls) = self.interactions.get(&entry.index)?;
        let timeline = Timeline::between(interaction.user, interaction.conversation);
        let conversation = match interaction.conversation {
            ConversationId::User(other) if other != self.bot => None,
            _ => Some(timeline.seen_by(self.bot)),
        };
        let message = match interaction.message {
            Some(index) => Some(Stored::brief(tables, timeline, tables.entry(index)?).filter(has_text)?),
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

fn has_text(message: &Stored) -> bool {
    message.entry.payload.operation().and_then(Operation::text).is_some_and(|text| text.as_str().is_some())
}
