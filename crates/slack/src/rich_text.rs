//! The parts of a `rich_text` block, whose texts are literal and carry their style beside them.

use papo_markup::write;
use serde_json::Value;

use crate::angle::{date, link};
use crate::fields::{items, join, text, until_full};

pub(crate) fn render(part: &Value) -> String {
    let elements = items(&part["elements"]);
    match part["type"].as_str().unwrap_or_default() {
        "rich_text_preformatted" => match until_full(elements.map(words)).concat().trim_matches('\n') {
            code if code.trim().is_empty() => String::new(),
            code => write::code_block(code, ""),
        },
        "rich_text_quote" => join(section(part).lines().map(|line| format!("> {line}")), "\n"),
        "rich_text_list" => {
            // Four spaces would begin code.
            let indentation =
                if part["indent"].as_u64().is_some_and(|indent| indent > 0) { "   " } else { "" };
            let first = part["offset"].as_u64().unwrap_or(0).min(1_000_000) + 1;
            let item = |(item, number): (&Value, u64)| {
                let marker = if part["style"] == "ordered" { format!("{number}.") } else { "-".to_owned() };
                format!("{indentation}{marker} {}", section(item).replace('\n', "\n  "))
            };
            join(elements.zip(first..).map(item), "\n")
        }
        _ => section(part),
    }
}

fn section(section: &Value) -> String {
    let elements = items(&section["elements"]).as_slice();
    let is_word = |c: char| c.is_ascii_alphanumeric();
    let parts = elements.iter().enumerate().map(|(at, element)| {
        let own = words(element);
        let before = at.checked_sub(1).is_some_and(|at| words(&elements[at]).ends_with(is_word));
        let after = elements.get(at + 1).is_some_and(|next| words(next).starts_with(is_word));
        // Emphasis cannot begin or end inside a word.
        let is_inside =
            before && !own.starts_with(char::is_whitespace) || after && !own.ends_with(char::is_whitespace);
        // Each line of a link repeats its address.
        until_full(own.split('\n').map(|line| styled(element, line, is_inside))).join("\n")
    });
    until_full(parts).concat().trim().to_owned()
}

fn styled(element: &Value, line: &str, is_inside_word: bool) -> String {
    let content = line.trim();
    if content.is_empty() {
        return line.to_owned();
    }
    let has = |style: &str| element["style"][style] == true;
    let mut markdown = if has("code") { write::code(content) } else { write::plain(content) };
    if element["type"] == "link" {
        markdown = link(&markdown, &text(&element["url"]));
    }
    for (style, mark) in [("italic", "_"), ("bold", "**"), ("strike", "~~")] {
        if has(style) && !is_inside_word {
            markdown = write::emphasis(mark, &markdown);
        }
    }
    line.replacen(content, &markdown, 1)
}

/// Returns an element's text without its style.
fn words(element: &Value) -> String {
    let field = |key: &str| text(&element[key]);
    match element["type"].as_str().unwrap_or_default() {
        "emoji" => {
            let shortcode = format!(":{}:", field("name"));
            papo_markup::emoji(&shortcode).map_or(shortcode, str::to_owned)
        }
        "user" => format!("@{}", field("user_id")),
        "usergroup" => format!("@{}", field("usergroup_id")),
        "broadcast" => format!("@{}", field("range")),
        "channel" => format!("#{}", field("channel_id")),
        "date" => date(&field("timestamp"), &field("fallback")).unwrap_or_default(),
        "link" if field("text").is_empty() => field("url"),
        _ => field("text"),
    }
}
