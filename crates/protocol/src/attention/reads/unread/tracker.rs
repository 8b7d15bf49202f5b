//! Keeps the answer to `unread` current without asking again.

mod packed;

use std::collections::BTreeMap;

use super::{LateMention, MAX_LISTED, Unread, UnreadConversation, UnreadMessage, UnreadThread};
use crate::log::Index;
use crate::operation::{DeleteMessage, EditMessage, Mentions, MentionsAll};
use crate::{Operation, Record};

pub use self::packed::PackedTracker;

/// The most markers of threads that are kept for replies which have not arrived yet.
const MAX_EARLY_MARKERS: usize = 16;

/// The counts of one reader in one conversation, as its records and the reader's markers change them.
///
/// They stay equal to a new answer, except that `last` does not go back when the newest message is deleted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnreadTracker {
    counts: UnreadConversation,
    index: Index,
    /// A marker bypasses the log, so it may overtake the replies that it covers.
    early_markers: BTreeMap<Index, Index>,
}

/// What a record or a marker has done to the counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[must_use]
pub enum Advance {
    /// Nothing.
    Unchanged,
    /// It has changed them.
    Changed,
    /// Only a servidor can tell, for example because it concerns an unread message that is older than those in
    /// [`UnreadConversation::newest`]. The tracker is of no more use.
    Gap,
}

impl UnreadTracker {
    /// Begins with a part of an answer that reflects `index`.
    pub const fn new(counts: UnreadConversation, index: Index) -> Self {
        Self { counts, index, early_markers: BTreeMap::new() }
    }

    /// The counts.
    pub const fn counts(&self) -> &UnreadConversation {
        &self.counts
    }

    /// The counts reflect the conversation's records up to this index.
    pub const fn index(&self) -> Index {
        self.index
    }

    /// Applies the next record of the conversation. For a reply, `is_follower` says whether the reader is among its
    /// [`followers`](crate::query::LookedUp::followers), if that is known.
    pub fn apply(&mut self, reader: &str, record: &Record, is_follower: Option<bool>) -> Advance {
        let index = record.index;
        if index <= self.index {
            return Advance::Unchanged;
        }
        self.index = index;
        self.early_markers.retain(|_, upto| *upto >= index);
        let is_own = record.from == reader;
        // In a thread, only a name calls somebody.
        let is_mention = |thread: Option<Index>, users: &Mentions, all: MentionsAll| {
            if all.0 { thread.is_none() } else { users.0.iter().any(|user| user.display() == reader) }
        };
        match (&record.operation, record.operation.extensions()) {
            // Only a servidor knows whether the message was imported, and so counts as read.
            (_, Some(_)) if record.may_be_imported() => Advance::Gap,
            (_, Some(extensions)) if extensions.quiet => Advance::Unchanged,
            (_, Some(extensions)) => {
                let mention = is_mention(extensions.reply_to, &extensions.mentions, extensions.mentions_all);
                // A note that mentions its own author is marked as unread.
                let is_named = is_mention(None, &extensions.mentions, MentionsAll(false));
                if is_own && is_named && self.counts.with.as_deref() == Some(reader) {
                    return Advance::Gap;
                }
                let is_follower = is_follower.map(|took_part| took_part || self.counts.follows_all);
                if extensions.reply_to.is_some_and(|root| self.may_have_chosen(root)) {
                    return Advance::Gap;
                }
                if extensions.also_to_channel {
                    self.counts.last = index;
                }
                let is_in_conversation = extensions.also_to_channel && (is_own || is_follower == Some(false));
                let thread = extensions.reply_to.filter(|_| !is_in_conversation);
                self.post(UnreadMessage { index, thread, mention }, is_own, is_follower)
            }
            (
                Operation::EditMessage(EditMessage { target, .. })
                | Operation::DeleteMessage(DeleteMessage { target, .. }),
                _,
            ) if self.may_be_late(|late| late.index == *target) => Advance::Gap,
            (Operation::MentionNewcomer(mention), _) if mention.user.display() == reader => Advance::Gap,
            // A new mention calls even in a message that was read, and the record does not say whether it is new.
            (Operation::EditMessage(edit), _)
                if !is_own && is_mention(edit.thread, &edit.mentions, edit.mentions_all) =>
            {
                Advance::Gap
            }
            // The record does not say whether the message goes on calling by a keyword.
            (Operation::EditMessage(edit), _) if !is_own && self.may_be_mention(edit.target, edit.thread) => {
                Advance::Gap
            }
            (Operation::DeleteMessage(delete), _) => match self.delete(delete.target, delete.thread) {
                // A reply that was also sent to the conversation may be counted there.
                advance if advance == Advance::Gap || delete.thread.is_none() => advance,
                advance => Some(self.delete(delete.target, None))
                    .filter(|it| *it != Advance::Unchanged)
                    .unwrap_or(advance),
            },
            _ => Advance::Unchanged,
        }
    }

    /// Applies a marker of the reader, for the conversation or for one of its threads.
    pub fn mark_read(&mut self, thread: Option<Index>, upto: Index) -> Advance {
        match thread {
            _ if self.is_marked(thread) || self.may_be_late(|late| late.thread == thread) => {
                return Advance::Gap;
            }
            None if upto <= self.counts.upto => return Advance::Unchanged,
            Some(_) if self.replies() >= Unread::MAX_COUNT => return Advance::Gap,
            None => self.counts.upto = upto,
            Some(root) if upto > self.index => {
                let marker = self.early_markers.entry(root).or_default();
                *marker = upto.max(*marker);
            }
            Some(_) => {}
        }
        let is_among_unlisted = upto < self.index && self.may_be_unlisted(upto + 1, thread);
        if is_among_unlisted || self.early_markers.len() > MAX_EARLY_MARKERS {
            return Advance::Gap;
        }
        self.counts.newest.retain(|message| message.thread != thread || message.index > upto);
        let left = self
            .listed(thread)
            .fold((0, 0), |(all, mentions), it| (all + 1, mentions + u64::from(it.mention)));
        if thread.is_some() && left == self.count(thread) {
            return Advance::Unchanged;
        }
        self.set_count(thread, left)
    }

    fn post(&mut self, message: UnreadMessage, is_own: bool, is_follower: Option<bool>) -> Advance {
        let UnreadMessage { index, thread, mention } = message;
        let (unread, mentions) = self.count(thread);
        if let Some(root) = thread {
            if is_own || is_follower == Some(false) || self.early_markers.contains_key(&root) {
                return Advance::Unchanged;
            }
            if is_follower.is_none() || self.replies() >= Unread::MAX_COUNT {
                return Advance::Gap;
            }
        } else {
            self.counts.last = index;
            if is_own || index <= self.counts.upto {
                return Advance::Changed;
            }
        }
        self.counts.newest.push(message);
        self.counts.keep_newest(MAX_LISTED);
        let unread = (unread + 1).min(Unread::MAX_COUNT);
        self.set_count(thread, (unread, (mentions + u64::from(mention)).min(unread)))
    }

    fn may_be_mention(&self, target: Index, thread: Option<Index>) -> bool {
        match self.counts.newest.iter().find(|message| message.index == target) {
            Some(message) => message.mention,
            None => self.count(thread).1 > 0 && self.may_be_unlisted(target, thread),
        }
    }

    fn delete(&mut self, target: Index, thread: Option<Index>) -> Advance {
        let (unread, mentions) = self.count(thread);
        match self
            .counts
            .newest
            .iter()
            .position(|message| (message.index, message.thread) == (target, thread))
        {
            Some(_) if unread >= Unread::MAX_COUNT => Advance::Gap,
            Some(position) => {
                let mention = u64::from(self.counts.newest.remove(position).mention);
                self.set_count(thread, (unread.saturating_sub(1), mentions.saturating_sub(mention)))
            }
            None if self.may_be_unlisted(target, thread) => Advance::Gap,
            None => Advance::Unchanged,
        }
    }

    /// Whether a marker may be held back there, because a message was marked as unread.
    fn is_marked(&self, thread: Option<Index>) -> bool {
        let Some(root) = thread else { return self.counts.marked != 0 };
        self.counts.threads.iter().any(|it| it.thread == root && it.marked != 0)
    }

    fn may_be_late(&self, is_it: impl Fn(&LateMention) -> bool) -> bool {
        self.counts.late.len() >= MAX_LISTED || self.counts.late.iter().any(is_it)
    }

    /// Such a choice is private, so the followers of a reply do not show it.
    fn may_have_chosen(&self, root: Index) -> bool {
        let chosen = &self.counts.chosen_threads;
        chosen.contains(&root) || chosen.len() >= MAX_LISTED && root < chosen[0]
    }

    fn replies(&self) -> u64 {
        self.counts.threads.iter().map(|thread| thread.unread).sum()
    }

    fn listed(&self, thread: Option<Index>) -> impl Iterator<Item = &UnreadMessage> {
        self.counts.newest.iter().filter(move |message| message.thread == thread)
    }

    /// Whether a message that is counted but not listed could have this index.
    fn may_be_unlisted(&self, index: Index, thread: Option<Index>) -> bool {
        let is_read = thread.is_none() && index <= self.counts.upto;
        let end = self.counts.newest.first().map_or(self.index + 1, |message| message.index);
        let end = if thread.is_none() { end.min(self.counts.last + 1) } else { end };
        !is_read && index < end && self.count(thread).0 > self.listed(thread).count() as u64
    }

    /// The unread messages of the conversation or of a thread, and the mentions among them.
    fn count(&self, thread: Option<Index>) -> (u64, u64) {
        let Some(root) = thread else { return (self.counts.unread, self.counts.mentions) };
        self.counts.threads.iter().find(|it| it.thread == root).map_or((0, 0), |it| (it.unread, it.mentions))
    }

    fn set_count(&mut self, thread: Option<Index>, (unread, mentions): (u64, u64)) -> Advance {
        let Some(root) = thread else {
            (self.counts.unread, self.counts.mentions) = (unread, mentions);
            return Advance::Changed;
        };
        let are_all_listed = self.listed(thread).count() as u64 == unread;
        let first = self.listed(thread).next().filter(|_| are_all_listed).map(|message| message.index);
        let threads = &mut self.counts.threads;
        let before = threads.extract_if(.., |it| it.thread == root).next().unwrap_or_default();
        if unread > 0 {
            let counts = UnreadThread {
                thread: root,
                unread,
                mentions,
                first: first.unwrap_or(before.first),
                ..before
            };
            threads.insert(threads.partition_point(|it| it.thread < root), counts);
        }
        Advance::Changed
    }
}
