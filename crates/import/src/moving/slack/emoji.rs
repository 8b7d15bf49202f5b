//! Reads the answer of `emoji.list`.

use std::iter::successors;

use papo_import_formats::{CustomEmoji, File, Link, Location};
use serde_json::Value;

const ALIAS: &str = "alias:";
/// This also ends a circle.
const MAX_ALIASES: usize = 8;

/// An alias becomes an emoji of its own, with the same picture.
pub(super) fn read(answer: &Value) -> Vec<CustomEmoji> {
    let list = &answer["emoji"];
    let emoji = |name: &String| {
        let chain = successors(list[name].as_str(), |value| list[value.strip_prefix(ALIAS)?].as_str());
        let location = match chain.take(MAX_ALIASES).find(|value| !value.starts_with(ALIAS)) {
            Some(link) => Location::Linked(Link(link.to_owned())),
            None => Location::Missing("aliases of a standard or deleted emoji"),
        };
        let picture = File { key: name.clone(), name: name.clone(), size: None, location };
        CustomEmoji { name: name.clone(), picture }
    };
    list.as_object().into_iter().flat_map(|list| list.keys()).map(emoji).collect()
}
