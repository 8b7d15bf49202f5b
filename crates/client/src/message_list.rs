//! Messages as they are now: pages of `messages`, plus the records that arrive later.
//!
//! Pages and records can overtake each other. So each message knows the index that it reflects, and skips the records up to it. The
//! records that arrive while a page is awaited are kept, and applied to that page too.

use std::collections::BTreeMap;
use std::sync::Arc;

use papo_protocol::clock::timestamp;
use papo_protocol::log::{Index, Name};
use papo_protocol::operation::{ColorChange, Mentions, Operation};
use papo_protocol::query::{LastReply, MessagePage, Messages, PresentMessage};
use papo_protocol::{ConversationName, Record, Signal};

/// Consecutive messages of one conversation, of one thread, or of a list of pins.
///
/// Send the query of [`first_page`](Self::first_page), pass its answer to [`add_page`](Self::add_page), and pass every record of the
/// session to [`apply`](Self::apply), and every signal to [`signalled`](Self::signalled).
/// Only one page is awaited at a time. After [`Event::Restored`](crate::Event::Restored), and
/// whenever the list [is stale](Self::is_stale), fetch the first page again.
///
/// After the deletion of a thread's latest reply, its root has no `last_reply` until the next one, because the record does not tell.
/// Its messages are [without details](PresentMessage::without_details), which records cannot keep current.
#[derive(Clone, Debug)]
pub struct MessageList {
    user: String,
    /// The query for the first page.
    query: Messages,
    /// `None` until the first page has arrived.
    window: Option<Window>,
    awaited: Option<(Direction, Vec<Arc<Record>>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Direction {
    First,
    Older,
    Newer,
}

/// What was fetched.
#[derive(Clone, Debug)]
struct Window {
    /// The channel's first name, or the other person.
    conversation: ConversationName,
    thread: Option<Index>,
    is_pins: bool,
    messages: BTreeMap<Index, Item>,
    root: Option<Item>,
    /// Where the next page starts on each side, if there is more. They are not taken from `messages`, all of which may be deleted.
    older: Option<Index>,
    newer: Option<Index>,
    /// The index that the first page reflects.
    opened: Index,
    /// New messages up to this index are in `messages`, or were deleted.
    through: Index,
    is_stale: bool,
}

#[derive(Clone, Debug)]
struct Item {
    message: PresentMessage,
    /// The message reflects all records up to this index.
    as_of: Index,
    /// A record also lacks its text if an edit or a deletion that is still to come has erased it.
    is_deleted: bool,
}

impl MessageList {
    /// An empty list for the session of `user`, in the registered spelling. `query` describes the first page.
    pub fn new(user: &str, query: Messages) -> Self {
        Self { user: user.to_owned(), query, window: None, awaited: None }
    }

    /// The messages, oldest first. A deleted message is among them only while it has replies.
    pub fn messages(&self) -> impl DoubleEndedIterator<Item = &PresentMessage> {
        self.window.iter().flat_map(|window| window.messages.values()).map(|item| &item.message)
    }

    /// The first message of the thread, if the list is of one.
    pub fn root(&self) -> Option<&PresentMessage> {
        Some(&self.window.as_ref()?.root.as_ref()?.message)
    }

    /// The message or the root with this index.
    pub fn get(&self, index: Index) -> Option<&PresentMessage> {
        let message = self.window.as_ref()?.messages.get(&index).map(|item| &item.message);
        message.or_else(|| self.root().filter(|root| root.index == index))
    }

    /// Whether the list lacks a message: the record of a pin does not contain it, and a signal does not say whether an expired
    /// one still has replies.
    pub fn is_stale(&self) -> bool {
        self.window.as_ref().is_some_and(|window| window.is_stale)
    }

    /// Returns the query for the page that replaces all messages, and awaits that page.
    pub fn first_page(&mut self) -> Messages {
        self.awaited = Some((Direction::First, Vec::new()));
        self.query.clone()
    }

    /// Returns the query for the page before the messages, and awaits that page. `None` if there is nothing older.
    pub fn older_page(&mut self) -> Option<Messages> {
        let before = self.window.as_ref()?.older?;
        Some(Messages { before: Some(before), ..self.next_page(Direction::Older)? })
    }

    /// Like [`older_page`](Self::older_page), for the page after the messages. While there is one, new messages are left out.
    pub fn newer_page(&mut self) -> Option<Messages> {
        let after = self.window.as_ref()?.newer?;
        Some(Messages { after: Some(after), ..self.next_page(Direction::Newer)? })
    }

    fn next_page(&mut self, direction: Direction) -> Option<Messages> {
        let Window { conversation, thread, is_pins, .. } = self.window.as_ref()?;
        let (channel, with) = match conversation {
            ConversationName::Channel(channel) => (Some(channel.as_str().into()), None),
            ConversationName::User(user) => (None, Some(user.as_str().into())),
        };
        self.awaited = Some((direction, Vec::new()));
        let limit = self.query.limit;
        Some(Messages { channel, with, thread: *thread, pinned: *is_pins, limit, ..Messages::default() })
    }

    /// Stops awaiting a page, because its request failed.
    pub fn cancel_page(&mut self) {
        self.awaited = None;
    }

    /// Adds the answer to the latest query. `index` is [`Answered::index`](crate::Answered::index).
    pub fn add_page(&mut self, index: Index, page: MessagePage) {
        let Some((direction, records)) = self.awaited.take() else { return };
        if direction == Direction::First {
            self.window = Window::new(&self.query, index, &page);
        }
        let Some(window) = &mut self.window else { return };
        if direction != Direction::Newer {
            window.older = page.older.then(|| page.first_index().unwrap_or(index + 1));
        }
        if direction != Direction::Older {
            window.newer = page.newer.then(|| page.last_index().unwrap_or(0));
            window.through = index;
        }
        window.messages.extend(page.messages.into_iter().map(|it| (it.index, Item::fetched(it, index))));
        for record in records {
            window.apply(&self.user, &record);
        }
    }

    /// Applies a record of any conversation. Returns whether it added, changed or removed a message.
    pub fn apply(&mut self, record: &Arc<Record>) -> bool {
        if let Some((_, records)) = &mut self.awaited {
            records.push(Arc::clone(record));
        }
        self.window.as_mut().is_some_and(|window| window.apply(&self.user, record))
    }

    /// Removes the messages that a signal declares expired. Returns whether there were any.
    pub fn signalled(&mut self, signal: &Signal) -> bool {
        let (Signal::Expired { channel, with, before }, Some(window)) = (signal, &mut self.window) else {
            return false;
        };
        let of = ConversationName::of_keys(channel.as_deref(), with.as_deref());
        if of.as_ref() != Some(&window.conversation) {
            return false;
        }
        let before = timestamp::parse(before);
        let is_old = |item: &Item| !item.is_deleted && timestamp::parse(&item.message.timestamp) < before;
        let mut expired: Vec<_> =
            window.messages.extract_if(.., |_, item| is_old(item)).map(|(_, item)| item).collect();
        expired.extend(window.root.take_if(|root| is_old(root)));
        window.is_stale |= expired.iter().any(|item| item.message.replies > 0);
        !expired.is_empty()
    }

    /// Forgets all but the newest `count` messages. They can be fetched again. Does nothing while a page is awaited.
    pub fn keep_newest(&mut self, count: usize) {
        let Some(window) = self.window.as_mut().filter(|_| self.awaited.is_none()) else { return };
        while window.messages.len() > count {
            window.older = window.messages.pop_first().map(|(index, _)| index + 1);
        }
    }
}

impl Window {
    fn new(query: &Messages, index: Index, page: &MessagePage) -> Option<Self> {
        let thread = page.root.as_ref().map(|root| root.index).or(query.thread);
        Some(Self {
            conversation: ConversationName::of_keys(page.channel.as_deref(), page.with.as_deref())?,
            thread,
            is_pins: query.pinned && query.link.is_none() && thread.is_none(),
            messages: BTreeMap::new(),
            root: page.root.clone().map(|root| Item::fetched(root, index)),
            older: None,
            newer: None,
            opened: index,
            through: index,
            is_stale: false,
        })
    }

    fn apply(&mut self, user: &str, record: &Record) -> bool {
        let Some(conversation) = record.conversation_for(user) else { return false };
        // Records do not say which deleted account they are of, but their targets do.
        let may_be_here = record.operation.text().is_none()
            && conversation.name() == Name::DELETED_USER
            && Name::id_in_handle(self.conversation.name()).is_some();
        if conversation != self.conversation && !may_be_here {
            return false;
        }
        if let Operation::Pin(pin) = &record.operation {
            let is_new =
                !pin.remove && record.index > self.opened && !self.messages.contains_key(&pin.target);
            self.is_stale |= self.is_pins && is_new;
        }
        let changed = record.changed_messages().filter(|index| self.change(*index, record)).count();
        self.append(record) || changed > 0
    }

    fn change(&mut self, index: Index, record: &Record) -> bool {
        let is_root = self.thread == Some(index);
        let item = if is_root { self.root.as_mut() } else { self.messages.get_mut(&index) };
        let Some(item) = item.filter(|item| item.as_of < record.index) else { return false };
        item.change(record);
        if item.is_deleted && item.message.replies == 0 || self.is_pins && !item.message.pinned {
            if is_root {
                self.root = None;
            } else {
                self.messages.remove(&index);
            }
        }
        true
    }

    fn append(&mut self, record: &Record) -> bool {
        let is_sent_here =
            self.thread.is_none() && record.operation.extensions().is_some_and(|it| it.also_to_channel);
        if self.is_pins
            || self.newer.is_some()
            || record.index <= self.through
            || record.thread() != self.thread && !is_sent_here
            || record.operation.extensions().is_some_and(|extensions| extensions.expired)
        {
            return false;
        }
        let Some(message) = posted_message(record) else { return false };
        self.through = record.index;
        self.messages.insert(record.index, Item { message, as_of: record.index, is_deleted: false });
        true
    }
}

impl Item {
    fn fetched(message: PresentMessage, as_of: Index) -> Self {
        let message = message.without_details();
        Self { is_deleted: message.message.is_none() && !message.text_lost, message, as_of }
    }

    /// Applies a record about this message, or about one of its replies.
    fn change(&mut self, record: &Record) {
        self.as_of = record.index;
        let message = &mut self.message;
        match &record.operation {
            Operation::EditMessage(edit) => {
                message.edited = Some(timestamp::format(record.time));
                if let ColorChange::To(color) = edit.color {
                    message.color = color;
                }
                if let Some(text) = edit.message.as_str() {
                    (message.message, message.mentions) = (Some(text.to_owned()), names(&edit.mentions));
                    message.text_lost = false;
                    message.mentions_all = edit.mentions_all.0;
                }
            }
            Operation::React(react) => message.apply_reaction(&record.from, &react.emoji, react.remove),
            Operation::Pin(pin) if message.pinned == pin.remove => {
                message.pinned = !pin.remove;
                (message.pinned_by, message.pinned_at) =
                    message.pinned.then(|| (record.from.clone(), timestamp::format(record.time))).unzip();
            }
            Operation::MentionNewcomer(mention) => {
                let user = mention.user.display().to_owned();
                if !message.mentions.contains(&user) {
                    message.mentions.push(user);
                }
            }
            Operation::DetachFile(detach) => message.files.retain(|file| file.id != detach.file),
            Operation::DeleteMessage(delete) if delete.target == message.index => {
                self.is_deleted = true;
                (message.message, message.edited, message.pinned) = (None, None, false);
                message.text_lost = false;
                (message.mentions, message.mentions_all) = Default::default();
                (message.pinned_by, message.pinned_at) = (None, None);
                message.reactions.clear();
                message.reaction_groups.clear();
                message.files.clear();
            }
            Operation::DeleteMessage(delete) => {
                message.replies = message.replies.saturating_sub(1);
                message.last_reply.take_if(|reply| reply.index == delete.target);
            }
            _ if record.thread().is_some() => {
                let (index, user, timestamp) =
                    (record.index, record.from.clone(), timestamp::format(record.time));
                message.replies += 1;
                message.last_reply = Some(LastReply { index, user, timestamp });
            }
            _ => {}
        }
    }
}

/// The message of a record before anything has changed it. `None` if the record is not a message.
pub fn posted_message(record: &Record) -> Option<PresentMessage> {
    let extensions = record.operation.extensions()?;
    Some(PresentMessage {
        index: record.index,
        user: record.from.clone(),
        message: record.text().map(str::to_owned),
        timestamp: timestamp::format(record.time),
        link: record.link(),
        request_id: record.request_id.clone(),
        reply_to: extensions.reply_to,
        also_to_channel: extensions.also_to_channel,
        mentions: names(&extensions.mentions),
        mentions_all: extensions.mentions_all.0,
        bot: extensions.bot,
        color: extensions.color,
        files: record.files().cloned().collect(),
        ..PresentMessage::default()
    })
}

fn names(mentions: &Mentions) -> Vec<String> {
    mentions.0.iter().map(|user| user.display().to_owned()).collect()
}
