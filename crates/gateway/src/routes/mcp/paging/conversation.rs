//! Ends a page of `messages`, which can go on at both ends and has events between its messages.

use std::ops::Range;

use rmcp::model::JsonObject;
use serde_json::Value;

use super::{room_in, take};
use crate::routes::mcp::budget::{fitting, shrink, size};

/// Keeps what is nearest to where the call begins to read. Returns how to go on, if the page has become shorter.
pub(super) fn end(answer: &mut Value, keys: &JsonObject) -> Option<String> {
    let around = answer.get("found").or_else(|| keys.get("around")).and_then(Value::as_u64);
    let is_forwards = around.is_none() && keys.contains_key("after");
    let start = around.unwrap_or(if is_forwards { 0 } else { u64::MAX });
    let mut messages = take(answer, "messages");
    let mut events = take(answer, "events");
    let room = room_in(answer);

    // With `all_events`, an event ends the page as a message does. Otherwise, events get a small share and what is left.
    let (mut items, share): (Vec<_>, _) = if keys.contains_key("all_events") {
        (messages.iter_mut().chain(&mut events).collect(), 0)
    } else {
        (messages.iter_mut().collect(), events.iter().map(size).sum::<usize>().min(room / 8))
    };
    items.sort_by_key(|item| index(item));
    let kept = nearest(&mut items, start, room - share);
    let mut first = (kept.start > 0).then(|| index(items[kept.start]));
    let mut last = (kept.end < items.len()).then(|| index(items[kept.end - 1]));
    keep_between(&mut messages, first, last);
    // Events beyond the outermost messages belong to the next page.
    first = first.map(|first| messages.first().map_or(first, index));
    last = last.map(|last| messages.last().map_or(last, index));
    keep_between(&mut events, first, last);

    let left = room.saturating_sub(messages.iter().map(size).sum());
    let omitted = events.len() - fitting(events.iter().rev(), left);
    if omitted > 0 {
        answer["events_omitted"] = true.into();
    }
    answer["events"] = events.split_off(omitted).into();
    answer["messages"] = messages.into();

    let mut ways = Vec::new();
    for (side, key, bound) in [("older", "before", first), ("newer", "after", last)] {
        let Some(bound) = bound else { continue };
        let mut call = same_list(answer, keys, is_forwards);
        call[key] = bound.into();
        ways.push(format!("For {side} messages, ask again with {call}."));
        answer[side] = true.into();
    }
    answer["more"] = answer[if is_forwards { "newer" } else { "older" }].clone();
    (!ways.is_empty()).then(|| ways.join(" "))
}

fn index(item: &Value) -> u64 {
    item["index"].as_u64().unwrap_or_default()
}

/// Returns the places of the items around the index `start` that have room. The nearest one always has.
fn nearest(items: &mut [&mut Value], start: u64, room: usize) -> Range<usize> {
    let middle = items.partition_point(|item| index(item) <= start).saturating_sub(1);
    let Some(item) = items.get_mut(middle) else { return 0..0 };
    shrink(item, room);
    let mut places: Vec<_> = (0..items.len()).collect();
    places.sort_by_key(|place| place.abs_diff(middle));
    let count = fitting(places.iter().map(|place| &*items[*place]), room).max(1);
    let first = places.into_iter().take(count).fold(middle, usize::min);
    first..first + count
}

fn keep_between(items: &mut Vec<Value>, first: Option<u64>, last: Option<u64>) {
    items.retain(|item| (first.unwrap_or(0)..=last.unwrap_or(u64::MAX)).contains(&index(item)));
}

/// The arguments that read the same conversation or thread again. A `link` cannot, because it overrides `before` and `after`.
fn same_list(answer: &Value, keys: &JsonObject, is_forwards: bool) -> Value {
    let arguments = [
        ("channel", answer.get("channel")),
        ("with", answer.get("with")),
        ("thread", answer.pointer("/root/index")),
        ("pinned", keys.get("pinned").filter(|_| !keys.contains_key("link"))),
        ("all_events", keys.get("all_events")),
        ("before", keys.get("before").filter(|_| is_forwards)),
    ];
    arguments.into_iter().filter_map(|(key, value)| Some((key, value?.clone()))).collect()
}
