//! Blocks, which are Slack's newer layout. Menus, inputs and buttons without an address need Slack, and are left out.

use serde_json::Value;

use crate::fields::{items, join, lines, paragraphs, text, until_full};
use crate::mrkdwn::{Dialect, convert, label, title};
use crate::rich_text;

/// Stands between the things that Slack puts in a row.
pub(crate) const SEPARATOR: &str = " · ";
const RULE: &str = "---";

pub(crate) fn render(blocks: &Value) -> String {
    let markdown = paragraphs(items(blocks).map(block));
    if markdown.split_whitespace().all(|word| word == RULE) { String::new() } else { markdown }
}

/// Returns a link for a button that has an address.
pub(crate) fn button(button: &Value) -> String {
    let address = text(&button["url"]);
    if address.trim().is_empty() { String::new() } else { label(&words(&button["text"]), &address) }
}

fn block(block: &Value) -> String {
    let elements = items(&block["elements"]);
    match block["type"].as_str().unwrap_or_default() {
        "header" => title(&words(&block["text"]), ""),
        "divider" => RULE.to_owned(),
        "context" => row(elements.map(text_object)),
        "actions" => row(elements.map(button)),
        "rich_text" => paragraphs(elements.map(rich_text::render)),
        "image" => {
            let name = Some(words(&block["title"])).filter(|title| !title.is_empty());
            label(&name.unwrap_or_else(|| text(&block["alt_text"])), &text(&block["image_url"]))
        }
        "video" => label(&words(&block["title"]), &text(&block["video_url"])),
        "markdown" => convert(&words(&block["text"]), Dialect::Markdown),
        // A section, or a later kind of block with a text.
        _ => paragraphs([
            text_object(&block["text"]),
            lines(items(&block["fields"]).map(text_object)),
            button(&block["accessory"]),
        ]),
    }
}

/// Puts parts in one line, unless one of them needs several.
fn row(parts: impl Iterator<Item = String>) -> String {
    let parts = until_full(parts);
    let separator = if parts.iter().any(|part| part.contains('\n')) { "\n\n" } else { SEPARATOR };
    join(parts, separator)
}

fn text_object(object: &Value) -> String {
    let dialect = if object["type"] == "plain_text" { Dialect::Plain } else { Dialect::Slack };
    convert(&words(object), dialect)
}

/// Returns the text of a text object, or a text that stands in its place.
fn words(object: &Value) -> String {
    text(object.get("text").unwrap_or(object))
}
