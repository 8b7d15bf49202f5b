//! The parts of a `rich_text` block, whose texts are literal and carry their style beside them.

use papo_markup::write;
use serde_json::Value;

use crate::angle::{date, link};
use crate::fields::Origin;
use crate::{calls, elements, quick};

pub(crate) fn render(origin: Origin, part: &Value) -> String {
    let elements = origin.items(&part["elements"]);
    match part["type"].as_str().unwrap_or_default() {
        "rich_text_preformatted" => {
            match origin.until_full(elements.map(|it| words(origin, it))).concat().trim_matches('\n') {
                code if code.trim().is_empty() => String::new(),
                code => write::code_block(code, ""),
            }
        }
        "rich_text_quote" => origin.join(section(origin, part).lines().map(|line| format!("> {line}")), "\n"),
        "rich_text_list" => {
            // Four spaces would begin code, unless the outer lists are there, as they are in what people have typed.
            let deepest = if origin == Origin::Hook { 1 } else { 8 };
            let indentation = "   ".repeat(part["indent"].as_u64().unwrap_or(0).min(deepest) as usize);
            let first = part["offset"].as_u64().unwrap_or(0).min(1_000_000) + 1;
            let item = |(item, number): (&Value, u64)| {
                let marker = if part["style"] == "ordered" { format!("{number}.") } else { "-".to_owned() };
                format!("{indentation}{marker} {}", section(origin, item).replace('\n', "\n  "))
            };
            origin.join(elements.zip(first..).map(item), "\n")
        }
        "rich_text_section" => section(origin, part),
        _ if origin == Origin::Hook && elements.len() == 0 => elements::render(part),
        _ => section(origin, part),
    }
}

fn section(origin: Origin, section: &Value) -> String {
    let markdown = run(origin, section, true);
    let touches = |pair: &[Value]| {
        pair.iter().any(|it| it["style"].is_object())
            && !words(origin, &pair[0]).ends_with(char::is_whitespace)
            && !words(origin, &pair[1]).starts_with(char::is_whitespace)
    };
    if origin == Origin::Hook || !origin.items(&section["elements"]).as_slice().windows(2).any(touches) {
        return markdown;
    }
    // People begin and end a style anywhere, also where its marks would show.
    write::simplest(markdown, run(origin, section, false))
}

fn run(origin: Origin, section: &Value, has_emphasis: bool) -> String {
    let elements = origin.items(&section["elements"]).as_slice();
    let is_word = |c: char| c.is_ascii_alphanumeric();
    let parts = elements.iter().enumerate().map(|(at, element)| {
        let own = words(origin, element);
        let before = at.checked_sub(1).is_some_and(|at| words(origin, &elements[at]).ends_with(is_word));
        let after = elements.get(at + 1).is_some_and(|next| words(origin, next).starts_with(is_word));
        // Emphasis cannot begin or end inside a word.
        let is_inside =
            before && !own.starts_with(char::is_whitespace) || after && !own.ends_with(char::is_whitespace);
        // Each line of a link repeats its address.
        origin
            .until_full(own.split('\n').map(|line| styled(origin, element, line, is_inside || !has_emphasis)))
            .join("\n")
    });
    origin.until_full(parts).concat().trim().to_owned()
}

fn styled(origin: Origin, element: &Value, line: &str, is_inside_word: bool) -> String {
    let content = line.trim();
    if content.is_empty() {
        return line.to_owned();
    }
    let has = |style: &str| element["style"][style] == true;
    let mut markdown = if has("code") { write::code(content) } else { quick::plain(content) };
    if element["type"] == "link"
        || origin == Origin::Hook && element["type"] != "emoji" && element["url"].is_string()
    {
        markdown = link(&markdown, &origin.text(&element["url"]));
    }
    for (style, mark) in [("italic", "_"), ("bold", "**"), ("strike", "~~")] {
        if has(style) && !is_inside_word {
            markdown = quick::emphasis(mark, &markdown);
        }
    }
    line.replacen(content, &markdown, 1)
}

/// Returns an element's text without its style.
pub(crate) fn words(origin: Origin, element: &Value) -> String {
    let field = |key: &str| origin.text(&element[key]);
    let mention = |key: &str| {
        let mention = format!("@{}", field(key));
        if origin == Origin::Hook { calls::call(&mention) } else { mention }
    };
    match element["type"].as_str().unwrap_or_default() {
        "emoji" => {
            let shortcode = format!(":{}:", field("name"));
            let toned = crate::emoji::find(&format!("{shortcode}:skin-tone-{}:", field("skin_tone")));
            toned.or_else(|| crate::emoji::find(&shortcode)).map_or(shortcode, str::to_owned)
        }
        "user" => mention("user_id"),
        "usergroup" => mention("usergroup_id"),
        "broadcast" => mention("range"),
        "channel" => format!("#{}", field("channel_id")),
        "date" => date(&field("timestamp"), &field("fallback")).unwrap_or_default(),
        "link" if field("text").is_empty() => field("url"),
        kind if origin != Origin::Hook || kind == "text" || !field("text").is_empty() => field("text"),
        _ if !element["elements"].is_null() => {
            origin.until_full(origin.items(&element["elements"]).map(|it| words(origin, it))).join(" ")
        }
        "" => origin.text(element),
        _ => {
            let name = ["value", "label", "url"].into_iter().map(field).find(|it| !it.is_empty());
            name.unwrap_or_else(|| elements::mark(&field("type"), ""))
        }
    }
}
