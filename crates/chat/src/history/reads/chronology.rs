//! Finds messages by the time of their writing. An import can put old messages after newer ones, so a list is divided where its time
//! goes back. Each of these stretches is searched by halves.

use std::collections::BTreeMap;
use std::ops::Range;

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::Index;

use crate::views::{List, Order, RowKind, Tables, scan_unhidden};

/// A message, with the time and the clock of its first writing.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Written {
    pub(super) time: WallTime,
    pub(super) index: Index,
    pub(super) clock: Lamport,
}

/// The messages that a timeline or a thread shows.
pub(super) struct Chronology<'a> {
    pub(super) tables: &'a dyn Tables,
    pub(super) list: List,
}

impl Chronology<'_> {
    /// Yields messages in this order of time, from where `has_begun` becomes true for good.
    pub(super) fn walk(
        &self,
        order: Order,
        has_begun: impl Fn(Written) -> bool,
    ) -> impl Iterator<Item = Written> {
        let mut heads = BTreeMap::new();
        for stretch in self.stretches() {
            heads.extend(self.search(stretch.clone(), order, &has_begun).map(|head| (head, stretch)));
        }
        std::iter::from_fn(move || {
            let (head, stretch) = match order {
                Order::Ascending => heads.pop_first()?,
                Order::Descending => heads.pop_last()?,
            };
            let rest = beyond(stretch, head.index, order);
            heads.extend(self.first(rest.clone(), order).map(|next| (next, rest)));
            Some(head)
        })
    }

    /// The ranges of indices within which times never decrease.
    fn stretches(&self) -> Vec<Range<Index>> {
        let mut stretches = Vec::new();
        let mut start = 0;
        for rewind in self.rewinds() {
            stretches.push(start..rewind);
            start = rewind;
        }
        stretches.push(start..self.tables.applied() + 1);
        stretches
    }

    fn rewinds(&self) -> Vec<Index> {
        let indices = |list| self.tables.all(list).into_iter().map(|row| row.index);
        match self.list {
            List::Timeline(timeline) => indices(List::Rewinds(timeline)).collect(),
            List::Thread(root) => indices(List::ThreadRewinds(root)).collect(),
            _ => Vec::new(),
        }
    }

    /// The first message of a stretch for which `has_begun` is true.
    fn search(
        &self,
        mut stretch: Range<Index>,
        order: Order,
        has_begun: &impl Fn(Written) -> bool,
    ) -> Option<Written> {
        let first = self.first(stretch.clone(), order)?;
        if has_begun(first) {
            return Some(first);
        }
        let mut found = None;
        while !stretch.is_empty() {
            let middle = stretch.start.midpoint(stretch.end);
            let (near, far) = match order {
                Order::Ascending => (stretch.start..middle, middle..stretch.end),
                Order::Descending => (middle + 1..stretch.end, stretch.start..middle + 1),
            };
            match self.first(far, order) {
                Some(message) if !has_begun(message) => stretch = beyond(stretch, message.index, order),
                later => {
                    found = later.or(found);
                    stretch = near;
                }
            }
        }
        found
    }

    /// The first message of a range, in the order of the log.
    pub(super) fn first(&self, range: Range<Index>, order: Order) -> Option<Written> {
        let last = range.clone().next_back()?;
        let mut shown = None;
        scan_unhidden(self.tables, self.list, range.start..=last, order, &mut |row| {
            shown = RowKind::of(row.value).is_shown().then_some(row.index);
            shown.is_none()
        });
        self.written(shown?)
    }

    pub(super) fn written(&self, index: Index) -> Option<Written> {
        let (time, clock) = self.tables.entry(index)?.first_written();
        Some(Written { time, index, clock })
    }
}

const fn beyond(range: Range<Index>, index: Index, order: Order) -> Range<Index> {
    match order {
        Order::Ascending => index + 1..range.end,
        Order::Descending => range.start..index,
    }
}
