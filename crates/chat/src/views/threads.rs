//! Who follows a thread: those who took part and those who follow the whole conversation, unless they have chosen otherwise.

use papo_protocol::Timeline;
use papo_protocol::log::Index;
use papo_protocol::query::Unread;

use super::calls::Message;
use super::following::Stance;
use super::replies::UNREAD;
use super::update::Conversation;
use super::{ALL, List, Order, Row, RowKind, summary};

/// A thread with more stances is crowded. Up to here, each follower gets rows of their own, so that their reads need not look into the
/// thread.
const MAX_UNCROWDED: usize = 16;

impl Conversation<'_> {
    /// Calls those followers of a new reply's thread who do not share it. `audience` follows all threads of a private conversation.
    pub(super) fn call_followers(
        &mut self,
        reply: Message,
        root: Index,
        audience: &[Index],
        is_tracked: bool,
    ) {
        let mut followers = audience.to_vec();
        followers.retain(|user| Stance::find(self.rows, root, *user).is_none());
        if !self.update_crowding(root) {
            followers.extend(self.followers(root));
        }
        for user in followers {
            self.list_thread_at(root, user, reply.index);
            if is_tracked && user != reply.author {
                self.address(reply, user);
            }
        }
    }

    fn followers(&self, root: Index) -> Vec<Index> {
        let stances = self.rows.all(List::Stances(root));
        stances.iter().filter(|row| Stance::of(row.value).follows).map(|row| row.index).collect()
    }

    /// Makes a thread crowded if it has grown to that, and returns whether it is.
    fn update_crowding(&mut self, root: Index) -> bool {
        let Timeline::Channel(channel) = self.timeline else { return false };
        if summary::crowded_since(self.rows, root).is_some() {
            return true;
        }
        if self.rows.take(List::Stances(root), ALL, Order::Ascending, MAX_UNCROWDED + 1).len()
            <= MAX_UNCROWDED
        {
            return false;
        }
        summary::note_crowded(self.rows, root, self.at);
        for user in self.followers(root) {
            self.rows.put(List::CrowdedThreads(user), Row::new(root, channel));
        }
        true
    }

    fn set_stance(&mut self, root: Index, user: Index, follows: bool) {
        match Stance::find(self.rows, root, user) {
            Some(stance) if stance.follows == follows => return,
            Some(former) => {
                self.rows.put(List::FormerStances(user, root), Row::new(former.since, former.value()));
            }
            None => {}
        }
        self.rows.put(List::Stances(root), Row::new(user, Stance { follows, since: self.at }.value()));
        if self.update_crowding(root)
            && follows
            && let Timeline::Channel(channel) = self.timeline
        {
            self.rows.put(List::CrowdedThreads(user), Row::new(root, channel));
        }
    }

    pub(super) fn add_participant(&mut self, root: Index, user: Index, at: Index) {
        if self.rows.get(List::Followers(root), user).is_none() {
            self.rows.put(List::Followers(root), Row::new(user, at));
            if Stance::find(self.rows, root, user).is_none() {
                self.set_stance(root, user, true);
            }
        }
    }

    /// Replying, or being mentioned, ends an earlier choice not to follow.
    pub(super) fn take_part(&mut self, root: Index, user: Index, at: Index) {
        self.add_participant(root, user, at);
        self.set_stance(root, user, true);
        self.rows.delete(List::Choices(user, self.timeline.seen_by(user)), root);
    }

    pub(super) fn list_thread(&mut self, root: Index, user: Index) {
        let last = self.rows.first(List::Thread(root), ALL, Order::Descending);
        self.list_thread_at(root, user, last.map_or(root, |reply| reply.index));
    }

    fn list_thread_at(&mut self, root: Index, user: Index, latest: Index) {
        if let Some(listed) = self.rows.get(List::ListedBy(root), user) {
            self.rows.delete(List::Threads(user), listed);
        }
        self.rows.put(List::Threads(user), Row::new(latest, root));
        self.rows.put(List::ListedBy(root), Row::new(user, latest));
    }

    fn unlist_thread(&mut self, root: Index, user: Index) {
        if let Some(listed) = self.rows.get(List::ListedBy(root), user) {
            self.rows.delete(List::Threads(user), listed);
            self.rows.delete(List::ListedBy(root), user);
        }
    }

    /// Mentions, and replies that went to the conversation too, stay unread when somebody stops following.
    pub(super) fn follow(&mut self, root: Index, user: Index, is_following: bool) {
        self.rows.put(List::Choices(user, self.timeline.seen_by(user)), Row::new(root, 0));
        if is_following {
            self.set_stance(root, user, true);
            return self.list_thread(root, user);
        }
        self.keep_broadcasts_unread(root, user);
        self.set_stance(root, user, false);
        self.unlist_thread(root, user);
        for row in self.rows.all(List::Replies(user, root)).iter().filter(|row| row.value == UNREAD) {
            if !self.kind_of(row.index).is_some_and(RowKind::is_shown) {
                self.rows.delete(List::Replies(user, root), row.index);
            }
        }
        self.unlist_if_read(user, root);
    }

    /// Gives a user calls of their own for the shared replies that went to the channel too, as far as `unread` counts them.
    fn keep_broadcasts_unread(&mut self, root: Index, user: Index) {
        let Timeline::Channel(channel) = self.timeline else { return };
        let (follower, mut unread) = (self.follower(user, root), Vec::new());
        for span in follower.unread_spans(self.progress_in(user, root).marker + 1..=self.at).into_iter().rev()
        {
            self.rows.scan(List::Broadcasts(channel), span, Order::Descending, &mut |row| {
                if row.value == root
                    && let Some(kind) = self.rows.get(List::Thread(root), row.index)
                    && let RowKind::Message { author, .. } = RowKind::of(kind)
                    && follower.is_open(row.index)
                {
                    unread.push(Message { index: row.index, thread: Some(root), author });
                }
                unread.len() < Unread::MAX_COUNT as usize
            });
        }
        for reply in unread {
            self.address(reply, user);
        }
    }

    /// Takes a thread that is no longer shown out of everybody's lists. Its stances stay, because a restore may still bring a reply.
    pub(super) fn remove_thread(&mut self, root: Index) {
        let stances = self.rows.all(List::Stances(root));
        if stances.is_empty() {
            return;
        }
        for Row { index: user, value: listed, .. } in self.rows.all(List::ListedBy(root)) {
            self.rows.delete(List::Threads(user), listed);
        }
        self.rows.remove(List::ListedBy(root), ALL);
        if summary::crowded_since(self.rows, root).is_some() {
            stances.iter().for_each(|row| self.rows.delete(List::CrowdedThreads(row.index), root));
        }
        self.unlist_for_watchers(root);
        self.unlist_for_readers(root);
        summary::remove_thread(self.rows, root);
    }
}
