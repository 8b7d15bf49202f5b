//! Who follows a thread: those who took part and those who follow the whole conversation, unless they have chosen otherwise.

use std::collections::BTreeSet;

use papo_protocol::log::Index;

use super::calls::Message;
use super::update::Conversation;
use super::{ALL, List, Order, Row, RowKind, Rows};

/// Whether a user follows a thread; `None` if they have neither chosen nor taken part.
pub(crate) fn follows(rows: &dyn Rows, root: Index, user: Index) -> Option<bool> {
    let chosen = rows.get(List::Choosers(root), user).map(|choice| choice == 1);
    chosen.or_else(|| rows.get(List::Followers(root), user).map(|_| true))
}

impl Conversation<'_> {
    /// Calls the followers of a new reply's thread. `audience` follows all threads of the conversation.
    pub(super) fn call_followers(
        &mut self,
        reply: Message,
        root: Index,
        audience: &[Index],
        is_tracked: bool,
    ) {
        let participants = self.rows.all(List::Followers(root)).into_iter().map(|row| row.index);
        let mut followers: BTreeSet<Index> = participants.chain(audience.iter().copied()).collect();
        for Row { index: user, value, .. } in self.rows.all(List::Choosers(root)) {
            if value == 1 {
                followers.insert(user);
            } else {
                followers.remove(&user);
            }
        }
        for user in followers {
            self.rows.put(List::Threads(user), Row::new(root, reply.index));
            if is_tracked && user != reply.author {
                self.address(reply, user);
            }
        }
    }

    pub(super) fn add_participant(&mut self, root: Index, user: Index, at: Index) {
        if self.rows.get(List::Followers(root), user).is_none() {
            self.rows.put(List::Followers(root), Row::new(user, at));
        }
    }

    /// Replying, or being mentioned, ends an earlier choice not to follow.
    pub(super) fn take_part(&mut self, root: Index, user: Index, at: Index) {
        self.add_participant(root, user, at);
        if self.rows.get(List::Choosers(root), user).is_some() {
            self.rows.delete(List::Choosers(root), user);
            self.rows.delete(List::Choices(user, self.timeline.seen_by(user)), root);
        }
    }

    pub(super) fn list_thread(&mut self, root: Index, user: Index) {
        let last = self.rows.first(List::Thread(root), ALL, Order::Descending);
        self.rows.put(List::Threads(user), Row::new(root, last.map_or(root, |reply| reply.index)));
    }

    /// Mentions, and replies that went to the conversation too, stay unread when somebody stops following.
    pub(super) fn follow(&mut self, root: Index, user: Index, is_following: bool) {
        let conversation = self.timeline.seen_by(user);
        self.rows.put(List::Choosers(root), Row::new(user, is_following.into()));
        self.rows.put(List::Choices(user, conversation), Row::new(root, 0));
        if is_following {
            return self.list_thread(root, user);
        }
        self.rows.delete(List::Threads(user), root);
        let replies = List::Replies(user, conversation);
        for row in self.rows.all(replies).iter().filter(|row| row.value == 2 * root) {
            if !self.kind_of(row.index).is_some_and(RowKind::is_shown) {
                self.rows.delete(replies, row.index);
            }
        }
    }
}
