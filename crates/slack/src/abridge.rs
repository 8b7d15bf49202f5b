//! Leaves out the middle of long texts and lists. Only so much of a payload is read, and that must include its end.

use std::collections::VecDeque;
use std::fmt;

use papo_markup::OMISSION;
use serde::Deserializer;
use serde::de::{MapAccess, SeqAccess, Visitor};
use serde_json::value::RawValue;
use serde_json::{Value, json};

use crate::repair::repair;

/// The bytes that are kept at each end. Even of JSON, they fill half a message.
const END_BYTES: usize = 16 << 10;
/// How deep texts and lists are abridged. Each level reads its JSON once more.
const DEPTH: usize = 8;

/// Abridges a JSON text. What is not valid stays as it is.
pub(crate) fn json(json: &str) -> String {
    value(json, DEPTH)
}

/// Abridges a text, which may hold the JSON of blocks or attachments.
pub(crate) fn text(text: &str) -> String {
    string(text, DEPTH)
}

fn value(json: &str, depth: usize) -> String {
    if json.len() <= 2 * END_BYTES || depth == 0 {
        return json.to_owned();
    }
    let abridged = serde_json::Deserializer::from_str(json).deserialize_any(Ends { depth: depth - 1 });
    abridged.unwrap_or_else(|_| json.to_owned())
}

fn string(text: &str, depth: usize) -> String {
    if text.len() <= 2 * END_BYTES {
        return text.to_owned();
    }
    if text.trim_start().starts_with(['[', '{']) {
        let (json, rest) = repair(text);
        if rest.trim().is_empty() && serde_json::from_str::<&RawValue>(&json).is_ok() {
            return value(&json, depth);
        }
    }
    let first = &text[..text.floor_char_boundary(END_BYTES)];
    let last = &text[text.floor_char_boundary(text.len() - END_BYTES)..];
    format!("{first}\n\n{OMISSION}\n\n{last}")
}

/// Returns the JSON of a long value without its middle.
struct Ends {
    depth: usize,
}

impl<'de> Visitor<'de> for Ends {
    type Value = String;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a text, a list or an object")
    }

    fn visit_str<E>(self, text: &str) -> Result<String, E> {
        Ok(Value::from(string(text, self.depth)).to_string())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<String, A::Error> {
        let (mut first, mut first_bytes) = (Vec::new(), 0);
        let (mut last, mut last_bytes) = (VecDeque::<&str>::new(), 0);
        let mut omission = None;
        while let Some(item) = list.next_element::<&RawValue>()?.map(RawValue::get) {
            if first_bytes < END_BYTES {
                first.push(item);
                first_bytes += item.len();
                continue;
            }
            last.push_back(item);
            last_bytes += item.len();
            while let Some(dropped) = last.pop_front_if(|oldest| last_bytes - oldest.len() >= END_BYTES) {
                last_bytes -= dropped.len();
                // Every kind of list can show this item.
                omission.get_or_insert_with(|| json!({ "type": "mrkdwn", "text": OMISSION }).to_string());
            }
        }
        let mut json = String::new();
        for item in first.into_iter().chain(omission.as_deref()).chain(last) {
            json.extend([if json.is_empty() { "" } else { "," }, &value(item, self.depth)]);
        }
        Ok(format!("[{json}]"))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<String, A::Error> {
        let mut json = String::new();
        while let Some((key, field)) = object.next_entry::<String, &RawValue>()? {
            let comma = if json.is_empty() { "" } else { "," };
            json.extend([comma, &Value::from(key).to_string(), ":", &value(field.get(), self.depth)]);
        }
        Ok(format!("{{{json}}}"))
    }
}
