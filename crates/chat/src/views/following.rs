//! Whom the replies of a thread call.
//!
//! A reply writes a call for each follower only while its thread has few. Otherwise it is *shared*: it is stored once, and each reader
//! works out from their own history whether it called them. That holds for a *crowded* thread, and for all who
//! [watch](super::watching) the channel. A user's own call of a reply, such as a mention, takes the place of the shared one.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Arc;

use papo_protocol::ConversationId;
use papo_protocol::log::Index;

use super::summary::crowded_since;
use super::watching::watched_spans;
use super::{List, Order, Row, RowKind, Rows, runs};

/// Whether a user follows one thread, because they have taken part or have chosen. It overrides watching the channel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Stance {
    pub(crate) follows: bool,
    /// The entry from which it holds.
    pub(crate) since: Index,
}

impl Stance {
    pub(super) const fn of(value: u64) -> Self {
        Self { follows: value % 2 == 1, since: value / 2 }
    }

    pub(super) const fn value(self) -> u64 {
        2 * self.since + self.follows as u64
    }

    pub(crate) fn find(rows: &dyn Rows, root: Index, user: Index) -> Option<Self> {
        rows.get(List::Stances(root), user).map(Self::of)
    }
}

/// Whether a user follows a thread; `None` if they have neither chosen nor taken part.
pub(crate) fn follows(rows: &dyn Rows, root: Index, user: Index) -> Option<bool> {
    Stance::find(rows, root, user).map(|stance| stance.follows)
}

/// One user's share in the replies of one thread.
#[derive(Clone, Copy)]
pub(crate) struct Follower<'a> {
    pub(crate) rows: &'a dyn Rows,
    pub(crate) user: Index,
    pub(crate) conversation: ConversationId,
    pub(crate) root: Index,
}

impl Follower<'_> {
    /// The stance that the user had at an entry.
    pub(crate) fn stance_at(self, entry: Index) -> Option<Stance> {
        let present = Stance::find(self.rows, self.root, self.user)?;
        if present.since <= entry {
            return Some(present);
        }
        let former = self.rows.first(List::FormerStances(self.user, self.root), 0..=entry, Order::Descending);
        former.map(|row| Stance::of(row.value))
    }

    /// Whether a reply is shared, and has called the user.
    pub(crate) fn shares(self, reply: Index) -> bool {
        let ConversationId::Channel(channel) = self.conversation else { return false };
        let has_followed = match self.stance_at(reply) {
            Some(stance) => {
                stance.follows && crowded_since(self.rows, self.root).is_some_and(|since| since <= reply)
            }
            None => !watched_spans(self.rows, self.user, channel, reply..=reply).is_empty(),
        };
        has_followed && self.rows.get(List::Thread(self.root), reply).is_some_and(|kind| self.may_call(kind))
    }

    /// Whether a reply with this value in [`List::Thread`] can call the user.
    pub(crate) fn may_call(self, kind: u64) -> bool {
        matches!(RowKind::of(kind), RowKind::Message { author, is_tracked: true } if author != self.user)
    }

    /// The parts of a range in which shared replies may be unread, ascending. Ceasing to follow has made the earlier ones read.
    pub(super) fn unread_spans(self, range: RangeInclusive<Index>) -> Vec<RangeInclusive<Index>> {
        let ConversationId::Channel(channel) = self.conversation else { return Vec::new() };
        let (first, last) = range.into_inner();
        let watched = |last| watched_spans(self.rows, self.user, channel, first.max(self.root)..=last);
        let since = match Stance::find(self.rows, self.root, self.user) {
            None => return watched(last),
            Some(Stance { follows: false, .. }) => return Vec::new(),
            Some(Stance { follows: true, since }) => since,
        };
        let is_first_stance = first < since && self.stance_at(since - 1).is_none();
        let mut spans = if is_first_stance { watched(last.min(since - 1)) } else { Vec::new() };
        spans.extend(crowded_since(self.rows, self.root).map(|crowded| first.max(since).max(crowded)..=last));
        spans
    }

    /// Passes the replies in a range that have called the user as a follower of the crowded thread, the newest first.
    pub(crate) fn scan_crowded(self, range: RangeInclusive<Index>, each: &mut dyn FnMut(Index) -> bool) {
        let (first, mut last) = range.into_inner();
        let Some(first) = crowded_since(self.rows, self.root).map(|since| since.max(first)) else { return };
        while first <= last
            && let Some(stance) = self.stance_at(last)
        {
            if stance.follows && !self.scan_calls(stance.since.max(first)..=last, Order::Descending, each) {
                return;
            }
            last = stance.since - 1;
        }
    }

    /// Passes the replies in a range that [may call](Self::may_call) the user. Returns false if `each` has.
    pub(super) fn scan_calls(
        self,
        range: RangeInclusive<Index>,
        order: Order,
        each: &mut dyn FnMut(Index) -> bool,
    ) -> bool {
        let lists = (List::Thread(self.root), List::Runs(self.root));
        let may_call = |row: &Row| self.may_call(row.value);
        runs::scan_wanted(self.rows, lists, range, order, may_call, &mut |row| each(row.index))
    }
}

/// The crowded threads that a user follows or has followed, each after its channel, ascending.
pub(crate) fn crowded_threads(rows: &dyn Rows, user: Index) -> Vec<(Index, Index)> {
    let mut threads: Vec<_> =
        rows.all(List::CrowdedThreads(user)).iter().map(|row| (row.value, row.index)).collect();
    threads.sort_unstable();
    threads
}

/// Everybody who shares the new replies of one thread. It is read once for a whole batch of notifications.
#[derive(Debug)]
pub(crate) struct SharedAudience {
    crowded_since: Option<Index>,
    stances: BTreeMap<Index, Stance>,
    watchers: Arc<Watchers>,
}

/// The watchers of a channel, each with the entry since which they watch.
pub(crate) type Watchers = BTreeMap<Index, Index>;

impl SharedAudience {
    pub(crate) fn watchers(rows: &dyn Rows, channel: Index) -> Watchers {
        rows.all(List::Watchers(channel)).iter().map(|row| (row.index, row.value)).collect()
    }

    pub(crate) fn load(rows: &dyn Rows, root: Index, watchers: Arc<Watchers>) -> Self {
        let stances = rows.all(List::Stances(root));
        Self {
            crowded_since: crowded_since(rows, root),
            stances: stances.iter().map(|row| (row.index, Stance::of(row.value))).collect(),
            watchers,
        }
    }

    /// Those who follow this very thread.
    pub(crate) fn followers(&self) -> impl Iterator<Item = Index> {
        self.stances.iter().filter(|(_, stance)| stance.follows).map(|(user, _)| *user)
    }

    pub(crate) fn is_follower(&self, user: Index) -> bool {
        self.stances.get(&user).is_some_and(|stance| stance.follows)
    }

    /// Like [`Follower::shares`], but it knows only what holds now.
    pub(crate) fn shares(&self, user: Index, reply: Index) -> bool {
        match self.stances.get(&user).filter(|stance| stance.since <= reply) {
            Some(stance) => stance.follows && self.crowded_since.is_some_and(|since| since <= reply),
            None => self.watchers.get(&user).is_some_and(|since| *since <= reply),
        }
    }
}
