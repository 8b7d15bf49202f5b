//! JSON Schemas as lists of keys.

use maud::{Markup, html};
use serde_json::Value;

use super::{description, entries, items, text};

/// The keywords that restrict a value, and the words that introduce them.
const CONSTRAINTS: [(&str, &str); 7] = [
    ("default", "default"),
    ("maximum", "at most"),
    ("maxLength", "length at most"),
    ("maxItems", "items at most"),
    ("multipleOf", "multiple of"),
    ("pattern", "pattern"),
    ("enum", "one of"),
];

/// A link to the page of a named type.
pub(super) fn link(name: &str) -> Markup {
    html! { a href={ "docs?type=" (name) } { (name) } }
}

/// A few words for the type of a value, such as "list of string".
pub(super) fn kind(schema: &Value) -> Markup {
    if let Some(name) = text(&schema["$ref"]).strip_prefix("#/components/schemas/") {
        return link(name);
    }
    if let Some(constant) = schema.get("const") {
        return html! { code { (constant) } };
    }
    if schema["items"].is_object() {
        return html! { "list of " (kind(&schema["items"])) };
    }
    if schema["additionalProperties"].is_object() {
        return html! { "map of " (kind(&schema["additionalProperties"])) };
    }
    match &schema["type"] {
        Value::String(name) => html! { (name) },
        Value::Array(names) => html! { (names.iter().map(text).collect::<Vec<_>>().join(" or ")) },
        _ => match alternatives(schema)[..] {
            [] => html! { "any JSON" },
            [only] => kind(only),
            _ => html! { "choice" },
        },
    }
}

/// The keys or the alternatives of a value, or of its elements. Those further inside are folded.
pub(super) fn expanded(schema: &Value) -> Markup {
    let inner =
        [&schema["items"], &schema["additionalProperties"]].into_iter().find(|inner| inner.is_object());
    if let Some(inner) = inner {
        return expanded(inner);
    }
    let is_required = |key: &str| items(&schema["required"]).any(|required| required == key);
    let mut keys: Vec<_> = entries(&schema["properties"]).collect();
    keys.sort_by_key(|(key, _)| !is_required(key));
    let alternatives = alternatives(schema);
    html! {
        @if !keys.is_empty() {
            dl {
                @for (key, value) in keys {
                    dt {
                        code { (key) }
                        span.kind { (kind(value)) (constraints(value)) }
                        @if is_required(key) { span.required { "required" } }
                    }
                    dd { (description(value)) (folded(value)) }
                }
            }
        }
        @if let [only] = alternatives[..] {
            (expanded(only))
        } @else if !alternatives.is_empty() {
            dl.choices {
                @for alternative in alternatives {
                    dt { (kind(alternative)) }
                    dd { (description(alternative)) (folded(alternative)) }
                }
            }
        }
    }
}

fn folded(schema: &Value) -> Markup {
    let inside = expanded(schema);
    html! {
        @if !inside.0.is_empty() {
            details { summary { "Details" } (inside) }
        }
    }
}

fn constraints(schema: &Value) -> Markup {
    html! {
        @for (keyword, words) in CONSTRAINTS {
            @if !schema[keyword].is_null() { ", " (words) " " code { (schema[keyword]) } }
        }
    }
}

/// Leaves out `null`, which only says that a key is optional.
fn alternatives(schema: &Value) -> Vec<&Value> {
    items(&schema["oneOf"]).chain(items(&schema["anyOf"])).filter(|choice| choice["type"] != "null").collect()
}
