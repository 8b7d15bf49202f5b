//! The provider's JSON, read so that one odd value spoils no other.

use std::fmt;

use serde::Deserializer as _;
use serde::de::{MapAccess, Visitor};
use serde_json::value::RawValue;
use serde_json::{Deserializer, Map, Value};

/// Stands for half a character, a number out of range, and the like. Unlike `null`, no check takes it for an absent value.
const UNREADABLE: Value = Value::Bool(false);
/// Each level reads its text again.
const DEPTH: u8 = 32;
/// These are unreadable if they come twice and differ. Of other names, the last value counts.
const DECISIVE: [&str; 11] =
    ["alg", "crit", "issuer", "iss", "sub", "aud", "azp", "exp", "nonce", "email", "email_verified"];

/// Reads an object. The error quotes nothing, because the bytes may hold a token.
pub(super) fn object(bytes: &[u8]) -> Result<Value, String> {
    // Bytes that are no UTF-8 make their string unreadable. With U+FFFD in their place, two subjects could become one.
    let text: String = bytes
        .utf8_chunks()
        .flat_map(|chunk| [chunk.valid(), if chunk.invalid().is_empty() { "" } else { r" \udc00" }])
        .collect();
    let raw = serde_json::from_str(text.trim_start_matches('\u{feff}'))
        .map_err(|error| format!("is not JSON ({error})"))?;
    Some(read(raw, DEPTH)).filter(Value::is_object).ok_or_else(|| "is not a JSON object".to_owned())
}

/// Returns the items of a list. Providers write a list of one without its brackets.
pub(super) fn list(value: &Value) -> &[Value] {
    match value {
        Value::Null => &[],
        Value::Array(items) => items,
        one => std::slice::from_ref(one),
    }
}

/// Returns an identifier, which some providers write as a number. Other numbers than these may have been rounded.
pub(super) fn id(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned).or_else(|| value.as_u64().map(|number| number.to_string()))
}

fn read(raw: &RawValue, depth: u8) -> Value {
    let text = raw.get();
    let value = match text.bytes().next() {
        _ if depth == 0 => return UNREADABLE,
        Some(b'{') => Deserializer::from_str(text).deserialize_map(Members { depth: depth - 1 }),
        Some(b'[') => serde_json::from_str::<Vec<&RawValue>>(text)
            .map(|items| items.into_iter().map(|item| read(item, depth - 1)).collect()),
        _ => serde_json::from_str(text),
    };
    value.unwrap_or(UNREADABLE)
}

struct Members {
    depth: u8,
}

impl<'de> Visitor<'de> for Members {
    type Value = Value;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut entries: A) -> Result<Value, A::Error> {
        let mut members = Map::new();
        while let Some((name, value)) = entries.next_entry::<&RawValue, &RawValue>()? {
            let Ok(name) = serde_json::from_str::<String>(name.get()) else { continue };
            let value = read(value, self.depth);
            let is_ambiguous =
                members.get(&name).is_some_and(|earlier| *earlier != value) && DECISIVE.contains(&&*name);
            members.insert(name, if is_ambiguous { UNREADABLE } else { value });
        }
        Ok(members.into())
    }
}

#[cfg(test)]
mod tests {
    use papo_fuzz::{cases, corrupted, corruptions};
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(cases(2000))]

        #[test]
        fn whatever_is_valid_is_read_as_usual(changes in corruptions()) {
            let bytes = corrupted(br#" { "a": [ 1, -2.5e3, { "b\n": null } ], "c": "\ud83d\ude00", "d": true }"#, br"\ud800 1e999", &changes);
            let found = object(&bytes);
            if let Ok(usual @ Value::Object(_)) = serde_json::from_slice(&bytes) {
                prop_assert_eq!(found, Ok(usual));
            }
        }

        #[test]
        fn a_string_is_exact_or_unreadable_and_spoils_no_other(text in prop::collection::vec(b'a'.., 0..8)) {
            let found = object(&[br#"{"sub":""#, &text[..], br#"","next":1}"#].concat()).unwrap();
            prop_assert_eq!(found["sub"].as_str(), str::from_utf8(&text).ok());
            prop_assert_eq!(&found["next"], 1);
        }
    }
}
