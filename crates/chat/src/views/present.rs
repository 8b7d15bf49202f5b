//! Entries as history and backups show them.

use papo_protocol::log::{Entry, Index, NameRef, Text};
use papo_protocol::operation::{Color, Field, Marker, Operation};
use papo_protocol::{ConversationId, Timeline};

use super::{List, Order, RowKind, Tables, scan_unhidden};

/// Brings an entry up to date: an edited message gets its present text and colour, an expired one is marked, and replaced read
/// markers are dropped.
pub fn present(tables: &dyn Tables, entry: &mut Entry) {
    let (index, timeline) = (entry.index, timeline_of(entry));
    match entry.payload.operation_mut() {
        Some(Operation::SaveMarkers(batch)) => batch.markers.retain_mut(|marker| is_current(tables, marker)),
        // An edit erases the text that it replaces, so other messages need no lookup.
        Some(operation) if operation.text().is_some_and(|text| text.as_str().is_none()) => {
            if let Some((extensions, value)) = operation.extensions_mut().zip(tables.get(List::Colors, index))
            {
                let [.., red, green, blue] = value.to_be_bytes();
                extensions.color = (value != 0).then_some(Color([red, green, blue]));
            }
            let edit = tables.get(List::Revisions, index).filter(|edit| *edit != 0);
            let mut edit = edit.and_then(|edit| tables.entry(edit));
            let edited = edit.as_mut().and_then(|edit| text_of(edit.payload.operation_mut()?));
            if let (Some(text), Some(edited)) = (text_of(operation), edited) {
                std::mem::swap(text, edited);
            } else if let Some((extensions, timeline)) = operation.extensions_mut().zip(timeline) {
                extensions.expired = tables.get(List::Expired(timeline), index).is_some();
            }
        }
        _ => {}
    }
}

/// Gives a message its present text, and the mentions of that.
pub fn present_with_mentions(tables: &dyn Tables, entry: &mut Entry) {
    present(tables, entry);
    let edit = tables
        .get(List::Revisions, entry.index)
        .filter(|edit| *edit != 0)
        .and_then(|edit| tables.entry(edit));
    if let Some(Operation::EditMessage(edit)) = edit.as_ref().and_then(|edit| edit.payload.operation())
        && let Some(extensions) = entry.payload.operation_mut().and_then(Operation::extensions_mut)
    {
        (extensions.mentions, extensions.mentions_all) = (edit.mentions.clone(), edit.mentions_all);
    }
}

/// Whether an entry is part of a conversation. The log also holds those that were refused, or have expired.
pub fn was_accepted(tables: &dyn Tables, entry: &Entry) -> bool {
    timeline_of(entry).is_some_and(|timeline| {
        let has = |list| tables.get(list, entry.index).is_some();
        has(List::Timeline(timeline)) && !has(List::Expired(timeline))
    })
}

/// The timeline of the conversation that an entry names.
pub(crate) fn timeline_of(entry: &Entry) -> Option<Timeline> {
    let conversation = entry.payload.operation()?.handler().conversation()?;
    Some(Timeline::between(entry.author.id(entry.index), conversation.id(entry.index)))
}

fn text_of(operation: &mut Operation) -> Option<&mut Text> {
    operation.fields_mut().into_iter().find_map(|field| match field {
        Field::Text(_, text) => Some(text),
        _ => None,
    })
}

/// Keeps the users whose marker this still is. Moves it back to a message or an anchor, because a restore can translate only those.
fn is_current(tables: &dyn Tables, marker: &mut Marker) -> bool {
    let Some(conversation) = marker.conversation() else { return false };
    let (place, upto) = (marker.thread.unwrap_or(0), marker.upto);
    let has_it = |user: &NameRef| tables.get(List::Markers(user.id(0), conversation), place) == Some(upto);
    marker.users.retain(has_it);
    let last = marker.users.first().and_then(|user| last_message(tables, user.id(0), conversation, marker));
    marker.upto = last.unwrap_or(upto);
    last.is_some()
}

fn last_message(tables: &dyn Tables, user: Index, of: ConversationId, marker: &Marker) -> Option<Index> {
    let list = marker.thread.map_or(List::Timeline(Timeline::between(user, of)), List::Thread);
    let mut last = None;
    scan_unhidden(tables, list, 0..=marker.upto, Order::Descending, &mut |row| {
        last = RowKind::of(row.value).is_shown().then_some(row.index);
        last.is_none()
    });
    let anchor = tables.first(List::Anchors(Timeline::between(user, of)), 0..=marker.upto, Order::Descending);
    last.max(anchor.map(|anchor| anchor.index))
}
