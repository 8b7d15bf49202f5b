//! Writes our Markdown as the block of rich text that Slack adds to every message without blocks.

use papo_markup::Node;
use serde_json::{Map, Value, json};

use crate::emoji;
use crate::outgoing::{Ids, channel_links, is_block};

/// The most elements of a block. Each takes a hundred times the memory of its text.
const MAX_ELEMENTS: usize = 200;

const SECTION: &str = "rich_text_section";

/// Returns `None` for an empty text, and for one with too many elements.
pub fn to_rich_text(markdown: &str, ids: Ids<'_>) -> Option<Value> {
    let nodes = papo_markup::parse(markdown, |name| ids.mention(name));
    let mut writer = Writer { ids, parts: Vec::new(), line: Vec::new(), count: 0 };
    writer.blocks(&nodes);
    let fits = (1..=MAX_ELEMENTS).contains(&writer.count);
    fits.then(|| json!({ "type": "rich_text", "block_id": "text", "elements": writer.parts }))
}

struct Writer<'a> {
    ids: Ids<'a>,
    /// The finished sections, quotes, lists and blocks of code.
    parts: Vec<Value>,
    /// The elements of the next part.
    line: Vec<Value>,
    count: usize,
}

impl Writer<'_> {
    fn blocks(&mut self, nodes: &[Node]) {
        for node in nodes {
            match node {
                Node::Quote { children } => {
                    self.end_part(SECTION);
                    self.inlines(children, &[]);
                    self.end_part("rich_text_quote");
                }
                Node::Block { .. } | Node::Verbatim { .. } => {
                    self.end_part(SECTION);
                    self.text(&node.plain(), &[]);
                    self.end_part("rich_text_preformatted");
                }
                Node::List { .. } => {
                    self.end_part(SECTION);
                    self.list(node, 0);
                }
                _ => {
                    if is_block(node) && !self.line.is_empty() {
                        self.text("\n\n", &[]);
                    }
                    self.inline(node, &[]);
                }
            }
        }
        self.end_part(SECTION);
    }

    fn end_part(&mut self, kind: &str) {
        if !self.line.is_empty() {
            self.parts.push(json!({ "type": kind, "elements": std::mem::take(&mut self.line) }));
        }
    }

    /// Slack's lists do not nest. An inner list interrupts the outer one, which then goes on with an `offset`.
    fn list(&mut self, list: &Node, indent: usize) {
        let Node::List { start, children } = list else { return };
        let is_list = |node: &&Node| matches!(node, Node::List { .. });
        let mut offset = start.unwrap_or(1).saturating_sub(1);
        for run in children.split_inclusive(|item| item.children().iter().any(|node| is_list(&node))) {
            let mut items = Vec::new();
            for item in run {
                self.inlines(item.children().iter().filter(|node| !is_list(node)), &[]);
                items.push(json!({ "type": SECTION, "elements": std::mem::take(&mut self.line) }));
                self.count += 1;
            }
            let mut part =
                json!({ "type": "rich_text_list", "style": "bullet", "indent": indent, "elements": items });
            if start.is_some() {
                part["style"] = "ordered".into();
                part["offset"] = offset.into();
            }
            self.parts.push(part);
            offset += run.len() as u64;
            for inner in run.iter().flat_map(Node::children) {
                self.list(inner, indent + 1);
            }
        }
    }

    fn inlines<'n>(&mut self, nodes: impl IntoIterator<Item = &'n Node>, styles: &[&str]) {
        for (at, node) in nodes.into_iter().enumerate() {
            if at > 0 && (is_block(node) || matches!(node, Node::Item { .. })) {
                self.text("\n", styles);
            }
            self.inline(node, styles);
        }
    }

    fn inline(&mut self, node: &Node, styles: &[&str]) {
        let with = |style| [styles, &[style]].concat();
        match node {
            Node::Text(text) => self.prose(text, styles),
            Node::Break => self.text("\n", styles),
            Node::Rule => self.text("---", styles),
            Node::Code { text } | Node::Block { text, .. } => self.text(text, &with("code")),
            Node::Strong { children } | Node::Heading { children, .. } => {
                self.inlines(children, &with("bold"));
            }
            Node::Emphasis { children } => self.inlines(children, &with("italic")),
            Node::Strike { children } => self.inlines(children, &with("strike")),
            Node::Mention { user, .. } => self.push(mention(user), styles),
            Node::Time { timestamp, format, .. } => {
                let date = json!({ "type": "date", "timestamp": timestamp, "format": format, "fallback": node.plain() });
                self.push(date, styles);
            }
            Node::Link { href, .. } if node.plain() == *href => {
                self.push(json!({ "type": "link", "url": href }), styles);
            }
            Node::Link { href, .. } => {
                self.push(json!({ "type": "link", "url": href, "text": node.plain() }), styles);
            }
            _ => self.inlines(node.children(), styles),
        }
    }

    fn prose(&mut self, text: &str, styles: &[&str]) {
        let mut done = 0;
        for (at, name) in channel_links(text).take(papo_markup::MAX_MENTIONS) {
            if let Some(id) = (self.ids.channel)(name) {
                self.words(&text[done..at], styles);
                self.push(json!({ "type": "channel", "channel_id": id }), styles);
                done = at + 1 + name.len();
            }
        }
        self.words(&text[done..], styles);
    }

    fn words(&mut self, text: &str, styles: &[&str]) {
        let mut done = 0;
        for (at, emoji, name) in emoji::all_in(text) {
            self.text(&text[done..at], styles);
            let points: Vec<_> = emoji.chars().map(|c| format!("{:04x}", u32::from(c))).collect();
            let mut element = json!({ "type": "emoji", "name": name, "unicode": points.join("-") });
            if let Some((name, tone)) = name.split_once("::skin-tone-")
                && let Ok(tone) = tone.parse::<u8>()
            {
                element["name"] = name.into();
                element["skin_tone"] = tone.into();
            }
            self.push(element, &[]);
            done = at + emoji.len();
        }
        self.text(&text[done..], styles);
    }

    fn text(&mut self, text: &str, styles: &[&str]) {
        if let Some(last) = self.line.last_mut()
            && last["type"] == "text"
            && last.get("style") == style(styles).as_ref()
            && let Value::String(begun) = &mut last["text"]
        {
            begun.push_str(text);
        } else if !text.is_empty() {
            self.push(json!({ "type": "text", "text": text }), styles);
        }
    }

    fn push(&mut self, mut element: Value, styles: &[&str]) {
        if let Some(style) = style(styles) {
            element["style"] = style;
        }
        self.line.push(element);
        self.count += 1;
    }
}

fn style(styles: &[&str]) -> Option<Value> {
    let style: Map<_, _> = styles.iter().map(|name| ((*name).to_owned(), true.into())).collect();
    (!style.is_empty()).then(|| style.into())
}

/// `target` is what mrkdwn has between the angle brackets.
fn mention(target: &str) -> Value {
    if let Some(id) = target.strip_prefix('@') {
        json!({ "type": "user", "user_id": id })
    } else if let Some(handle) = target.strip_prefix("!subteam^") {
        json!({ "type": "usergroup", "usergroup_id": handle.split('|').next() })
    } else {
        json!({ "type": "broadcast", "range": target.trim_start_matches('!') })
    }
}
