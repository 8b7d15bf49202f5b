//! The Markdown of a message.

use std::panic::AssertUnwindSafe;

use maud::{Markup, html};
use papo_markup::{Align, Node};
use papo_protocol::log::Index;
use papo_service::contain_panic;

use super::files::address;
use super::{ROOT, Site};
use crate::mentions::Meant;
use crate::model::Message;

impl Site<'_> {
    pub(super) fn text(self, message: &Message, markdown: &str) -> Markup {
        // A mention carries the index of its person, and nothing if it calls several.
        let index = |meant| if let Meant::Person(index) = meant { index.to_string() } else { String::new() };
        let parse = || papo_markup::parse(markdown, |word| message.mentions.find(word).map(index));
        let as_typed = || vec![Node::Text(markdown.to_owned())];
        let tree = contain_panic("markdown", AssertUnwindSafe(parse)).unwrap_or_else(as_typed);
        html! {
            div.text dir="auto" { (self.nodes(&tree)) }
        }
    }

    fn nodes(self, nodes: &[Node]) -> Markup {
        html! {
            @for node in nodes { (self.node(node)) }
        }
    }

    fn node(self, node: &Node) -> Markup {
        let inner = || self.nodes(node.children());
        match node {
            Node::Paragraph { .. } => html! { p { (inner()) } },
            Node::Quote { .. } => html! { blockquote { (inner()) } },
            Node::Heading { .. } => html! { h3 { (inner()) } },
            Node::List { start: Some(start), .. } => html! { ol start=(start) { (inner()) } },
            Node::List { start: None, .. } => html! { ul { (inner()) } },
            Node::Item { .. } => html! { li { (inner()) } },
            Node::Task { done, .. } => html! { @if *done { "☑ " } @else { "☐ " } },
            Node::Table { align, children } => self.table(align, children),
            Node::Cell { .. } | Node::Time { .. } => inner(),
            Node::Verbatim { children } => self.verbatim(children),
            Node::Strong { .. } => html! { strong { (inner()) } },
            Node::Emphasis { .. } => html! { em { (inner()) } },
            Node::Strike { .. } => html! { s { (inner()) } },
            Node::Link { href, children } => {
                let is_bare = matches!(&children[..], [Node::Text(label)] if href.ends_with(label));
                html! { a.labelled[!is_bare] href=(href) { (inner()) } }
            }
            Node::Code { text } => html! { code { (text) } },
            Node::Block { text, .. } => html! { pre { code { (text) } } },
            Node::Mention { user, text } => {
                user.parse().map_or_else(|_| html! { bdi.mention { (text) } }, |index| self.mention(index))
            }
            Node::Break => html! { br; },
            Node::Rule => html! { hr; },
            Node::Text(text) => self.with_custom_emoji(text),
        }
    }

    /// Shows the present name, as the chat does. Somebody else may have the typed one by now.
    fn mention(self, person: Index) -> Markup {
        let account = self.contents.people[&person].name.as_deref().unwrap_or_default();
        html! { bdi.mention title={ "@" (account) } { "@" (self.name(person)) } }
    }

    /// Names stay as they were typed, so that columns line up.
    fn verbatim(self, paragraphs: &[Node]) -> Markup {
        html! {
            div.verbatim {
                @for node in paragraphs.iter().flat_map(Node::children) {
                    @if let Node::Mention { text, .. } = node { bdi.mention { (text) } } @else { (self.node(node)) }
                }
            }
        }
    }

    fn table(self, align: &[Align], rows: &[Node]) -> Markup {
        let class = |column: usize| match align.get(column) {
            Some(Align::Center) => Some("center"),
            Some(Align::End) => Some("end"),
            Some(Align::Start) | None => None,
        };
        html! {
            table {
                @for (position, row) in rows.iter().enumerate() {
                    @let cells = row.children().iter().filter(|node| matches!(node, Node::Cell { .. }));
                    tr {
                        @for (column, cell) in cells.enumerate() {
                            @if position == 0 && !align.is_empty() {
                                th class=[class(column)] { (self.node(cell)) }
                            } @else {
                                td class=[class(column)] { (self.node(cell)) }
                            }
                        }
                    }
                }
            }
        }
    }

    pub(super) fn with_custom_emoji(self, text: &str) -> Markup {
        let mut found = Vec::new();
        let mut end = 0;
        for (start, _) in text.match_indices(':') {
            if start >= end
                && let Some((name, _)) = text[start + 1..].split_once(':')
                && let Some(path) = self.contents.emoji.get(name)
            {
                let before = &text[end..start];
                end = start + name.len() + "::".len();
                found.push((before, &text[start..end], path));
            }
        }
        html! {
            @for (before, shortcode, path) in found {
                (before)
                img.emoji src=(address(ROOT, path)) alt=(shortcode);
            }
            (text[end..])
        }
    }
}
