//! Turns a tool's arguments into the keys of its read.
//!
//! Some models fill every optional argument with an empty value, and some clients send every value as a text. A value that cannot be
//! understood stays as it is, so that the read's error names its key.

use rmcp::model::JsonObject;
use serde_json::Value;

use super::BOUNDS;

/// Gives the arguments the types of the tool's schema, and leaves out the optional ones that are empty.
pub(super) fn keys(schema: &JsonObject, mut arguments: JsonObject) -> JsonObject {
    let required = schema.get("required").and_then(Value::as_array);
    let mut fills_all = false;
    arguments.retain(|key, value| {
        let Some(property) = schema["properties"].get(key) else { return true };
        let is_required = required.is_some_and(|required| required.iter().any(|name| name == key));
        if is_required || !is_empty(value) {
            convert(value, property);
        }
        let is_kept = is_required || !is_empty(value) || (key == "after" && value.as_f64() == Some(0.0));
        fills_all |= !is_kept && !value.is_null() && *value != false;
        is_kept
    });
    // `after: 0` reads a conversation from its beginning, unless the other arguments show that it only fills a gap.
    if fills_all && arguments.get("after").is_some_and(is_empty) {
        arguments.remove("after");
    }
    arguments.get_mut("link").into_iter().for_each(shorten_to_link);
    arguments.get_mut("links").and_then(Value::as_array_mut).into_iter().flatten().for_each(shorten_to_link);
    arguments
}

pub(super) fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Bool(flag) => !flag,
        Value::Number(number) => number.as_f64() == Some(0.0),
        Value::String(text) => text.trim().is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(keys) => keys.is_empty(),
    }
}

fn convert(value: &mut Value, schema: &Value) {
    let kind = schema["type"].as_str().unwrap_or_default();
    if let Some(parsed) = value.as_str().and_then(|text| parse(text, kind)) {
        *value = parsed;
    }
    if let Some(number) = value.as_f64().filter(|number| value.is_f64() && number.fract() == 0.0) {
        *value = (number as i64).into();
    }
    match kind {
        "string" if value.is_number() => *value = value.to_string().into(),
        "boolean" if *value == 1 => *value = true.into(),
        "array" => {
            let mut items = match value.take() {
                Value::Array(items) => items,
                single => vec![single],
            };
            items.retain(|item| !is_empty(item));
            for item in &mut items {
                convert(item, &schema["items"]);
            }
            *value = items.into();
        }
        _ => {}
    }
}

/// Reads a value of this type that was sent as a text. Nothing nested is kept, because the request's lease does not count it.
fn parse(text: &str, kind: &str) -> Option<Value> {
    let is_single = |value: &Value| !value.is_array() && !value.is_object();
    match kind {
        "string" => None,
        "array" => {
            let parsed = BOUNDS.parse(text.as_bytes()).ok();
            parsed.filter(|value| {
                value.as_array().is_some_and(|items| items.iter().all(is_single)) || value.is_null()
            })
        }
        // Python writes `False`.
        _ => BOUNDS.parse(text.to_ascii_lowercase().as_bytes()).ok().filter(is_single),
    }
}

/// People give their assistants a message's whole address, but the chat takes only its end.
fn shorten_to_link(address: &mut Value) {
    if let Some((_, link)) = address.as_str().and_then(|address| address.split_once("#/m/")) {
        *address = link.into();
    }
}

/// Returns the keys with `#ops` read as the channel `ops`, or `@ana` as the person `ana`, if the tool takes that kind of name.
pub(super) fn without_sign(schema: &JsonObject, mut keys: JsonObject) -> Option<JsonObject> {
    let given = keys.remove("channel").or_else(|| keys.remove("with"))?;
    let (key, name) = match given.as_str()?.trim().split_at_checked(1)? {
        ("#", name) => ("channel", name),
        ("@", name) => ("with", name),
        _ => return None,
    };
    keys.insert(key.to_owned(), name.into());
    schema["properties"].get(key).map(|_| keys)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::tools;
    use super::*;

    fn keys_of(tool: &str, arguments: &Value) -> Value {
        keys(&tools::find(tool).unwrap().tool.input_schema, arguments.as_object().unwrap().clone()).into()
    }

    #[test]
    fn every_optional_argument_may_be_empty() {
        for tools::Read { tool, .. } in tools::ALL.iter() {
            let required = tool.input_schema.get("required").map(|required| &required[0]);
            for key in tool.input_schema["properties"].as_object().unwrap().keys() {
                for empty in json!([null, "", " ", 0, 0.0, false, [], {}]).as_array().unwrap() {
                    let is_kept =
                        required.is_some_and(|name| name == key) || (key == "after" && empty.is_number());
                    let keys = keys_of(&tool.name, &json!({ key: empty }));
                    assert_eq!(keys.get(key).is_some(), is_kept, "{} {key} {empty}", tool.name);
                }
            }
        }
    }

    #[test]
    fn values_get_the_types_of_their_keys() {
        for (tool, given, expected) in [
            (
                "search",
                json!({"query": 404, "limit": "5", "before": "0"}),
                json!({"query": "404", "limit": 5}),
            ),
            (
                "search",
                json!({"query": "5", "utc_offset": "-180.0"}),
                json!({"query": "5", "utc_offset": -180}),
            ),
            ("activity", json!({"limit": 5.0, "unread": "false", "before": "null"}), json!({"limit": 5})),
            (
                "messages",
                json!({"pinned": "True", "all_events": 1}),
                json!({"pinned": true, "all_events": true}),
            ),
            ("lookup", json!({"targets": "[7, \"8\"]", "links": [""]}), json!({"targets": [7, 8]})),
            (
                "lookup",
                json!({"targets": "7", "links": "/#/m/1-2"}),
                json!({"targets": [7], "links": ["1-2"]}),
            ),
            ("activity", json!({"limit": "few", "before": 2.5}), json!({"limit": "few", "before": 2.5})),
        ] {
            assert_eq!(keys_of(tool, &given), expected);
        }
    }

    #[test]
    fn after_zero_is_the_beginning_unless_it_fills_a_gap() {
        assert_eq!(
            keys_of("messages", &json!({"after": 0, "before": null, "pinned": false})),
            json!({"after": 0})
        );
        assert_eq!(keys_of("messages", &json!({"after": 0, "before": 9, "around": 0})), json!({"before": 9}));
    }
}
