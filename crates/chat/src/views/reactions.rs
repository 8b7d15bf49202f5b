//! Which messages have a reaction. Reactions come after a message is indexed, so the views propose these candidates.

use std::ops::RangeInclusive;

use papo_markup::Emoji;
use papo_protocol::log::Index;

use super::{List, Order, Row, Rows, RowsMut};
use crate::ViewUpdate;
use crate::views::Change;

pub(crate) fn note_reactions(rows: &mut dyn RowsMut, update: &ViewUpdate) {
    for change in &update.changes {
        if let Change::Reacted { message, emoji, remove: false, .. } = change {
            rows.put(list(None), Row::new(*message, 0));
            rows.put(list(Some(emoji)), Row::new(*message, 0));
        }
    }
}

/// The messages among these entries that ever had this reaction, or any.
pub(crate) fn ever_reacted(
    rows: &dyn Rows,
    emoji: Option<&str>,
    entries: RangeInclusive<Index>,
) -> Vec<Index> {
    let mut messages = Vec::new();
    rows.scan(list(emoji), entries, Order::Ascending, &mut |row| {
        messages.push(row.index);
        true
    });
    messages
}

pub(crate) fn has_reaction(rows: &dyn Rows, message: Index, emoji: Option<&str>) -> bool {
    let mut given = rows.all(List::Reactions(message)).into_iter().filter_map(|row| row.emoji);
    given.any(|given| emoji.is_none_or(|emoji| Emoji::toneless(emoji) == Emoji::toneless(&given)))
}

fn list(emoji: Option<&str>) -> List {
    List::Reacted(emoji.map_or(0, |emoji| {
        let [a, b, c, ..] = *blake3::hash(Emoji::toneless(emoji).as_bytes()).as_bytes();
        u32::from_be_bytes([1, a, b, c]).into()
    }))
}
