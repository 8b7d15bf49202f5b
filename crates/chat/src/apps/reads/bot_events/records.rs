//! Decides which event a record of a conversation is.

use std::time::Duration;

use papo_protocol::log::Entry;
use papo_protocol::operation::Mentions;
use papo_protocol::query::BotEventKind as Kind;
use papo_protocol::{ConversationId, Operation, Timeline};

use super::find::{Event, Search, has_text};
use crate::apps::subscriptions::ConversationKind;
use crate::history::reads::messages::find::{Stored, conversation_of};
use crate::views::{ALL, Call, List, Order, Tables, changed_by, timeline_of, was_accepted};

/// How long a text waits for its blocks, which are in an entry of their own.
const BLOCKS_TIME: Duration = Duration::from_secs(2);

impl Search {
    pub(super) fn record(&self, tables: &dyn Tables, entry: Entry) -> Option<Event> {
        let conversation = conversation_of(&entry, self.bot)?;
        let operation = entry.payload.operation()?;
        let kind = kind_of(operation)?;
        // A repeated edit can still be the first to mention the bot.
        if operation.written_text().is_none() && changed_by(tables, entry.index) != entry.index {
            return None;
        }
        match (operation, conversation) {
            (Operation::InviteToChannel(invite), _) => Some(Event {
                user: invite.user.id(entry.index),
                ..self.subscribed(entry, kind, conversation)
            }),
            (Operation::SetSubject(_), ConversationId::Channel(channel)) => {
                let present = changed_by(tables, self.channels.get(&channel)?.subject);
                (present == entry.index).then(|| self.subscribed(entry, kind, conversation))
            }
            (Operation::SetThreadContext(set), _) => {
                let root = tables.entry(set.target);
                self.has_chats.then(|| Event { root, ..self.subscribed(entry, kind, conversation) })
            }
            _ => self.with_message(tables, self.subscribed(entry, kind, conversation)),
        }
    }

    /// Returns an event with the subscriptions that its kind has in that conversation.
    pub(super) fn subscribed(&self, entry: Entry, kind: Kind, conversation: ConversationId) -> Event {
        let subscriptions = self.subscriptions.matching(kind, self.place(conversation));
        Event { subscriptions, ..Event::new(entry, kind, Some(conversation)) }
    }

    fn place(&self, conversation: ConversationId) -> ConversationKind {
        let ConversationId::Channel(channel) = conversation else { return ConversationKind::Direct };
        self.channels.get(&channel).map_or(ConversationKind::Private, |channel| channel.place)
    }

    fn with_message(&self, tables: &dyn Tables, mut event: Event) -> Option<Event> {
        let index = event.entry.index;
        let timeline = timeline_of(&event.entry)?;
        let target = event.entry.payload.operation()?.handler().target_entry();
        let message = match event.kind {
            Kind::Message if has_blocks(&event.entry) => Stored::load(tables, timeline, index)?,
            Kind::Message => Stored::brief(tables, timeline, event.entry.clone())?,
            Kind::Mention | Kind::PinAdded | Kind::PinRemoved => Stored::load(tables, timeline, target?)?,
            _ => Stored::brief(tables, timeline, tables.entry(target?)?)?,
        };
        let stays = if event.kind == Kind::Delete {
            was_accepted(tables, &message.entry)
        } else {
            has_text(&message)
        };
        if !stays {
            return None;
        }
        let last_edit =
            || tables.get(List::Revisions, message.entry.index).map(|edit| changed_by(tables, edit));
        // Of an edit whose text is replaced, only the mention that it has added is left.
        if event.kind == Kind::Mention || event.kind == Kind::Edit && last_edit() != Some(index) {
            event.kind = Kind::Mention;
            event.subscriptions.clear();
        }
        if self.is_called_by(tables, &event.entry, &message) {
            event
                .subscriptions
                .extend(self.subscriptions.matching(Kind::Mention, self.place(event.conversation?)));
        }
        let extensions = message.entry.payload.operation()?.extensions()?;
        if event.kind == Kind::Message {
            if self.subscriptions.has_named("im_created") && begins_private_conversation(tables, &event.entry)
            {
                event.subscriptions.insert(0, "im_created");
            }
            if self.subscriptions.has_named("file_shared") && !extensions.files.is_empty() {
                event.subscriptions.push("file_shared");
            }
        }
        event.root = extensions.reply_to.and_then(|root| tables.entry(root));
        self.add_chat_start(&mut event);
        let broadcast = extensions.reply_to.filter(|_| extensions.also_to_channel);
        event.whole_root = broadcast.and_then(|root| Stored::load(tables, timeline, root)).filter(has_text);
        Some(Event { message: Some(message), ..event })
    }

    /// Whether this entry has brought the message's mention of the bot. So the mention comes once, however late the bot reads it.
    fn is_called_by(&self, tables: &dyn Tables, entry: &Entry, message: &Stored) -> bool {
        // A handle calls its members too, but is no mention of an app.
        let has_name = |mentions: &Mentions| mentions.0.iter().any(|user| user.id(0) == self.bot);
        let is_named = matches!(entry.payload.operation(), Some(Operation::MentionNewcomer(_)))
            || message.mentions().is_some_and(has_name);
        is_named && Call::find(tables, message.entry.index, self.bot).named_at() == Some(entry.index)
    }

    pub(super) fn awaits_blocks(&self, event: &Event) -> bool {
        let is_awaited = |detail: &Entry| {
            detail.index > event.entry.index
                && matches!(detail.payload.operation(), Some(Operation::SetControls(_)))
        };
        has_blocks(&event.entry)
            && self.now < event.entry.time.plus(BLOCKS_TIME)
            && event.message.as_ref().is_some_and(|message| !message.details.iter().any(is_awaited))
    }
}

/// The kinds are those that Slack's programs know. Event streams bring all other records.
fn kind_of(operation: &Operation) -> Option<Kind> {
    match operation {
        Operation::EditMessage(_) => Some(Kind::Edit),
        Operation::DeleteMessage(_) => Some(Kind::Delete),
        Operation::React(react) if react.remove => Some(Kind::ReactionRemoved),
        Operation::React(_) => Some(Kind::ReactionAdded),
        Operation::Pin(pin) if pin.remove => Some(Kind::PinRemoved),
        Operation::Pin(_) => Some(Kind::PinAdded),
        Operation::MentionNewcomer(_) => Some(Kind::Mention),
        Operation::InviteToChannel(_) => Some(Kind::Join),
        Operation::SetSubject(_) => Some(Kind::Subject),
        Operation::SetThreadContext(_) => Some(Kind::ContextChanged),
        other => other.text().map(|_| Kind::Message),
    }
}

fn has_blocks(entry: &Entry) -> bool {
    entry.extras().writing.layout_follows
}

fn begins_private_conversation(tables: &dyn Tables, entry: &Entry) -> bool {
    let Some(pair @ Timeline::Pair(..)) = timeline_of(entry) else { return false };
    let first = |list| tables.first(list, ALL, Order::Ascending).map(|row| row.index);
    first(List::Timeline(pair)) == Some(entry.index) && first(List::Expired(pair)).is_none()
}
