//! Adds to the texts in an event their trees, which pages show. A page never gets HTML.

use std::panic::UnwindSafe;

use papo_markup::{MAX_MENTIONS, Node};
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_service::contain_panic;
use serde::ser::{Serialize, SerializeMap, Serializer};
use serde_json::{Value, json};

use super::highlight::Highlighter;

/// Returns an event as JSON text, with `tree` beside every text.
pub(super) fn with_trees(event: &Value) -> String {
    serde_json::to_string(&WithTrees(event, &Highlighter::default())).expect("its keys are texts")
}

/// The bytes of a text's tree, without its mentions and colours, which have limits of their own.
pub(super) fn size(text: &str) -> usize {
    serde_json::to_vec(&parse(text, |_| None)).map_or(0, |json| json.len())
}

/// Answers a page's `preview` with the tree of its `text`, in which the accounts in `mentions` can be mentioned.
pub(super) fn preview(request: &Value) -> Result<String, String> {
    let text = request["text"].as_str().filter(|text| text.len() <= MESSAGE_BYTES);
    let text = text.ok_or_else(|| format!("a preview needs a `text` of at most {MESSAGE_BYTES} bytes"))?;
    // Each name is compared with the words after each `@`, and a page may ask far more often than it may write.
    let most = (MAX_MENTIONS * 2 / text.matches(['@', '＠']).count().max(1)).min(MAX_MENTIONS);
    let names = request["mentions"].as_array().into_iter().flatten().filter_map(Value::as_str);
    let mentions: Vec<_> = names.filter(|name| name.len() <= 64).take(most).collect();
    Ok(with_trees(
        &json!({ "event": "preview", "request_id": request["request_id"], "text": text, "mentions": mentions }),
    ))
}

/// Writes each tree as soon as it is parsed. As a `Value`, the trees of one page of messages could take 100 MiB.
struct WithTrees<'a>(&'a Value, &'a Highlighter);

impl Serialize for WithTrees<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let object = self.0;
        let keys = match object {
            Value::Object(keys) => keys,
            Value::Array(messages) => {
                return serializer.collect_seq(messages.iter().map(|it| WithTrees(it, self.1)));
            }
            _ => return object.serialize(serializer),
        };
        let mut map = serializer.serialize_map(None)?;
        for (key, value) in keys {
            match key.as_str() {
                "root" | "messages" | "changed" | "views" => {
                    map.serialize_entry(key, &WithTrees(value, self.1))?;
                }
                "layout" | "options" => {
                    // The signal of an ephemeral message has it as a JSON text.
                    let parsed: Option<Value> =
                        value.as_str().and_then(|json| serde_json::from_str(json).ok());
                    let layout = InLayout {
                        part: parsed.as_ref().unwrap_or(value),
                        message: object,
                        highlighter: self.1,
                    };
                    map.serialize_entry(key, &layout)?;
                }
                _ => map.serialize_entry(key, value)?,
            }
        }
        // Events of messages have their text under `text`. Edits and fetched messages have it under `message`.
        let text = object["text"].as_str().or_else(|| object["message"].as_str());
        // The record of `controls` has a caption too, which no page shows.
        let caption = object["caption"].as_str().filter(|_| text.is_some());
        for (key, text) in [("tree", text), ("caption_tree", caption)] {
            let Some(text) = text else { continue };
            let mut tree = parse(text, |name| papo_client::mentioned(name, mentions_in(object)));
            self.1.colour(&mut tree);
            map.serialize_entry(key, &tree)?;
        }
        map.end()
    }
}

/// A part of a layout, which is written with `tree` beside each `markdown`.
#[derive(Clone, Copy)]
struct InLayout<'a> {
    part: &'a Value,
    message: &'a Value,
    highlighter: &'a Highlighter,
}

impl Serialize for InLayout<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { part, message, highlighter } = *self;
        let inner = |part| Self { part, ..*self };
        let Some(markdown) = part["markdown"].as_str() else {
            return match part {
                Value::Array(items) => serializer.collect_seq(items.iter().map(inner)),
                Value::Object(keys) => {
                    serializer.collect_map(keys.iter().map(|(key, value)| (key, inner(value))))
                }
                _ => part.serialize(serializer),
            };
        };
        let mut tree = parse(markdown, |name| {
            let notified = papo_client::mentioned(name, mentions_in(message));
            notified.or_else(|| mentions_in(part).find(|shown| *shown == name).map(str::to_owned))
        });
        highlighter.colour(&mut tree);
        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry("markdown", markdown)?;
        map.serialize_entry("tree", &tree)?;
        map.end()
    }
}

fn mentions_in(object: &Value) -> impl Iterator<Item = &str> {
    object["mentions"].as_array().into_iter().flatten().filter_map(Value::as_str)
}

/// A text that makes the parser panic is shown as it was typed.
fn parse(text: &str, find: impl Fn(&str) -> Option<String> + UnwindSafe) -> Vec<Node> {
    contain_panic("markdown", || papo_markup::parse(text, find))
        .unwrap_or_else(|| vec![Node::Block { text: text.to_owned(), language: None, tokens: Vec::new() }])
}

#[cfg(test)]
mod tests {
    use papo_fuzz::{Counting, peak_of};

    use super::*;

    #[global_allocator]
    static ALLOCATOR: Counting = Counting;

    #[test]
    fn a_preview_has_mentions_and_colours_and_is_no_longer_than_a_message() {
        let answer =
            preview(&json!({ "text": "@ana\n```js\n1\n```", "mentions": ["Ana"] })).expect("it is valid");
        assert!(
            answer.contains(r#""user":"Ana""#) && answer.contains(r#""tokens":[[0,1,"constant"]]"#),
            "{answer}"
        );
        for text in [json!(1), json!("a".repeat(MESSAGE_BYTES + 1))] {
            assert!(preview(&json!({ "text": text })).is_err());
        }
    }

    #[test]
    fn a_text_in_a_layout_shows_its_own_mentions_and_those_of_its_message() {
        let layout = json!([{ "fields": [{ "markdown": "@ana @bia @caio", "mentions": ["bia"] }] }]);
        let users = |event: Value| {
            let written = with_trees(&event);
            ["Ana", "bia", "caio"].map(|name| written.contains(&format!(r#""user":"{name}""#)))
        };
        assert_eq!(
            users(json!({ "messages": [{ "mentions": ["Ana"], "layout": layout }] })),
            [true, true, false]
        );
        assert_eq!(users(json!({ "views": [{ "layout": layout }] })), [false, true, false]);
    }

    #[test]
    fn a_text_that_makes_the_parser_panic_is_shown_as_typed() {
        let tree = parse("*oi*, @ana", |_| panic!("a bug"));
        assert_eq!(json!(tree), json!([{ "type": "block", "text": "*oi*, @ana" }]));
    }

    #[test]
    fn the_trees_of_a_page_take_little_more_memory_than_their_text() {
        let message = json!({ "message": "*a* ".repeat(2000) });
        let event = json!({ "root": message, "messages": vec![&message; 15] });
        let (text, peak) = peak_of(|| with_trees(&event));
        assert_eq!(text.matches("emphasis").count(), 16 * 2000);
        assert!(peak < 4 * text.len(), "{peak} bytes for {}", text.len());
    }
}
