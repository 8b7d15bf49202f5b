//! Chooses the link of a message that gets a preview.

use papo_markup::Node;

use crate::operation::AddPreview;

/// These mark the addresses of a Papo, under whichever name it is reached. Such addresses hold secrets, and have no title of their own.
const OF_A_CHAT: [&str; 7] =
    ["#/", "#convite=", "#email=", "#parar=", "/api/v1/", "/api/upload/", "/hooks/hook_"];

/// Returns the first link to a web page, outside code.
pub fn first_link(text: &str) -> Option<String> {
    first_in(&papo_markup::parse(text, |_| None)).map(str::to_owned)
}

fn first_in(nodes: &[Node]) -> Option<&str> {
    nodes.iter().find_map(|node| match node {
        Node::Link { href, .. } => is_page(href).then_some(href.as_str()),
        Node::Verbatim { .. } => None,
        _ => first_in(node.children()),
    })
}

fn is_page(href: &str) -> bool {
    href.get(..4).is_some_and(|start| start.eq_ignore_ascii_case("http"))
        && href.len() <= AddPreview::ADDRESS_BYTES
        && !OF_A_CHAT.iter().any(|mark| href.contains(mark))
}
