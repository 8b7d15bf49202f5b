//! Adds to the texts in an event their trees, which pages show. A page never gets HTML.

use serde::ser::{Serialize, SerializeMap, Serializer};
use serde_json::Value;

/// Returns an event as JSON text, with `tree` beside every text.
pub(super) fn with_trees(event: &Value) -> String {
    serde_json::to_string(&WithTrees(event)).expect("its keys are texts")
}

/// Writes each tree as soon as it is parsed. As a `Value`, the trees of one page of messages could take 100 MiB.
struct WithTrees<'a>(&'a Value);

impl Serialize for WithTrees<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let object = self.0;
        let keys = match object {
            Value::Object(keys) => keys,
            Value::Array(messages) => return serializer.collect_seq(messages.iter().map(WithTrees)),
            _ => return object.serialize(serializer),
        };
        let mut map = serializer.serialize_map(None)?;
        for (key, value) in keys {
            match key.as_str() {
                "root" | "messages" | "changed" => map.serialize_entry(key, &WithTrees(value))?,
                _ => map.serialize_entry(key, value)?,
            }
        }
        // Events of messages have their text under `text`. Edits and fetched messages have it under `message`.
        if let Some(text) = object["text"].as_str().or_else(|| object["message"].as_str()) {
            let mentioned = object["mentions"].as_array().into_iter().flatten().filter_map(Value::as_str);
            let tree = papo_markup::parse(text, |name| papo_client::mentioned(name, mentioned.clone()));
            map.serialize_entry("tree", &tree)?;
        }
        map.end()
    }
}

#[cfg(test)]
mod tests {
    use papo_fuzz::{Counting, peak_of};
    use serde_json::json;

    use super::*;

    #[global_allocator]
    static ALLOCATOR: Counting = Counting;

    #[test]
    fn the_trees_of_a_page_take_little_more_memory_than_their_text() {
        let message = json!({ "message": "*a* ".repeat(2000) });
        let event = json!({ "root": message, "messages": vec![&message; 15] });
        let (text, peak) = peak_of(|| with_trees(&event));
        assert_eq!(text.matches("emphasis").count(), 16 * 2000);
        assert!(peak < 4 * text.len(), "{peak} bytes for {}", text.len());
    }
}
