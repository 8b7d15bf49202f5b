//! How much of an answer an assistant takes.

use serde_json::Value;

/// The most JSON in an answer. It is sent both as text and as structured content, and some clients give the model both. Claude Code
/// takes 50,000 characters or 25,000 tokens. Bytes follow tokens better than characters do, since a Chinese character has three.
pub(super) const ANSWER_BYTES: usize = 23_000;

/// Names, links and times are no larger than this, and must stay whole.
const SMALL_BYTES: usize = 300;
/// A message's text is cut only when it is this many times as large as every other value.
const TEXT_WORTH: usize = 16;

/// The bytes of a value, with the comma after it.
pub(super) fn size(value: &Value) -> usize {
    value.to_string().len() + 1
}

/// How many of the items, taken in order, have room.
pub(super) fn fitting<'a>(items: impl IntoIterator<Item = &'a Value>, room: usize) -> usize {
    let totals = items.into_iter().scan(0, |total, item| {
        *total += size(item);
        Some(*total)
    });
    totals.take_while(|total| *total <= room).count()
}

/// Halves the largest values of an object until it has room, and names their keys in `shortened`.
pub(super) fn shrink(object: &mut Value, room: usize) {
    let mut shortened = object["shortened"].as_array().cloned().unwrap_or_default();
    while size(object) > room {
        let large =
            object.as_object_mut().into_iter().flatten().filter(|(_, value)| size(value) > SMALL_BYTES);
        let largest =
            large.max_by_key(|(key, value)| size(value) / if *key == "message" { TEXT_WORTH } else { 1 });
        let Some((key, value)) = largest else { return };
        halve(value);
        if shortened.iter().all(|name| name != key) {
            shortened.push(key.as_str().into());
            object["shortened"] = shortened.clone().into();
        }
    }
}

fn halve(value: &mut Value) {
    match value {
        Value::String(text) => text.truncate(text.floor_char_boundary(text.len() / 2)),
        Value::Array(items) => items.truncate(items.len() / 2),
        Value::Object(keys) => *keys = keys.clone().into_iter().take(keys.len() / 2).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
