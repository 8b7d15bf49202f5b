//! What each person has read.
//!
//! A marker only advances, so it may be lost, repeated or late. Marking a message as unread therefore leaves the marker alone,
//! and adds a *hold*, which is in force until the marker reaches the hold's own entry. No earlier request can name that index.
//!
//! A mention that an edit adds waits for the edit's index in the same way.

use papo_protocol::ConversationId;
use papo_protocol::log::Index;
use papo_protocol::query::Unread;

use super::calls::Message;
use super::update::Conversation;
use super::{ALL, Follower, List, Order, Row, RowKind, Rows, RowsMut, replies, watching};

/// What a user has done with a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// It and the later ones are unread.
    Unread,
    /// It is read.
    Read,
    /// It and the earlier ones are read.
    ReadWithEarlier,
    /// They follow its thread, or have stopped.
    Following(bool),
    /// It has just arrived in their own notes, and mentions them. So it calls them, and is unread.
    Due,
}

/// How far a user has read a conversation or a thread.
pub(crate) struct Progress {
    /// The marker, whatever holds it back.
    pub(crate) marker: Index,
    /// The rows of [`List::Holds`] that are in force.
    holds: Vec<Row>,
}

impl Progress {
    /// `at_least` is the [floor](Progress::floor), or a higher marker that the log lacks.
    pub(crate) fn load(rows: &dyn Rows, user: Index, (of, thread): Place, at_least: Index) -> Self {
        let marker = rows.get(List::Markers(user, of), thread.unwrap_or(0)).unwrap_or(0).max(at_least);
        Self {
            marker,
            holds: rows.take(
                List::Holds(user, of, thread),
                marker + 1..=*ALL.end(),
                Order::Ascending,
                usize::MAX,
            ),
        }
    }

    /// The entry by which the user joined the conversation; 0 for a private one.
    pub(crate) fn joined(rows: &dyn Rows, user: Index, of: ConversationId) -> Index {
        let ConversationId::Channel(channel) = of else { return 0 };
        rows.get(List::Joined(user), channel).unwrap_or(0)
    }

    /// Everything up to this index is read, in all threads of the conversation too.
    pub(crate) fn floor(rows: &dyn Rows, user: Index, of: ConversationId) -> Index {
        Self::joined(rows, user, of).max(rows.get(List::AllRead, user).unwrap_or(0))
    }

    /// The messages up to this index are read.
    pub(crate) fn upto(&self) -> Index {
        self.holds.iter().map(|hold| hold.value / 2).fold(self.marker, Index::min)
    }

    /// The entry of the newest hold, or 0.
    pub(crate) fn marked(&self) -> Index {
        self.holds.last().map_or(0, |hold| hold.index)
    }

    /// Whether a hold covers the message.
    pub(crate) fn is_held(&self, message: Index) -> bool {
        self.holds.iter().any(|hold| hold.value / 2 < message && message < hold.index)
    }

    /// Whether the user has marked this very message as unread. Then it counts even if it is their own.
    pub(crate) fn is_target(&self, message: Index) -> bool {
        self.holds.iter().any(|hold| hold.value + 1 == 2 * message)
    }

    /// Whether it has passed a message, and the entry `at` by which that calls.
    pub(crate) fn covers(&self, message: Index, at: Index) -> bool {
        message <= self.upto() && at <= self.marker
    }
}

/// Whether a message, which calls the user by the entry `at`, was dealt with by itself and not by a marker.
pub(crate) fn is_ticked(
    rows: &dyn Rows,
    user: Index,
    (of, thread): Place,
    message: Index,
    at: Index,
) -> bool {
    match thread {
        None => rows.get(List::Ticked(user, of), message) >= Some(at),
        Some(root) => !Follower { rows, user, conversation: of, root }.is_open(message),
    }
}

/// Marks everything up to the entry `at` as read.
pub(super) fn read_all(rows: &mut dyn RowsMut, user: Index, at: Index) {
    rows.put(List::AllRead, Row::new(user, at));
    for of in conversations(rows, user) {
        replies::read_all_replies(rows, user, of);
        for list in [List::Ticked(user, of), List::Holds(user, of, None)] {
            rows.remove(list, ALL);
        }
    }
}

/// Removes the lists of a deleted account.
pub(super) fn forget(rows: &mut dyn RowsMut, user: Index, at: Index) {
    read_all(rows, user, at);
    for of in conversations(rows, user) {
        for Row { index: root, .. } in rows.all(List::Choices(user, of)) {
            rows.delete(List::Stances(root), user);
        }
        rows.remove(List::Choices(user, of), ALL);
    }
    rows.remove(List::Calls(user), ALL);
    rows.remove(List::News(user), ALL);
    for Row { value: root, .. } in rows.all(List::Threads(user)) {
        rows.delete(List::ListedBy(root), user);
    }
    rows.remove(List::Threads(user), ALL);
    rows.remove(List::CrowdedThreads(user), ALL);
    rows.remove(List::RostersOfUser(user), ALL);
    watching::forget(rows, user);
}

/// All that the user was ever in.
fn conversations(rows: &dyn Rows, user: Index) -> Vec<ConversationId> {
    let channels = rows.all(List::Joined(user)).into_iter().map(|row| ConversationId::Channel(row.index));
    channels.chain(rows.all(List::Partners(user)).iter().map(|row| ConversationId::User(row.index))).collect()
}

impl Conversation<'_> {
    /// Advances a marker, and removes the rows that it makes unnecessary.
    pub(super) fn advance(&mut self, user: Index, thread: Option<Index>, upto: Index) {
        // The request was not checked against the views, so the thread may be of another conversation.
        if thread.is_some_and(|root| self.kind_of(root).is_none()) {
            return;
        }
        let of = self.timeline.seen_by(user);
        let progress = Progress::load(self.rows, user, (of, thread), upto);
        self.rows.put(List::Markers(user, of), Row::new(thread.unwrap_or(0), progress.marker));
        self.rows.remove(List::Holds(user, of, thread), 0..=progress.marker);
        if let Some(root) = thread {
            self.read_replies(user, root, &progress);
            return self.advance_cursor(user);
        }
        let ticked = List::Ticked(user, of);
        for row in self.rows.take(ticked, 0..=progress.upto(), Order::Ascending, usize::MAX) {
            if progress.covers(row.index, row.value) {
                self.rows.delete(ticked, row.index);
            }
        }
    }

    /// Applies the mark of the entry `at`.
    pub(super) fn mark(&mut self, at: Index, user: Index, message: Index, thread: Option<Index>, mark: Mark) {
        let of = self.timeline.seen_by(user);
        // A reply that was also sent to the conversation is marked there.
        let place = thread.filter(|_| !self.kind_of(message).is_some_and(RowKind::is_shown));
        match mark {
            Mark::Following(is_following) => self.follow(thread.unwrap_or(message), user, is_following),
            Mark::Unread => self.hold(at, user, message, place),
            Mark::Due => {
                self.address(Message { index: message, thread, author: user }, user);
                self.hold(at, user, message, thread);
            }
            Mark::Read | Mark::ReadWithEarlier => {
                if let Some(root) = thread {
                    self.tick_reply(user, root, message);
                    self.advance_cursor(user);
                }
                if place.is_none() {
                    self.rows.put(List::Ticked(user, of), Row::new(message, at));
                }
            }
        }
        if mark == Mark::ReadWithEarlier {
            let holds = List::Holds(user, of, place);
            for hold in self.rows.all(holds) {
                self.rows.put(holds, Row::new(hold.index, hold.value.max(2 * message)));
            }
            self.advance(user, place, message);
        }
    }

    fn hold(&mut self, at: Index, user: Index, message: Index, thread: Option<Index>) {
        let (of, value) = (self.timeline.seen_by(user), 2 * message - 1);
        let (holds, later) = (List::Holds(user, of, thread), message..=*ALL.end());
        // Holds that begin earlier stay: only a marker that the log may lack tells whether they have ended.
        for covered in self.rows.all(holds).iter().filter(|hold| hold.value >= value) {
            self.rows.delete(holds, covered.index);
        }
        self.rows.put(holds, Row::new(at, value));
        self.rows.put(List::Anchors(self.timeline), Row::new(at, 0));
        let Some(root) = thread else { return self.rows.remove(List::Ticked(user, of), later) };
        self.follow(root, user, true);
        for Row { index, value, .. } in
            self.rows.take(List::Thread(root), later, Order::Ascending, Unread::MAX_COUNT as usize)
        {
            if let RowKind::Message { author, .. } = RowKind::of(value)
                && (author != user || index == message)
            {
                self.address(Message { index, thread, author }, user);
            } else {
                self.remove_unread_reply(user, root, index);
            }
        }
    }
}

/// A conversation as its reader sees it, and one of its threads.
pub(crate) type Place = (ConversationId, Option<Index>);
