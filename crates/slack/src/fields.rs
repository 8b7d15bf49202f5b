//! Reads the fields of a payload whatever their types, and joins what they become.

use papo_markup::{OMISSION, write};
use papo_wire::limits::MESSAGE_BYTES;
use serde_json::Value;

/// The most bytes that are read of one text. It may shrink when entities are decoded.
const TEXT_BYTES: usize = 4 * MESSAGE_BYTES;
/// The most items that are read of one list. Slack allows a hundred.
const ITEMS: usize = 2048;

/// Returns a string, a number or a boolean as text without control characters, and anything else as an empty text.
pub(crate) fn text(value: &Value) -> String {
    match value {
        Value::String(text) => printable(text),
        Value::Number(_) | Value::Bool(_) => value.to_string(),
        _ => String::new(),
    }
}

/// Returns the items of a list. A single value counts as a list of one.
pub(crate) fn items(value: &Value) -> std::slice::Iter<'_, Value> {
    match value {
        Value::Array(items) => items[..items.len().min(ITEMS)].iter(),
        Value::Null => [].iter(),
        _ => std::slice::from_ref(value).iter(),
    }
}

/// Joins the parts that are not blank. It stops reading them once the message is too long anyway.
pub(crate) fn join(parts: impl IntoIterator<Item = String>, separator: &str) -> String {
    until_full(parts.into_iter().filter(|part| !part.trim().is_empty())).join(separator)
}

pub(crate) fn paragraphs(parts: impl IntoIterator<Item = String>) -> String {
    join(parts, "\n\n")
}

/// Joins parts as the lines of one paragraph, unless one of them has several, or would change the meaning of another.
pub(crate) fn lines(parts: impl IntoIterator<Item = String>) -> String {
    let parts = until_full(parts.into_iter().filter(|part| !part.trim().is_empty()));
    let apart = parts.join("\n\n");
    if parts.iter().any(|part| part.contains('\n')) {
        apart
    } else {
        write::simplest(parts.join("\n"), apart)
    }
}

/// Collects parts until they are longer than a message.
pub(crate) fn until_full(parts: impl Iterator<Item = String>) -> Vec<String> {
    let mut length = 0;
    let has_room = |part: &String| {
        let before = length;
        length += part.len();
        before <= MESSAGE_BYTES
    };
    parts.take_while(has_room).collect()
}

/// Drops control characters and the escape sequences of terminals, and ends every line with `\n`.
fn printable(text: &str) -> String {
    let mut printable = String::new();
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        if printable.len() > TEXT_BYTES {
            return format!("{printable}\n\n{OMISSION}");
        }
        match c {
            '\r' if chars.peek() == Some(&'\n') => {}
            '\n' | '\r' | '\u{b}' | '\u{c}' | '\u{85}' | '\u{2028}' | '\u{2029}' => printable.push('\n'),
            // A title or a hyperlink, which ends with a bell or with the next escape.
            '\u{1b}' if chars.next_if_eq(&']').is_some() => {
                while chars.next_if(|c| !c.is_control()).is_some() {}
            }
            // A colour or a movement.
            '\u{1b}' => {
                let last_parameter = if chars.next_if_eq(&'[').is_some() { '?' } else { '/' };
                while chars.next_if(|c| ('!'..=last_parameter).contains(c)).is_some() {}
                chars.next_if(char::is_ascii_graphic);
            }
            _ if c.is_control() && c != '\t' => {}
            _ => printable.push(c),
        }
    }
    printable
}
