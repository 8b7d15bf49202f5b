//! Where texts were erased or replaced. An index that is older than that still has their words, and lacks the new ones.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use papo_protocol::log::{ErasableData, Index};

use super::{List, Order, Row, Rows, RowsMut};
use crate::ViewUpdate;
use crate::views::Change;

/// How many entries share a row of [`List::Rewrites`].
const BLOCK: Index = 4096;
/// The same for [`List::NarrowRewrites`]. With long files, one wide block has dozens of segments, and an edit must not outdate them all.
const NARROW_BLOCK: Index = 32;

pub(crate) fn note_rewrites(rows: &mut dyn RowsMut, update: &ViewUpdate) {
    let erased =
        update.erases.iter().filter(|what| matches!(what, ErasableData::Text(_))).map(|what| what.index());
    let with_other_files = update.changes.iter().filter_map(|change| match change {
        Change::Detached { message, .. } | Change::FileText { message, .. } => Some(*message),
        Change::Attached { message, .. } if *message != update.index => Some(*message),
        _ => None,
    });
    for message in with_other_files.clone() {
        rows.put(List::FileChanges, Row::new(message, update.index));
    }
    // A second edit erases only the text of the first, but the words are indexed under the message.
    let edited = update.changes.iter().filter_map(|change| match change {
        Change::Edited { message, .. } => Some(*message),
        _ => None,
    });
    let rewritten: Vec<_> = erased.chain(edited).chain(with_other_files).collect();
    if rewritten.is_empty() {
        return;
    }
    for (list, length) in [(List::Rewrites, BLOCK), (List::NarrowRewrites, NARROW_BLOCK)] {
        for block in rewritten.iter().map(|entry| entry / length).collect::<BTreeSet<_>>() {
            rows.put(list, Row::new(block, update.index));
        }
    }
}

/// The last entry that erased or replaced a text among these entries or near them, if it came `after` that one.
pub fn last_rewrite(rows: &dyn Rows, entries: &RangeInclusive<Index>, after: Index) -> Option<Index> {
    let narrow_blocks = changed_parts(rows, entries, after)
        .flat_map(|part| blocks(rows, List::NarrowRewrites, NARROW_BLOCK, &part));
    narrow_blocks.map(|block| block.value).max().filter(|last| *last > after)
}

/// The messages among these entries whose texts or files have changed after the entry `as_of`, ascending.
pub(crate) fn edited_since(rows: &dyn Rows, entries: &RangeInclusive<Index>, as_of: Index) -> Vec<Index> {
    let mut edited = BTreeSet::new();
    for range in changed_parts(rows, entries, as_of) {
        for list in [List::Revisions, List::FileChanges] {
            rows.scan(list, range.clone(), Order::Ascending, &mut |row| {
                edited.extend((row.value > as_of).then_some(row.index));
                true
            });
        }
    }
    edited.into_iter().collect()
}

/// Those of the entries whose wide blocks have had a rewrite `after` that entry, block by block.
fn changed_parts(
    rows: &dyn Rows,
    entries: &RangeInclusive<Index>,
    after: Index,
) -> impl Iterator<Item = RangeInclusive<Index>> {
    let changed =
        blocks(rows, List::Rewrites, BLOCK, entries).into_iter().filter(move |block| block.value > after);
    changed.map(|block| {
        let first = block.index * BLOCK;
        first.max(*entries.start())..=(first + BLOCK - 1).min(*entries.end())
    })
}

fn blocks(rows: &dyn Rows, list: List, length: Index, entries: &RangeInclusive<Index>) -> Vec<Row> {
    let mut blocks = Vec::new();
    rows.scan(list, entries.start() / length..=entries.end() / length, Order::Ascending, &mut |row| {
        blocks.push(row);
        true
    });
    blocks
}
