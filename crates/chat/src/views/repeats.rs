//! The entries that have changed nothing.

use papo_protocol::log::Index;

use super::{List, Row, Rows, RowsMut};

/// Returns the entry itself if it has changed something. Otherwise returns the entry that first had its text, or 0.
pub(crate) fn changed_by(rows: &dyn Rows, entry: Index) -> Index {
    rows.get(List::Repeats, entry).unwrap_or(entry)
}

pub(super) fn note_repeat(rows: &mut dyn RowsMut, entry: Index) {
    rows.put(List::Repeats, Row::new(entry, 0));
}

/// An equal text is a change after all if another one has come in between.
pub(super) fn note_equal_text(rows: &mut dyn RowsMut, entry: Index, replaced: Index, compared_at: Index) {
    let original = changed_by(rows, replaced);
    if original <= compared_at {
        rows.put(List::Repeats, Row::new(entry, original));
    }
}
