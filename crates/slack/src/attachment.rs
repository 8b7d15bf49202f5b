//! Attachments, which are Slack's older layout, and the one that most alerts use.

use serde_json::Value;

use crate::blocks;
use crate::fields::{items, join, lines, paragraphs, text};
use crate::mrkdwn::{Dialect, convert, label, title};

pub(crate) fn render(attachment: &Value) -> String {
    if attachment.is_string() {
        return formatted(attachment);
    }
    let field = |key: &str| text(&attachment[key]);
    let heading = title(&field("title"), &field("title_link"));
    let content = paragraphs([
        formatted(&attachment["text"]),
        blocks::render(&attachment["blocks"]),
        lines(items(&attachment["fields"]).map(named_value)),
    ]);
    let author = label(&field("author_name"), &field("author_link"));
    let pretext = formatted(&attachment["pretext"]);
    let has_substance = !(content.is_empty() && pretext.is_empty() && field("title").trim().is_empty());
    let content = if has_substance { content } else { formatted(&attachment["fallback"]) };
    let buttons = items(&attachment["actions"]).map(blocks::button);
    let links = join(buttons.chain([label("", &field("image_url"))]), blocks::SEPARATOR);
    paragraphs([pretext, lines([author, heading]), content, links, formatted(&attachment["footer"])])
}

fn formatted(value: &Value) -> String {
    convert(&text(value), Dialect::Unknown)
}

fn named_value(field: &Value) -> String {
    let (name, value) = (text(&field["title"]), formatted(&field["value"]));
    match name.trim().trim_end_matches(':') {
        "" => value,
        name if value.is_empty() => title(name, ""),
        name if value.contains('\n') => format!("{}\n{value}", title(&format!("{name}:"), "")),
        name => format!("{} {}", title(&format!("{name}:"), ""), value.trim_start()),
    }
}
