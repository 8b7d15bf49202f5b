//! The parts of a `rich_text` block, whose texts are literal and carry their style beside them.

mod reading;
mod runs;
mod writer;

use papo_markup::{time, write};
use serde_json::Value;

use self::runs::Run;
use self::writer::Margin;
use crate::fields::Origin;
use crate::{calls, date, elements};

pub(crate) fn render(origin: Origin, part: &Value) -> String {
    let elements = origin.items(&part["elements"]);
    match part["type"].as_str().unwrap_or_default() {
        "rich_text_preformatted" => {
            match origin.until_full(elements.map(|it| words(origin, it))).concat().trim_matches('\n') {
                code if code.trim().is_empty() => String::new(),
                code => write::code_block(&time::in_utc(&without_calls(origin, code)), ""),
            }
        }
        "rich_text_quote" => section(origin, part, Margin { first: "> ", others: "> " }),
        "rich_text_list" => {
            // Four spaces would begin code, unless the outer lists are there, as they are in what people have typed.
            let deepest = if origin == Origin::Hook { 1 } else { 8 };
            let indentation = "   ".repeat(part["indent"].as_u64().unwrap_or(0).min(deepest) as usize);
            let first = part["offset"].as_u64().unwrap_or(0).min(1_000_000) + 1;
            let item = |(item, number): (&Value, u64)| {
                let first = if part["style"] == "ordered" { format!("{number}. ") } else { "- ".to_owned() };
                let item = section(origin, item, Margin { first: &first, others: &" ".repeat(first.len()) });
                origin.until_full(item.lines().map(|line| format!("{indentation}{line}"))).join("\n")
            };
            origin.join(elements.zip(first..).map(item), "\n")
        }
        "rich_text_section" => section(origin, part, Margin::default()),
        _ if origin == Origin::Hook && elements.len() == 0 => elements::render(part),
        _ => section(origin, part, Margin::default()),
    }
}

fn section(origin: Origin, section: &Value, margin: Margin<'_>) -> String {
    let elements = origin.items(&section["elements"]);
    let text = |element: &Value| {
        let words = words(origin, element);
        if element["style"]["code"] == true { without_calls(origin, &words) } else { words }
    };
    let texts = origin.until_full(elements.clone().map(text));
    let addresses: Vec<_> = elements.clone().take(texts.len()).map(|it| address(origin, it)).collect();
    let runs = elements
        .zip(&texts)
        .zip(&addresses)
        .map(|((element, text), address)| Run::new(element, text, address));
    writer::write(origin, &runs.collect::<Vec<_>>(), margin)
}

/// Code calls nobody. An import has no tags, and uses one of their characters for the names that it fills in later.
fn without_calls(origin: Origin, code: &str) -> String {
    if origin == Origin::Hook { calls::without_tags(code) } else { code.to_owned() }
}

/// Where an element leads. It is empty for one that is no link.
fn address(origin: Origin, element: &Value) -> String {
    let kind = &element["type"];
    let is_link = kind == "link" || kind == "date" || origin == Origin::Hook && kind != "emoji";
    if is_link { origin.text(&element["url"]) } else { String::new() }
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
        "date" => date::of_element(origin, element),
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
