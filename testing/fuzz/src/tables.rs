//! The views in memory, for tests that need no disk.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use papo_chat::ApplyResult;
use papo_chat::views::{self, List, Order, Row, Rows, RowsMut, Tables};
use papo_protocol::log::{Entry, Index};

/// The lists of the views.
#[derive(Clone, Debug, Default)]
pub struct MemoryRows(BTreeMap<(u8, u64, u64), BTreeMap<Index, Row>>);

impl Rows for MemoryRows {
    fn scan(
        &self,
        list: List,
        range: RangeInclusive<Index>,
        order: Order,
        each: &mut dyn FnMut(Row) -> bool,
    ) {
        let Some(rows) = self.0.get(&list.key()).filter(|_| !range.is_empty()) else { return };
        let mut rows = rows.range(range).map(|(_, row)| row.clone());
        let _ = if order == Order::Ascending { rows.all(each) } else { rows.rev().all(each) };
    }
}

impl RowsMut for MemoryRows {
    fn put(&mut self, list: List, row: Row) {
        self.0.entry(list.key()).or_default().insert(row.index, row);
    }

    fn remove(&mut self, list: List, range: RangeInclusive<Index>) {
        self.0.entry(list.key()).or_default().retain(|index, _| !range.contains(index));
    }
}

/// A whole log, and its views.
#[derive(Clone, Debug, Default)]
pub struct MemoryTables {
    /// All entries from index 1 on, without what was erased.
    pub log: Vec<Entry>,
    rows: MemoryRows,
}

impl MemoryTables {
    /// Adds the next entry, with the result of applying it.
    pub fn push(&mut self, entry: Entry, applied: &ApplyResult) {
        self.log.push(entry);
        for what in applied.erasures() {
            self.log[what.index() as usize - 1].erase(what);
        }
        if let Some(update) = &applied.view_update {
            views::index(&mut self.rows, update);
        }
    }

    /// An entry as history and backups show it.
    pub fn present(&self, index: Index) -> Option<Entry> {
        let mut entry = self.entry(index)?;
        views::present(self, &mut entry);
        Some(entry)
    }
}

impl Rows for MemoryTables {
    fn scan(
        &self,
        list: List,
        range: RangeInclusive<Index>,
        order: Order,
        each: &mut dyn FnMut(Row) -> bool,
    ) {
        self.rows.scan(list, range, order, each);
    }
}

impl Tables for MemoryTables {
    fn applied(&self) -> Index {
        self.log.len() as Index
    }

    fn entry(&self, index: Index) -> Option<Entry> {
        self.log.get(usize::try_from(index).ok()?.checked_sub(1)?).cloned()
    }
}
