//! Tests of the payloads of webhooks.

mod archives;
mod block_kit;
mod bodies;
mod bots;
mod calls;
mod dates;
mod emoji;
mod fuzz;
mod layout;
mod long_messages;
mod manifests;
mod memory;
mod outgoing;
mod senders;
mod texts;
mod whole_texts;

use papo_markup::Node;
use papo_slack::Message;
use serde_json::Value;

#[track_caller]
fn read(payload: &Value) -> Message {
    Message::read(payload.to_string().as_bytes()).expect("it has a text")
}

/// Returns all nodes of a message, parents first.
fn nodes(markdown: &str) -> Vec<Node> {
    fn add(nodes: &[Node], all: &mut Vec<Node>) {
        for node in nodes {
            all.push(node.clone());
            add(node.children(), all);
        }
    }
    let mut all = Vec::new();
    add(&papo_markup::parse(markdown, |_| None), &mut all);
    all
}

/// Returns the characters that a reader sees, without whitespace.
fn shown(markdown: &str) -> String {
    let text = |node| match node {
        Node::Text(text) | Node::Code { text } | Node::Block { text, .. } => text,
        _ => String::new(),
    };
    nodes(markdown).into_iter().map(text).collect::<String>().split_whitespace().collect()
}

fn links(markdown: &str) -> Vec<String> {
    let href = |node| if let Node::Link { href, .. } = node { Some(href) } else { None };
    nodes(markdown).into_iter().filter_map(href).collect()
}
