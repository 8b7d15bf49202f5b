//! How an accepted operation changes the lists.

use super::{ALL, List, Order, Row, RowKind, RowsMut};
use crate::chat::search::note_rewrites;
use crate::chat::{ConversationId, ExpiredEntry, Timeline, ViewUpdate};
use crate::log::Index;

/// What an operation changes in the lists. Users and channels are ids.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are those of the operations")]
pub enum Change {
    /// The entry is a message.
    Posted { author: Index, thread: Option<Index>, mentions: Vec<Index>, is_tracked: bool },
    /// The message was first written in another log, at this time and Lamport clock.
    Imported { micros: u64, clock: u64 },
    /// The message is the first of a run of messages that cannot be unread.
    BackfillBegan,
    /// The message has the file whose upload this entry started.
    Attached { upload: Index },
    /// The entry holds the new text of a message.
    Edited { message: Index, author: Index, thread: Option<Index>, mentions: Vec<Index> },
    /// A message was deleted.
    Deleted { message: Index, thread: Option<Index> },
    /// A reaction was added or removed.
    Reacted { message: Index, user: Index, emoji: String, remove: bool },
    /// A message was pinned or unpinned.
    Pinned { message: Index, remove: bool },
    /// A user became a member of a channel.
    Joined { user: Index, channel: Index },
    /// A user joined a channel without an invitation.
    Arrived { user: Index, channel: Index },
    /// A user left a channel, or was removed `by` somebody. This and the next two change no list, but are [signalled](crate::chat::Live::announce).
    Left { user: Index, channel: Index, by: Option<Index> },
    /// A user's display name, role or access has changed.
    Person { user: Index },
    /// A user has changed what they are notified of.
    Preferences { user: Index },
    /// A user has read a conversation or a thread up to an index.
    Read { user: Index, conversation: ConversationId, thread: Option<Index>, upto: Index },
    /// These entries of a deleted channel are erased.
    Purged { channel: Index, entries: Vec<Index> },
    /// These entries of a conversation have reached their age.
    Expired { timeline: Timeline, entries: Vec<ExpiredEntry> },
}

impl Change {
    /// What the entry is in its conversation, if this change decides that.
    fn row_kind(&self) -> Option<RowKind> {
        match *self {
            Self::Posted { author, thread: None, is_tracked, .. } => {
                Some(RowKind::Message { author, is_tracked })
            }
            Self::Posted { .. }
            | Self::Edited { .. }
            | Self::Deleted { .. }
            | Self::Reacted { .. }
            | Self::Pinned { .. } => Some(RowKind::Hidden),
            _ => None,
        }
    }
}

/// Adds one accepted operation to the lists.
pub fn index(rows: &mut dyn RowsMut, update: &ViewUpdate) {
    let at = update.index;
    note_rewrites(rows, update);
    let kind = update.changes.iter().find_map(Change::row_kind).unwrap_or(RowKind::Event);
    for timeline in &update.timelines {
        let kind = if matches!(timeline, Timeline::Inbox(_)) { RowKind::Hidden } else { kind };
        rows.put(List::Timeline(*timeline), Row::new(at, kind.value()));
    }
    for change in &update.changes {
        match (change, update.timelines.first()) {
            (&Change::Imported { micros, clock }, _) => rows.put(List::Imported(micros), Row::new(at, clock)),
            (&Change::Attached { upload }, _) => rows.put(List::Uploads(at), Row::new(upload, 0)),
            (&Change::Joined { user, channel }, _) => rows.put(List::Joined(user), Row::new(channel, at)),
            (&Change::Arrived { user, channel }, _) => rows.put(List::Arrivals(channel), Row::new(at, user)),
            (&Change::Read { user, conversation, thread, upto }, _) => {
                mark_read(rows, user, conversation, thread, upto);
            }
            (Change::Purged { channel, entries }, _) => {
                rows.remove(List::Arrivals(*channel), ALL);
                for &entry in entries {
                    rows.remove(List::Timeline(Timeline::Channel(*channel)), entry..=entry);
                    rows.remove(List::Reactions(entry), ALL);
                }
            }
            (&Change::Expired { timeline, ref entries }, _) => {
                let mut conversation = Conversation { rows, timeline };
                entries.iter().for_each(|(entry, thread)| conversation.expire(*entry, *thread));
            }
            (_, Some(&timeline)) => Conversation { rows, timeline }.change(at, change),
            (_, None) => {}
        }
    }
}

fn mark_read(rows: &mut dyn RowsMut, user: Index, of: ConversationId, thread: Option<Index>, upto: Index) {
    let (markers, place) = (List::Markers(user, of), thread.unwrap_or(0));
    let timeline = List::Timeline(Timeline::between(user, of));
    // The request was not checked against the views, so the thread may be of another conversation.
    let is_foreign = thread.is_some_and(|root| rows.get(timeline, root).is_none());
    if is_foreign || rows.get(markers, place).is_some_and(|known| known >= upto) {
        return;
    }
    rows.put(markers, Row::new(place, upto));
    if let Some(root) = thread {
        let replies = List::Replies(user, of);
        for row in rows.all(replies).iter().filter(|row| row.value / 2 == root && row.index <= upto) {
            rows.remove(replies, row.index..=row.index);
        }
    }
}

/// The lists of one conversation.
struct Conversation<'a> {
    rows: &'a mut dyn RowsMut,
    timeline: Timeline,
}

impl Conversation<'_> {
    fn change(&mut self, at: Index, change: &Change) {
        match *change {
            // It was authorized before the message expired, or comes from a backup.
            Change::Edited { message, .. }
            | Change::Deleted { message, .. }
            | Change::Reacted { message, .. }
            | Change::Pinned { message, .. }
                if self.has_expired(message) => {}
            Change::Posted { author, thread, ref mentions, is_tracked } => {
                if let Timeline::Pair(one, other) = self.timeline {
                    self.rows.put(List::Partners(one), Row::new(other, 0));
                    self.rows.put(List::Partners(other), Row::new(one, 0));
                }
                if let Some(root) = thread {
                    self.reply(at, root, author, is_tracked);
                }
                if is_tracked {
                    self.mention(at, thread, author, mentions);
                }
            }
            Change::BackfillBegan => self.rows.put(List::Backfills(self.timeline), Row::new(at, 0)),
            Change::Edited { message, author, thread, ref mentions } => {
                self.rows.put(List::Revisions, Row::new(message, at));
                self.unmention(message);
                self.mention(message, thread, author, mentions);
            }
            Change::Deleted { message, thread } => self.delete(message, thread),
            Change::Reacted { message, user, ref emoji, remove } => {
                let (list, emoji) = (List::Reactions(message), Some(emoji.clone()));
                match self.rows.all(list).iter().find(|row| row.value == user && row.emoji == emoji) {
                    Some(row) if remove => self.rows.remove(list, row.index..=row.index),
                    None if !remove => self.rows.put(list, Row { index: at, value: user, emoji }),
                    _ => {}
                }
            }
            Change::Pinned { message, remove: true } => {
                self.rows.remove(List::Pins(self.timeline), message..=message);
            }
            Change::Pinned { message, remove: false } => {
                let kind = RowKind::Message { author: 0, is_tracked: false };
                self.rows.put(List::Pins(self.timeline), Row::new(message, kind.value()));
            }
            _ => {}
        }
    }

    fn kind_of(&self, message: Index) -> Option<RowKind> {
        self.rows.get(List::Timeline(self.timeline), message).map(RowKind::of)
    }

    fn reply(&mut self, reply: Index, root: Index, author: Index, is_tracked: bool) {
        self.rows.put(List::Thread(root), Row::new(reply, RowKind::Message { author, is_tracked }.value()));
        let expired = self.rows.get(List::Expired(self.timeline), root).map(RowKind::of);
        if expired.is_some() {
            self.update_root(root);
        }
        if let Some(RowKind::Message { author, .. }) = expired.or_else(|| self.kind_of(root)) {
            self.rows.put(List::Followers(root), Row::new(author, 0));
        }
        self.rows.put(List::Followers(root), Row::new(author, 0));
        let followers = self.rows.all(List::Followers(root)).into_iter().map(|row| row.index);
        for user in followers.filter(|user| is_tracked && *user != author) {
            self.notify(List::Replies(user, self.timeline.seen_by(user)), user, Row::new(reply, 2 * root));
        }
    }

    fn mention(&mut self, message: Index, thread: Option<Index>, author: Index, users: &[Index]) {
        for &user in users.iter().filter(|user| **user != author) {
            let conversation = self.timeline.seen_by(user);
            match thread {
                None => self.notify(List::Mentions(user, conversation), user, Row::new(message, author)),
                Some(root) => {
                    self.rows.put(List::Followers(root), Row::new(user, 0));
                    self.notify(List::Replies(user, conversation), user, Row::new(message, 2 * root + 1));
                }
            }
        }
    }

    fn notify(&mut self, list: List, user: Index, row: Row) {
        self.rows.put(List::Notified(row.index), Row::new(user, 0));
        self.rows.put(list, row);
    }

    /// An unread reply stays unread, but no longer counts as a mention.
    fn unmention(&mut self, message: Index) {
        for Row { index: user, .. } in self.rows.all(List::Notified(message)) {
            let conversation = self.timeline.seen_by(user);
            self.rows.remove(List::Mentions(user, conversation), message..=message);
            if let Some(value) = self.rows.get(List::Replies(user, conversation), message) {
                self.rows.put(List::Replies(user, conversation), Row::new(message, value & !1));
            }
        }
    }

    fn has_expired(&self, entry: Index) -> bool {
        self.rows.get(List::Expired(self.timeline), entry).is_some()
    }

    fn delete(&mut self, message: Index, thread: Option<Index>) {
        self.rows.put(List::Revisions, Row::new(message, 0));
        self.detach(message, thread);
    }

    fn expire(&mut self, entry: Index, thread: Option<Index>) {
        if self.has_expired(entry) {
            return;
        }
        let kind = self.kind_of(entry).unwrap_or(RowKind::Hidden);
        self.rows.put(List::Expired(self.timeline), Row::new(entry, kind.value()));
        self.rows.remove(List::Timeline(self.timeline), entry..=entry);
        self.rows.remove(List::Revisions, entry..=entry);
        self.detach(entry, thread);
    }

    /// Removes what refers to a message that is gone.
    fn detach(&mut self, message: Index, thread: Option<Index>) {
        for Row { index: user, .. } in self.rows.all(List::Notified(message)) {
            let conversation = self.timeline.seen_by(user);
            self.rows.remove(List::Mentions(user, conversation), message..=message);
            self.rows.remove(List::Replies(user, conversation), message..=message);
        }
        self.rows.remove(List::Notified(message), ALL);
        self.rows.remove(List::Reactions(message), ALL);
        self.rows.remove(List::Pins(self.timeline), message..=message);
        if let Some(root) = thread {
            self.rows.remove(List::Thread(root), message..=message);
        }
        self.update_root(thread.unwrap_or(message));
    }

    /// A message that is gone is shown only while it has replies.
    fn update_root(&mut self, root: Index) {
        let (timeline, has_expired) = (List::Timeline(self.timeline), self.has_expired(root));
        let is_deleted = || {
            self.rows.get(List::Revisions, root) == Some(0)
                && self.kind_of(root).is_some_and(RowKind::is_shown)
        };
        if !has_expired && !is_deleted() {
            return;
        }
        if self.rows.first(List::Thread(root), ALL, Order::Ascending).is_some() {
            self.rows.put(timeline, Row::new(root, RowKind::DeletedRoot.value()));
        } else if has_expired {
            self.rows.remove(timeline, root..=root);
        } else {
            self.rows.put(timeline, Row::new(root, RowKind::Hidden.value()));
        }
    }
}
