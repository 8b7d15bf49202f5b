//! Blocks, which are Slack's newer layout. Menus, inputs and buttons without an address need Slack: an import leaves them out.

use serde_json::Value;

use crate::fields::Origin;
use crate::mrkdwn::{Dialect, convert, label, title};
use crate::{code, elements, rich_text};

/// Stands between the things that Slack puts in a row.
pub(crate) const SEPARATOR: &str = " · ";
pub(crate) const RULE: &str = "---";

pub(crate) fn render(origin: Origin, blocks: &Value) -> String {
    let markdown = origin.paragraphs(origin.items(blocks).map(|it| block(origin, it)));
    if markdown.split_whitespace().all(|word| word == RULE) { String::new() } else { markdown }
}

/// Returns a link for a button that has an address.
pub(crate) fn button(origin: Origin, button: &Value) -> String {
    let address = origin.text(&button["url"]);
    if address.trim().is_empty() { String::new() } else { label(&words(origin, &button["text"]), &address) }
}

pub(crate) fn block(origin: Origin, block: &Value) -> String {
    let elements = origin.items(&block["elements"]);
    match block["type"].as_str().unwrap_or_default() {
        "header" => title(&words(origin, &block["text"]), ""),
        "divider" => RULE.to_owned(),
        "rich_text" => origin.paragraphs(elements.map(|it| rich_text::render(origin, it))),
        "markdown" => convert(&words(origin, &block["text"]), Dialect::Markdown),
        "table" => table(origin, &block["rows"]),
        _ if origin == Origin::Hook => elements::render(block),
        "context" => row(origin, elements.map(|it| text_object(origin, it))),
        "actions" => row(origin, elements.map(|it| button(origin, it))),
        "image" => {
            let name = Some(words(origin, &block["title"])).filter(|title| !title.is_empty());
            label(&name.unwrap_or_else(|| origin.text(&block["alt_text"])), &origin.text(&block["image_url"]))
        }
        "video" => label(&words(origin, &block["title"]), &origin.text(&block["video_url"])),
        // A section, or a later kind of block with a text.
        _ => origin.paragraphs([
            text_object(origin, &block["text"]),
            origin.lines(origin.items(&block["fields"]).map(|it| text_object(origin, it))),
            button(origin, &block["accessory"]),
        ]),
    }
}

pub(crate) fn table(origin: Origin, rows: &Value) -> String {
    let content = |cell| if origin == Origin::Hook { elements::part(cell) } else { block(origin, cell) };
    let cell = |cell| format!("| {} ", content(cell).replace('\n', " ").replace('|', "\\|"));
    let lines = origin.items(rows).enumerate().map(|(at, row)| {
        let cells = origin.until_full(origin.items(row).map(cell));
        let rule = if at == 0 { format!("\n{}|", "|-".repeat(cells.len())) } else { String::new() };
        format!("{}|{rule}", cells.concat())
    });
    origin.join(lines, "\n")
}

/// Puts parts in one line, unless one of them needs several.
pub(crate) fn row(origin: Origin, parts: impl Iterator<Item = String>) -> String {
    let parts = origin.until_full(parts);
    let separator = if parts.iter().any(|part| part.contains('\n')) { "\n\n" } else { SEPARATOR };
    origin.join(parts, separator)
}

pub(crate) fn text_object(origin: Origin, object: &Value) -> String {
    let dialect = if object["type"] == "plain_text" { Dialect::Plain } else { Dialect::Slack };
    let text = words(origin, object);
    match (origin, dialect) {
        (Origin::Slack, Dialect::Slack) => convert(&code::as_typed(&text), dialect),
        (Origin::Hook, Dialect::Slack) => convert(&code::with_names(&text), dialect),
        _ => convert(&text, dialect),
    }
}

/// Returns the text of a text object, or a text that stands in its place.
pub(crate) fn words(origin: Origin, object: &Value) -> String {
    origin.text(object.get("text").unwrap_or(object))
}
