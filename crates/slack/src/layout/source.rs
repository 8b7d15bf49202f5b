//! Finds the blocks and the elements in Slack's JSON, and gives them ids.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use papo_protocol::layout::ElementKind;
use serde_json::{Map, Value};

use super::element::{initial, kind_of, viewers};
use crate::fields::Origin::Hook;
use crate::interactive::{self, scalar};

/// Gives each block and each control an id that no other has, as Slack does. Doing it again changes nothing.
pub fn identify(arguments: &mut Map<String, Value>) {
    // Buttons and static menus get the same ids with a layout and without one.
    interactive::identified_rows(arguments);
    let mut blocks = interactive::all_blocks(arguments);
    blocks.retain(|block| block.is_object());
    // Of two blocks with one id, the one that can send it to the bot keeps it.
    blocks.sort_by_key(|block| elements_in(block).all(|element| kind_of(element).is_none()));
    for block in &mut blocks {
        if scalar(&block["block_id"]).is_none_or(|id| id.is_empty()) {
            block["block_id"] = fingerprint(block).into();
        }
        let elements = key_of_elements(block).and_then(|key| block.get_mut(key));
        let mut controls: Vec<_> = elements.into_iter().flat_map(interactive::items).collect();
        controls.retain(|element| kind_of(element).is_some());
        interactive::identify(&mut controls, "action_id", "action");
    }
    interactive::identify(&mut blocks, "block_id", "block");
}

/// Returns the ids of the people and channels that menus begin with, and of those who alone see a button.
pub fn picked_ids(source: &Map<String, Value>) -> BTreeSet<String> {
    let ids_in = |(_, element): (_, &Value)| match kind_of(element) {
        Some(ElementKind::Conversations) => initial(element),
        _ => viewers(element),
    };
    elements(source).flat_map(ids_in).collect()
}

/// An id by position would hand what was typed to another question, once an update puts that question in the same place.
fn fingerprint(block: &Value) -> String {
    let mut hasher = DefaultHasher::new();
    block.to_string().hash(&mut hasher);
    format!("{:08x}", hasher.finish() >> 32)
}

pub(super) fn blocks(source: &Map<String, Value>) -> impl Iterator<Item = &Value> {
    let items = |key: &str| Hook.items(source.get(key).unwrap_or(&Value::Null));
    let attached = items("attachments").flat_map(|attachment| Hook.items(&attachment["blocks"]));
    items("blocks").chain(attached).filter(|block| block.is_object())
}

/// All elements, each with the id of its block.
pub(super) fn elements(source: &Map<String, Value>) -> impl Iterator<Item = (&str, &Value)> {
    blocks(source).flat_map(|block| {
        elements_in(block).map(|element| (block["block_id"].as_str().unwrap_or_default(), element))
    })
}

pub(super) fn elements_in(block: &Value) -> std::slice::Iter<'_, Value> {
    Hook.items(key_of_elements(block).map_or(&Value::Null, |key| &block[key]))
}

fn key_of_elements(block: &Value) -> Option<&'static str> {
    match block["type"].as_str()? {
        "actions" | "context_actions" => Some("elements"),
        "section" => Some("accessory"),
        "input" => Some("element"),
        _ => None,
    }
}
