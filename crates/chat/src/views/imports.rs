//! Where the log has imported messages, and when they were written. Only they break the log's order of time.

use std::ops::RangeInclusive;

use papo_protocol::log::Index;

use super::{List, Order, Row, Rows, RowsMut};
use crate::ViewUpdate;
use crate::views::Change;

/// How many entries share a row. Its value has a bit for each.
const BLOCK: Index = 63;

pub(crate) fn note_imports(rows: &mut dyn RowsMut, update: &ViewUpdate) {
    for change in &update.changes {
        let Change::Imported { micros, .. } = *change else { continue };
        let block = Block::of(rows, update.index);
        rows.put(List::ImportedInBlock, Row::new(block.number, block.imported | 1 << (update.index % BLOCK)));
        if rows.get(List::OldestInBlock, block.number).is_none_or(|oldest| micros < oldest) {
            rows.put(List::OldestInBlock, Row::new(block.number, micros));
        }
        if rows.get(List::NewestInBlock, block.number).is_none_or(|newest| micros > newest) {
            rows.put(List::NewestInBlock, Row::new(block.number, micros));
        }
    }
}

/// Whether there is an imported message among these entries or near them.
pub(crate) fn has_imports(rows: &dyn Rows, entries: &RangeInclusive<Index>) -> bool {
    rows.first(List::ImportedInBlock, entries.start() / BLOCK..=entries.end() / BLOCK, Order::Ascending)
        .is_some()
}

/// The imported messages among some entries.
pub(crate) struct Imports {
    /// They were all written in these microseconds.
    pub(crate) micros: RangeInclusive<u64>,
    /// Whether there is no other entry.
    pub(crate) are_all: bool,
}

impl Imports {
    /// `None` if there are none among these entries or near them.
    pub(crate) fn among(rows: &dyn Rows, entries: &RangeInclusive<Index>) -> Option<Self> {
        let blocks = |list| {
            let mut blocks = Vec::new();
            rows.scan(list, entries.start() / BLOCK..=entries.end() / BLOCK, Order::Ascending, &mut |row| {
                blocks.push(row);
                true
            });
            blocks.into_iter()
        };
        let oldest = blocks(List::OldestInBlock).map(|row| row.value).min()?;
        let newest = blocks(List::NewestInBlock).map(|row| row.value).max()?;
        let count_in = |row: Row| {
            let first = row.index * BLOCK;
            let from_start = u64::MAX << entries.start().saturating_sub(first);
            let until_end = u64::MAX >> BLOCK.saturating_sub(entries.end() - first);
            Index::from((row.value & from_start & until_end).count_ones())
        };
        let count: Index = blocks(List::ImportedInBlock).map(count_in).sum();
        Some(Self { micros: oldest..=newest, are_all: count == entries.end() + 1 - entries.start() })
    }
}

/// A few entries that follow each other.
pub(crate) struct Block {
    number: u64,
    imported: u64,
}

impl Block {
    pub(crate) fn of(rows: &dyn Rows, entry: Index) -> Self {
        let number = entry / BLOCK;
        Self { number, imported: rows.get(List::ImportedInBlock, number).unwrap_or(0) }
    }

    /// Groups ascending entries by their blocks.
    pub(crate) fn group<'a>(
        rows: &dyn Rows,
        entries: &'a [Index],
    ) -> impl Iterator<Item = (Self, &'a [Index])> {
        entries
            .chunk_by(|one, next| one / BLOCK == next / BLOCK)
            .map(|group| (Self::of(rows, group[0]), group))
    }

    /// Whether this one of its entries is an imported message.
    pub(crate) const fn is_imported(&self, entry: Index) -> bool {
        self.imported >> (entry % BLOCK) & 1 == 1
    }

    /// The microseconds in which its imported messages were written.
    pub(crate) fn micros(&self, rows: &dyn Rows) -> RangeInclusive<u64> {
        let oldest = rows.get(List::OldestInBlock, self.number).unwrap_or(0);
        oldest..=rows.get(List::NewestInBlock, self.number).unwrap_or(u64::MAX)
    }
}
