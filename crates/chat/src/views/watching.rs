//! The *watchers* of a channel follow all its threads. Its replies are listed once for all of them, and each has only the spans of the
//! log during which they watched.

use std::ops::RangeInclusive;

use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Timeline};

use super::update::Conversation;
use super::{ALL, List, Order, Progress, Row, Rows, RowsMut};

/// How many threads one marker moves its user's [cursor](List::Watched) over. A marker makes only one thread read, so the cursor keeps up.
const THREADS_PER_MARKER: usize = 8;

/// Notes that a user begins or ceases to watch a channel by the entry `at`.
pub(super) fn watch(rows: &mut dyn RowsMut, at: Index, user: Index, channel: Index, is_watching: bool) {
    let (watchers, spans) = (List::Watchers(channel), List::WatchedSpans(user, channel));
    match rows.get(watchers, user) {
        None if is_watching => {
            rows.put(watchers, Row::new(user, at));
            rows.put(spans, Row::new(at, *ALL.end()));
            if rows.get(List::Watched(user), channel).is_none() {
                rows.put(List::Watched(user), Row::new(channel, at));
            }
        }
        Some(since) if !is_watching => {
            rows.delete(watchers, user);
            let has_replies = |is_tracked| {
                rows.first(List::LatestReplies(channel, is_tracked), since..=at, Order::Ascending).is_some()
            };
            if has_replies(true) || has_replies(false) {
                rows.put(spans, Row::new(since, at));
                rows.put(List::WatchEnds, Row::new(channel, at));
            } else {
                rows.delete(spans, since);
            }
        }
        _ => {}
    }
}

/// Removes the lists of a deleted account.
pub(super) fn forget(rows: &mut dyn RowsMut, user: Index) {
    for Row { index: channel, .. } in rows.all(List::Watched(user)) {
        rows.delete(List::Watchers(channel), user);
        rows.remove(List::WatchedSpans(user, channel), ALL);
    }
    rows.remove(List::Watched(user), ALL);
}

/// The parts of a range during which a user watched a channel, ascending.
pub(crate) fn spans(
    rows: &dyn Rows,
    user: Index,
    channel: Index,
    range: RangeInclusive<Index>,
) -> Vec<RangeInclusive<Index>> {
    let (first, last) = range.into_inner();
    let mut spans = Vec::new();
    rows.scan(List::WatchedSpans(user, channel), 0..=last, Order::Descending, &mut |row| {
        spans.push(row.index.max(first)..=row.value.min(last));
        row.index > first
    });
    spans.into_iter().rev().filter(|span| !span.is_empty()).collect()
}

/// The [`spans`] in which replies have called. Before cluster version 3, none called a watcher.
pub(super) fn watched_spans(
    rows: &dyn Rows,
    user: Index,
    channel: Index,
    range: RangeInclusive<Index>,
) -> Vec<RangeInclusive<Index>> {
    let first = rows.first(List::WatchedReplies(channel), range.clone(), Order::Ascending);
    first.map_or_else(Vec::new, |first| spans(rows, user, channel, first.index..=*range.end()))
}

/// The latest reply of a thread that came while the user watched its channel.
pub(crate) fn latest_watched_reply(
    rows: &dyn Rows,
    user: Index,
    channel: Index,
    root: Index,
) -> Option<Index> {
    let latest = |span| rows.first(List::LatestOfThread(root), span, Order::Descending).map(|row| row.index);
    spans(rows, user, channel, root..=*ALL.end()).into_iter().rev().find_map(latest)
}

impl Conversation<'_> {
    /// Lists a new reply for the watchers, if there are any.
    pub(super) fn call_watchers(&mut self, root: Index, is_tracked: bool) {
        let Timeline::Channel(channel) = self.timeline else { return };
        if self.rows.first(List::Watchers(channel), ALL, Order::Ascending).is_none() {
            return;
        }
        // The previous reply stays listed if it is the last one that a former watcher has got.
        let last_end = self.rows.get(List::WatchEnds, channel).unwrap_or(0);
        let previous = self.rows.first(List::LatestOfThread(root), last_end..=self.at, Order::Descending);
        if let Some(previous) = previous.filter(|row| row.value == u64::from(is_tracked)) {
            self.rows.delete(List::LatestOfThread(root), previous.index);
            self.rows.delete(List::LatestReplies(channel, is_tracked), previous.index);
        }
        self.rows.put(List::LatestOfThread(root), Row::new(self.at, is_tracked.into()));
        self.rows.put(List::LatestReplies(channel, is_tracked), Row::new(self.at, root));
        if is_tracked {
            self.rows.put(List::WatchedReplies(channel), Row::new(self.at, root));
        }
    }

    /// Takes a thread that is gone out of the watchers' lists.
    pub(super) fn unlist_for_watchers(&mut self, root: Index) {
        let Timeline::Channel(channel) = self.timeline else { return };
        for row in self.rows.all(List::LatestOfThread(root)) {
            self.rows.delete(List::LatestReplies(channel, row.value == 1), row.index);
            self.rows.delete(List::LatestOfThread(root), row.index);
        }
    }

    /// Moves a watcher's cursor over a few threads, and puts the unread ones among those into the watcher's own list.
    pub(super) fn advance_cursor(&mut self, user: Index) {
        let Timeline::Channel(channel) = self.timeline else { return };
        let Some(cursor) = self.rows.get(List::Watched(user), channel) else { return };
        let after = cursor.max(Progress::floor(self.rows, user, ConversationId::Channel(channel)));
        let threads: Vec<_> = spans(self.rows, user, channel, after + 1..=self.at)
            .into_iter()
            .flat_map(|span| {
                self.rows.take(List::LatestReplies(channel, true), span, Order::Ascending, THREADS_PER_MARKER)
            })
            .take(THREADS_PER_MARKER)
            .collect();
        for &Row { index: latest, value: root, .. } in &threads {
            if self.has_unread_replies(user, root) {
                self.list_as_unread(user, root, latest);
            }
        }
        if let Some(last) = threads.last() {
            self.rows.put(List::Watched(user), Row::new(channel, last.index));
        }
    }
}
