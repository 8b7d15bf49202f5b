//! Scans that jump over *runs* of rows which they do not want. A list of runs has the first index of each, with the last.
//!
//! A timeline has a run wherever hidden rows follow each other, such as the replies of a long thread or many deleted messages.

use std::ops::RangeInclusive;

use papo_protocol::Timeline;
use papo_protocol::log::Index;

use super::{ALL, List, Order, Row, RowKind, Rows, RowsMut};

/// Looking for a run costs about as much as skipping this many rows.
const PATIENCE: usize = 16;

/// Passes the wanted rows in a range to `each`. Returns false if that has.
pub(super) fn scan_wanted(
    rows: &dyn Rows,
    (list, runs): (List, List),
    range: RangeInclusive<Index>,
    order: Order,
    is_wanted: impl Fn(&Row) -> bool,
    each: &mut dyn FnMut(Row) -> bool,
) -> bool {
    let (mut rest, mut goes_on) = (Some(range), true);
    while let Some(range) = rest.take() {
        let mut skipped = 0;
        rows.scan(list, range.clone(), order, &mut |row| {
            if is_wanted(&row) {
                (skipped, goes_on) = (0, each(row));
                return goes_on;
            }
            skipped += 1;
            if skipped == PATIENCE {
                let run = run_at(rows, runs, row.index);
                rest = Some(match order {
                    Order::Ascending => run.value + 1..=*range.end(),
                    Order::Descending => *range.start()..=run.index - 1,
                });
            }
            rest.is_none()
        });
    }
    goes_on
}

/// Like [`Rows::scan`], without the hidden rows of a timeline.
pub(crate) fn scan_unhidden(
    rows: &dyn Rows,
    list: List,
    range: RangeInclusive<Index>,
    order: Order,
    each: &mut dyn FnMut(Row) -> bool,
) {
    let List::Timeline(timeline) = list else { return rows.scan(list, range, order, each) };
    scan_wanted(rows, (list, List::HiddenRuns(timeline)), range, order, |row| !is_hidden(row), each);
}

/// The run that has an index, or else that index alone.
fn run_at(rows: &dyn Rows, runs: List, index: Index) -> Row {
    let run = rows.first(runs, 0..=index, Order::Descending);
    run.filter(|run| run.value >= index).unwrap_or_else(|| Row::new(index, index))
}

/// Makes one run of the rows from `first` to `last`, and of the runs that those two are in.
pub(super) fn join(rows: &mut dyn RowsMut, runs: List, first: Index, last: Index) {
    let (first, last) = (run_at(rows, runs, first).index, run_at(rows, runs, last).value);
    // Runs whose rows are all gone would hide this one.
    rows.remove(runs, first + 1..=last);
    rows.put(runs, Row::new(first, last));
}

fn is_hidden(row: &Row) -> bool {
    RowKind::of(row.value) == RowKind::Hidden
}

/// Joins the hidden rows of a timeline on both sides of an entry that has become hidden, or has left it.
pub(super) fn note_hidden(rows: &mut dyn RowsMut, timeline: Timeline, entry: Index) {
    let (list, runs) = (List::Timeline(timeline), List::HiddenRuns(timeline));
    let hidden = |range, order| rows.first(list, range, order).filter(is_hidden).map(|row| row.index);
    let before = hidden(0..=entry - 1, Order::Descending);
    let after = hidden(entry + 1..=*ALL.end(), Order::Ascending);
    let (first, last) = (before.unwrap_or(entry), after.unwrap_or(entry));
    if first < last {
        return join(rows, runs, first, last);
    }
    let run = run_at(rows, runs, entry);
    if run.index < run.value && rows.first(list, run.index..=run.value, Order::Ascending).is_none() {
        rows.delete(runs, run.index);
    }
}

/// Divides the run of a timeline in which an entry is shown again.
pub(super) fn note_shown(rows: &mut dyn RowsMut, timeline: Timeline, entry: Index) {
    let runs = List::HiddenRuns(timeline);
    let run = run_at(rows, runs, entry);
    rows.delete(runs, run.index);
    for (first, last) in [(run.index, entry - 1), (entry + 1, run.value)] {
        if first < last {
            rows.put(runs, Row::new(first, last));
        }
    }
}
