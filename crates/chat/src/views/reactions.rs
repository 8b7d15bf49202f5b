//! The reactions of each message, and which messages have one. Reactions come after a message is indexed for search, so the views propose
//! these candidates.

use std::ops::RangeInclusive;

use papo_markup::Emoji;
use papo_protocol::log::Index;

use super::repeats::note_repeat;
use super::{ALL, List, Order, Row, Rows, RowsMut, TAKEN_BACK};
use crate::ViewUpdate;
use crate::views::Change;

/// Adds or takes back a reaction by the entry `at`.
pub(super) fn react(
    rows: &mut dyn RowsMut,
    at: Index,
    message: Index,
    user: Index,
    emoji: &str,
    remove: bool,
) {
    let (reactions, counts) = (List::Reactions(message), List::ReactionCounts(message));
    let row = |index, value| Row { index, value, emoji: Some(emoji.to_owned()) };
    let mut group = rows.all(counts);
    group.retain(|count| count.emoji.as_deref().map(Emoji::toneless) == Some(Emoji::toneless(emoji)));
    let count = group.iter().find(|count| count.emoji.as_deref() == Some(emoji));
    let (first, count) = count.map_or((at, 0), |count| (count.index, count.value));
    match rows.get(List::Reactors(first), user) {
        None if !remove => {
            rows.put(reactions, row(at, user));
            rows.put(counts, row(first, count + 1));
            rows.put(List::Reactors(first), Row::new(user, at));
        }
        Some(own) if remove => {
            rows.delete(reactions, own);
            rows.put(counts, row(first, count - 1));
            rows.delete(List::Reactors(first), user);
            if group.iter().map(|count| count.value).sum::<u64>() == 1 {
                rows.delete(reactions, group[0].index);
                group.iter().for_each(|count| rows.delete(counts, count.index));
            } else if group[0].index == own {
                // The options of a poll must not change places when its author takes back their votes.
                rows.put(reactions, row(own, TAKEN_BACK));
            }
        }
        _ => note_repeat(rows, at),
    }
}

pub(super) fn remove_reactions(rows: &mut dyn RowsMut, message: Index) {
    let counts = rows.all(List::ReactionCounts(message));
    counts.iter().for_each(|count| rows.remove(List::Reactors(count.index), ALL));
    if !counts.is_empty() {
        rows.remove(List::ReactionCounts(message), ALL);
        rows.remove(List::Reactions(message), ALL);
    }
}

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
    let mut given = rows.all(List::ReactionCounts(message)).into_iter().filter_map(|row| row.emoji);
    given.any(|given| emoji.is_none_or(|emoji| Emoji::toneless(emoji) == Emoji::toneless(&given)))
}

fn list(emoji: Option<&str>) -> List {
    List::Reacted(emoji.map_or(0, |emoji| {
        let [a, b, c, ..] = *blake3::hash(Emoji::toneless(emoji).as_bytes()).as_bytes();
        u32::from_be_bytes([1, a, b, c]).into()
    }))
}
