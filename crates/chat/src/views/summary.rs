//! What is stored about the replies of a thread, so that no read has to go through them.

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;

use super::{ALL, List, Order, Row, RowKind, Rows, RowsMut, runs};

/// The rows of [`List::Summary`].
const COUNT_ROW: Index = 0;
const LATEST_ROW: Index = 1;
const LATEST_TIME_ROW: Index = 2;
const CROWDED_ROW: Index = 3;

/// The most people that are named for one thread.
const MAX_REPLIERS: usize = 3;
/// How many replies are looked at for another replier, when the last reply of one is deleted. A bot may have written all the others.
const MAX_LOOKS: usize = 1000;

/// How many replies are not deleted.
pub(crate) fn reply_count(rows: &dyn Rows, root: Index) -> u64 {
    rows.get(List::Summary(root), COUNT_ROW).unwrap_or(0)
}

/// The latest reply, even if it is deleted.
pub(crate) fn latest_reply(rows: &dyn Rows, root: Index) -> Option<Index> {
    rows.get(List::Summary(root), LATEST_ROW)
}

/// The entry from which the replies of a thread are [shared](super::following) by its followers.
pub(crate) fn crowded_since(rows: &dyn Rows, root: Index) -> Option<Index> {
    rows.get(List::Summary(root), CROWDED_ROW)
}

/// The last few people who have replied, the latest first.
pub(crate) fn last_repliers(rows: &dyn Rows, root: Index) -> Vec<Index> {
    rows.all(List::Repliers(root)).iter().rev().map(|row| row.value).collect()
}

pub(super) fn note_crowded(rows: &mut dyn RowsMut, root: Index, at: Index) {
    rows.put(List::Summary(root), Row::new(CROWDED_ROW, at));
}

/// Adds a reply, which was first written at `time`.
pub(super) fn add_reply(
    rows: &mut dyn RowsMut,
    root: Index,
    reply: Index,
    (author, is_tracked): (Index, bool),
    time: WallTime,
) {
    let kind = RowKind::Message { author, is_tracked };
    extend_run(rows, root, reply, kind);
    rows.put(List::Thread(root), Row::new(reply, kind.value()));
    let nanos = u64::try_from(time.as_nanos()).unwrap_or(0);
    if rows.get(List::Summary(root), LATEST_TIME_ROW) > Some(nanos) {
        rows.put(List::ThreadRewinds(root), Row::new(reply, 0));
    }
    let count = reply_count(rows, root) + 1;
    for (row, value) in [(COUNT_ROW, count), (LATEST_ROW, reply), (LATEST_TIME_ROW, nanos)] {
        rows.put(List::Summary(root), Row::new(row, value));
    }
    let repliers = rows.all(List::Repliers(root));
    let oldest = repliers.first().filter(|_| repliers.len() == MAX_REPLIERS);
    if let Some(replaced) = repliers.iter().find(|row| row.value == author).or(oldest) {
        rows.delete(List::Repliers(root), replaced.index);
    }
    rows.put(List::Repliers(root), Row::new(reply, author));
}

/// Adds a reply to the run of the previous one, if nobody can be called by only one of the two.
fn extend_run(rows: &mut dyn RowsMut, root: Index, reply: Index, kind: RowKind) {
    let Some(previous) = rows.first(List::Thread(root), ALL, Order::Descending) else { return };
    let is_untracked = |kind| matches!(kind, RowKind::Message { is_tracked: false, .. });
    if previous.value == kind.value() || is_untracked(kind) && is_untracked(RowKind::of(previous.value)) {
        runs::join(rows, List::Runs(root), previous.index, reply);
    }
}

/// Removes a reply that is gone.
pub(super) fn remove_reply(rows: &mut dyn RowsMut, root: Index, reply: Index) {
    if rows.get(List::Thread(root), reply).is_none() {
        return;
    }
    rows.delete(List::Thread(root), reply);
    let count = reply_count(rows, root).saturating_sub(1);
    rows.put(List::Summary(root), Row::new(COUNT_ROW, count));
    if rows.get(List::Repliers(root), reply).is_some() {
        rows.delete(List::Repliers(root), reply);
        if let Some(replier) = replier_before(rows, root, reply) {
            rows.put(List::Repliers(root), replier);
        }
    }
}

/// The latest earlier reply of somebody who is not among the repliers, with its author.
fn replier_before(rows: &dyn Rows, root: Index, reply: Index) -> Option<Row> {
    let named = last_repliers(rows, root);
    let (mut found, mut looked_at) = (None, 0);
    rows.scan(List::Thread(root), 0..=reply, Order::Descending, &mut |row| {
        if let RowKind::Message { author, .. } = RowKind::of(row.value)
            && !named.contains(&author)
        {
            found = Some(Row::new(row.index, author));
        }
        looked_at += 1;
        found.is_none() && looked_at < MAX_LOOKS
    });
    found
}

/// Removes all replies of a thread, and what is stored about them.
pub(super) fn remove_thread(rows: &mut dyn RowsMut, root: Index) {
    for list in [List::Thread, List::Summary, List::Repliers, List::Runs, List::ThreadRewinds] {
        rows.remove(list(root), ALL);
    }
}
