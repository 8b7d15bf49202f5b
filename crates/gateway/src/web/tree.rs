//! Adds to the texts in an event their trees, which pages show. A page never gets HTML.

use serde_json::{Value, json};

/// Adds `tree` beside every text of an event.
pub(super) fn add_trees(event: &mut Value) {
    add_tree(event);
    if let Some(root) = event.get_mut("root") {
        add_tree(root);
    }
    if let Some(Value::Array(messages)) = event.get_mut("messages") {
        messages.iter_mut().for_each(add_tree);
    }
}

/// Events of messages have their text under `text`. Edits and fetched messages have it under `message`.
fn add_tree(object: &mut Value) {
    let Some(text) = object["text"].as_str().or_else(|| object["message"].as_str()) else { return };
    let mentioned = object["mentions"].as_array().into_iter().flatten().filter_map(Value::as_str);
    let tree = papo_markup::parse(text, |name| papo_client::mentioned(name, mentioned.clone()));
    object["tree"] = json!(tree);
}
