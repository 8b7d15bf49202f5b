//! Which replies a user has not read.
//!
//! A user's own call of a reply has a row in [`List::Replies`] while it is unread. A [shared](super::following) reply is unread until
//! the thread's marker passes it, or until it gets a row there that says otherwise.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use papo_protocol::ConversationId;
use papo_protocol::log::Index;

use super::following::Follower;
use super::update::Conversation;
use super::{ALL, List, Order, Progress, Row, RowsMut};

/// The values of [`List::Replies`].
pub(super) const UNREAD: u64 = 0;
const MENTION: u64 = 1;
/// A shared reply that was read by itself.
const READ: u64 = 2;

/// A reply that a user has not read.
#[derive(Clone, Copy, Debug)]
pub(crate) struct UnreadReply {
    pub(crate) index: Index,
    pub(crate) is_mention: bool,
    /// The entry by which it calls: itself, or the one that added its mention.
    pub(crate) at: Index,
}

impl Follower<'_> {
    /// Whether a reply is unread unless a marker has passed it.
    pub(crate) fn is_open(self, reply: Index) -> bool {
        match self.rows.get(List::Replies(self.user, self.root), reply) {
            Some(value) => value != READ,
            None => {
                let spans = self.unread_spans(reply..=reply);
                spans.into_iter().any(|span| !self.scan_calls(span, Order::Ascending, &mut |_| false))
            }
        }
    }

    /// The entry by which a reply mentions the user.
    pub(crate) fn mentioned_at(self, reply: Index) -> Index {
        self.rows.get(List::LateReplies(self.user, self.root), reply).unwrap_or(reply)
    }

    /// The first `most` unread replies in a range.
    pub(crate) fn unread(
        self,
        progress: &Progress,
        range: RangeInclusive<Index>,
        order: Order,
        most: usize,
    ) -> Vec<UnreadReply> {
        let after = |read: Index| (read + 1).max(*range.start())..=*range.end();
        let plain = |index| UnreadReply { index, is_mention: false, at: index };
        let (mut unread, mut own) = (BTreeMap::new(), BTreeSet::new());
        let replies = List::Replies(self.user, self.root);
        self.rows.scan(replies, after(progress.upto()), order, &mut |Row { index, value, .. }| {
            own.insert(index);
            if value != READ {
                unread.insert(index, UnreadReply { is_mention: value == MENTION, ..plain(index) });
            }
            unread.len() < most
        });
        let mut room = most;
        self.rows.scan(List::LateReplies(self.user, self.root), range.clone(), order, &mut |row| {
            if !progress.covers(row.index, row.value) {
                unread.insert(row.index, UnreadReply { index: row.index, is_mention: true, at: row.value });
                room -= 1;
            }
            room > 0
        });
        let mut spans = self.unread_spans(after(progress.marker));
        if order == Order::Descending {
            spans.reverse();
        }
        let mut room = most;
        for span in spans {
            let has_room = self.scan_calls(span, order, &mut |index| {
                if !own.contains(&index) {
                    unread.entry(index).or_insert(plain(index));
                    room -= 1;
                }
                room > 0
            });
            if !has_room {
                break;
            }
        }
        match order {
            Order::Ascending => unread.into_values().take(most).collect(),
            Order::Descending => unread.into_values().rev().take(most).collect(),
        }
    }
}

/// Makes all replies of a conversation read. Its floor does the same for the shared ones.
pub(super) fn read_all_replies(rows: &mut dyn RowsMut, user: Index, of: ConversationId) {
    let threads = rows.all(List::UnreadThreads(user, of));
    for &Row { value: root, .. } in &threads {
        rows.remove(List::Replies(user, root), ALL);
        rows.remove(List::LateReplies(user, root), ALL);
        rows.delete(List::UnreadBy(root), user);
    }
    if !threads.is_empty() {
        rows.remove(List::UnreadThreads(user, of), ALL);
        rows.remove(List::ReplyMentions(user, of), ALL);
    }
}

impl Conversation<'_> {
    pub(super) fn follower(&self, user: Index, root: Index) -> Follower<'_> {
        Follower { rows: self.rows, user, conversation: self.timeline.seen_by(user), root }
    }

    /// How far the log says that a user has read a thread.
    pub(super) fn progress_in(&self, user: Index, root: Index) -> Progress {
        let of = self.timeline.seen_by(user);
        Progress::load(self.rows, user, (of, Some(root)), Progress::floor(self.rows, user, of))
    }

    pub(super) fn has_unread_replies(&self, user: Index, root: Index) -> bool {
        !self.follower(user, root).unread(&self.progress_in(user, root), ALL, Order::Descending, 1).is_empty()
    }

    pub(super) fn add_unread_reply(&mut self, user: Index, root: Index, reply: UnreadReply) {
        let UnreadReply { index, is_mention, at } = reply;
        self.rows.put(List::Replies(user, root), Row::new(index, if is_mention { MENTION } else { UNREAD }));
        if is_mention {
            self.rows.put(List::ReplyMentions(user, self.timeline.seen_by(user)), Row::new(index, root));
        }
        if at != index {
            self.rows.put(List::LateReplies(user, root), Row::new(index, at));
        }
        self.list_as_unread(user, root, index);
    }

    /// Removes the user's own rows of a reply.
    pub(super) fn remove_unread_reply(&mut self, user: Index, root: Index, reply: Index) {
        if self.rows.get(List::Replies(user, root), reply) == Some(MENTION) {
            self.rows.delete(List::ReplyMentions(user, self.timeline.seen_by(user)), reply);
            self.rows.delete(List::LateReplies(user, root), reply);
        }
        self.rows.delete(List::Replies(user, root), reply);
    }

    /// Marks one reply as read.
    pub(super) fn tick_reply(&mut self, user: Index, root: Index, reply: Index) {
        self.remove_unread_reply(user, root, reply);
        if self.follower(user, root).is_open(reply) {
            self.rows.put(List::Replies(user, root), Row::new(reply, READ));
        }
        self.unlist_if_read(user, root);
    }

    /// Removes the rows that a marker has passed.
    pub(super) fn read_replies(&mut self, user: Index, root: Index, progress: &Progress) {
        let passed =
            self.rows.take(List::Replies(user, root), 0..=progress.upto(), Order::Ascending, usize::MAX);
        for Row { index, value, .. } in passed {
            if value != MENTION {
                self.rows.delete(List::Replies(user, root), index);
            } else if progress.covers(index, self.follower(user, root).mentioned_at(index)) {
                self.remove_unread_reply(user, root, index);
            }
        }
        self.unlist_if_read(user, root);
    }

    /// Notes that a thread may have unread replies up to `latest`.
    pub(super) fn list_as_unread(&mut self, user: Index, root: Index, latest: Index) {
        let threads = List::UnreadThreads(user, self.timeline.seen_by(user));
        match self.rows.get(List::UnreadBy(root), user) {
            Some(listed) if listed >= latest => return,
            Some(listed) => self.rows.delete(threads, listed),
            None => {}
        }
        self.rows.put(threads, Row::new(latest, root));
        self.rows.put(List::UnreadBy(root), Row::new(user, latest));
    }

    pub(super) fn unlist_if_read(&mut self, user: Index, root: Index) {
        if let Some(listed) = self.rows.get(List::UnreadBy(root), user)
            && !self.has_unread_replies(user, root)
        {
            self.unlist_as_unread(user, root, listed);
        }
    }

    /// Removes a thread that has no replies left from everybody's unread ones.
    pub(super) fn unlist_for_readers(&mut self, root: Index) {
        for Row { index: user, value: listed, .. } in self.rows.all(List::UnreadBy(root)) {
            self.rows.remove(List::Replies(user, root), ALL);
            self.rows.remove(List::LateReplies(user, root), ALL);
            self.unlist_as_unread(user, root, listed);
        }
    }

    fn unlist_as_unread(&mut self, user: Index, root: Index, listed: Index) {
        self.rows.delete(List::UnreadThreads(user, self.timeline.seen_by(user)), listed);
        self.rows.delete(List::UnreadBy(root), user);
    }
}
