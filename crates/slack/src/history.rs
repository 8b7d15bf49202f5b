//! The messages of an export. They are never shortened, and their mentions get names.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::angle::{Angle, decode, replace_angles};
use crate::fields::{self, Origin};
use crate::mrkdwn::{Dialect, convert};
use crate::{attachment, blocks, code, color};

/// A longer text keeps its words, but not its formatting, which takes a hundred times its size in memory.
pub const MARKDOWN_BYTES: usize = 256 << 10;
/// The keys of a message that are shown. `text` is first, because it has the labels that blocks lack.
pub const CONTENT: [&str; 3] = ["text", "blocks", "attachments"];

/// Returns the name to show after the sign `@` or `#`, for an id and the label that the text gives it, which may be empty.
pub type Names<'a> = &'a mut dyn FnMut(char, &str, &str) -> String;

/// What a message shows.
#[derive(Debug)]
pub struct Shown {
    /// Markdown without control characters. It may be empty.
    pub text: String,
    /// The first colour of an attachment, as `#rrggbb`.
    pub color: Option<String>,
    /// Whether it also had buttons, menus or other parts that need the other chat.
    pub had_widgets: bool,
    /// Whether it was too long to be formatted.
    pub is_unformatted: bool,
}

/// Reads a message of Slack.
pub fn slack(message: Value, names: Names<'_>) -> Shown {
    show(Origin::Slack, message, names)
}

/// Reads the attachments of a post of Mattermost.
pub fn mattermost(attachments: Value) -> Shown {
    let message = Value::from_iter([("attachments", attachments)]);
    show(Origin::Mattermost, message, &mut |_, id, label| {
        if label.is_empty() { id } else { label }.to_owned()
    })
}

/// Returns mrkdwn as plain text, with each address after its label.
pub fn plain(text: &str, names: Names<'_>) -> String {
    without_angles(&Resolver::new(names).text(text))
}

/// Drops control characters and the escape sequences of terminals, and ends every line with `\n`.
pub fn printable(text: &str) -> String {
    fields::printable(text, usize::MAX)
}

fn show(origin: Origin, mut message: Value, names: Names<'_>) -> Shown {
    let mut resolver = Resolver::new(names);
    for key in CONTENT {
        message.get_mut(key).into_iter().for_each(|part| resolver.walk(part));
    }
    // Beside rich text, `text` says the same.
    let has_both =
        is_rich_text(&message["blocks"]) && message["text"].as_str().is_some_and(|it| !it.is_empty());
    if has_both && resolver.has_unknown {
        message["blocks"].take();
    }
    let markdown = (resolver.bytes < MARKDOWN_BYTES).then(|| markdown(origin, &message));
    let markdown = markdown.filter(|it| it.len() < MARKDOWN_BYTES);
    let is_unformatted = markdown.is_none();
    let text = markdown.unwrap_or_else(|| {
        let mut all = Vec::new();
        for key in CONTENT.into_iter().filter(|key| !has_both || *key != "blocks") {
            collect_words(key, &message[key], &mut all);
        }
        all.join("\n")
    });
    let had_widgets = resolver.has_widgets || resolver.has_unknown && !has_both;
    Shown { text, color: first_color(origin, &message), had_widgets, is_unformatted }
}

fn first_color(origin: Origin, message: &Value) -> Option<String> {
    origin.items(&message["attachments"]).find_map(|it| color::parse(&origin.text(&it["color"])))
}

fn markdown(origin: Origin, message: &Value) -> String {
    let is_plain = message["mrkdwn"] == false || message["mrkdwn"] == "false";
    let dialect = if is_plain { Dialect::Plain } else { origin.dialect() };
    let mut top = blocks::render(origin, &message["blocks"]);
    // Beside blocks, `text` is only their summary for notifications.
    if top.is_empty() {
        top = convert(&origin.text(&message["text"]), dialect);
    }
    let all = attachment::under(origin, &top, &top, &attachment::render_all(origin, &message["attachments"]));
    if all.is_empty() { convert(&origin.text(&message["fallback"]), dialect) } else { all }
}

fn is_rich_text(blocks: &Value) -> bool {
    blocks.as_array().is_some_and(|all| !all.is_empty() && all.iter().all(|it| it["type"] == "rich_text"))
}

fn collect_words(key: &str, value: &Value, all: &mut Vec<String>) {
    const KEYS: [&str; 9] =
        ["text", "pretext", "title", "title_link", "value", "url", "image_url", "author_name", "footer"];
    match value {
        Value::String(text) if KEYS.contains(&key) => all.push(without_angles(text)),
        Value::Array(items) => items.iter().for_each(|item| collect_words(key, item, all)),
        Value::Object(fields) => fields.iter().for_each(|(key, value)| collect_words(key, value, all)),
        _ => {}
    }
}

fn without_angles(text: &str) -> String {
    let text = replace_angles(&code::as_typed(text), |angle, _| match angle {
        Angle::Text(text) | Angle::Link { address: text, label: "" } => Some(text),
        Angle::Date { text, .. } => Some(papo_markup::time::in_utc(&text)),
        Angle::Link { address, label } => Some(format!("{label} ({address})")),
    });
    printable(&decode(&text))
}

/// Rewrites a message into what a hook could have sent.
struct Resolver<'a> {
    names: Names<'a>,
    labels: BTreeMap<String, String>,
    bytes: usize,
    has_widgets: bool,
    has_unknown: bool,
}

impl<'a> Resolver<'a> {
    fn new(names: Names<'a>) -> Self {
        Self { names, labels: BTreeMap::new(), bytes: 0, has_widgets: false, has_unknown: false }
    }

    fn walk(&mut self, value: &mut Value) {
        match value {
            Value::String(text) => {
                if text.contains('<') {
                    *text = self.text(text);
                }
                self.bytes += text.len();
            }
            Value::Array(items) => items.iter_mut().for_each(|item| self.walk(item)),
            Value::Object(fields) => {
                // A forwarded message has its words twice.
                if fields.get("blocks").is_some_and(is_rich_text) && fields.contains_key("ts") {
                    fields.remove("text");
                }
                let kind = fields.get("type").and_then(Value::as_str).unwrap_or_default();
                if kind == "rich_text" {
                    return self.rich_text(value);
                }
                let widgets =
                    ["button", "buttons", "select", "picker", "input", "checkboxes", "overflow", "call"];
                self.has_widgets |=
                    widgets.iter().any(|it| kind.ends_with(it)) && !fields.contains_key("url");
                fields.values_mut().for_each(|field| self.walk(field));
            }
            _ => {}
        }
    }

    fn text(&mut self, text: &str) -> String {
        replace_angles(text, |_, inner| {
            let (target, label) = inner.split_once('|').unwrap_or((inner, ""));
            let id = target.strip_prefix(['@', '#']).or_else(|| target.strip_prefix("!subteam^"))?;
            if (1..=256).contains(&label.len()) {
                self.labels.insert(id.to_owned(), decode(label.trim_start_matches(['@', '#'])));
            }
            Some(self.mention(target.chars().next()?, id))
        })
    }

    /// The sign of a user group is `!`.
    fn mention(&mut self, sign: char, id: &str) -> String {
        let label = self.labels.get(id).map(String::as_str);
        match sign {
            '!' => format!("@{}", label.unwrap_or(id)),
            _ => format!("{sign}{}", (self.names)(sign, id, label.unwrap_or_default())),
        }
    }

    fn rich_text(&mut self, element: &mut Value) {
        if let Some(Value::Array(inner)) = element.get_mut("elements") {
            return inner.iter_mut().for_each(|it| self.rich_text(it));
        }
        let field = |key: &str| element[key].as_str().unwrap_or_default();
        self.bytes += field("text").len() + field("url").len();
        let text = match field("type") {
            "text" | "link" | "broadcast" | "date" => return,
            "user" => self.mention('@', field("user_id")),
            "channel" => self.mention('#', field("channel_id")),
            "usergroup" => self.mention('!', field("usergroup_id")),
            "color" => field("value").to_owned(),
            "emoji" => {
                let name = format!(":{}:", field("name"));
                let toned = crate::emoji::find(&format!("{name}:skin-tone-{}:", element["skin_tone"]));
                toned.or_else(|| crate::emoji::find(&name)).map_or(name, str::to_owned)
            }
            _ if !field("url").is_empty() => {
                element["type"] = "link".into();
                return;
            }
            _ => {
                self.has_unknown |= field("text").is_empty();
                return;
            }
        };
        self.bytes += text.len();
        *element = json!({ "text": text, "style": element["style"] });
    }
}
