//! Where texts were erased or replaced. An index that is older than that still has their words, and lacks the new ones.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use papo_protocol::log::{ErasableData, Index};

use super::{List, Order, Row, Rows, RowsMut};
use crate::ViewUpdate;
use crate::views::Change;

/// How many entries share a row of [`List::Rewrites`].
const BLOCK: Index = 4096;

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
    for block in
        erased.chain(edited).chain(with_other_files).map(|entry| entry / BLOCK).collect::<BTreeSet<_>>()
    {
        rows.put(List::Rewrites, Row::new(block, update.index));
    }
}

/// The last entry that erased or replaced a text among these entries or near them; 0 for none.
pub fn last_rewrite(rows: &dyn Rows, entries: &RangeInclusive<Index>) -> Index {
    blocks(rows, entries).iter().map(|block| block.value).max().unwrap_or(0)
}

/// The messages among these entries whose texts or files have changed after the entry `as_of`, ascending.
pub(crate) fn edited_since(rows: &dyn Rows, entries: &RangeInclusive<Index>, as_of: Index) -> Vec<Index> {
    let mut edited = BTreeSet::new();
    for block in blocks(rows, entries).iter().filter(|block| block.value > as_of) {
        let first = block.index * BLOCK;
        let range = first.max(*entries.start())..=(first + BLOCK - 1).min(*entries.end());
        for list in [List::Revisions, List::FileChanges] {
            rows.scan(list, range.clone(), Order::Ascending, &mut |row| {
                edited.extend((row.value > as_of).then_some(row.index));
                true
            });
        }
    }
    edited.into_iter().collect()
}

fn blocks(rows: &dyn Rows, entries: &RangeInclusive<Index>) -> Vec<Row> {
    let mut blocks = Vec::new();
    rows.scan(
        List::Rewrites,
        entries.start() / BLOCK..=entries.end() / BLOCK,
        Order::Ascending,
        &mut |row| {
            blocks.push(row);
            true
        },
    );
    blocks
}
