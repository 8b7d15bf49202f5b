//! Tests of the senders' formats.

mod alerts;
mod formats;
mod fuzz;
mod github;
mod own_key;

use papo_markup::Node;
use papo_senders::{Notice, Reading};
use serde_json::Value;

#[track_caller]
fn reading(event: Option<&str>, payload: &Value) -> Reading {
    papo_senders::read(event, payload.to_string().as_bytes()).expect("the payload is valid")
}

#[track_caller]
fn notice(event: Option<&str>, payload: &Value) -> Notice {
    match reading(event, payload) {
        Reading::Notice(notice) => *notice,
        other => panic!("no notice: {other:?}"),
    }
}

/// Returns all nodes of a text, parents first. Every name is a user's.
fn nodes(markdown: &str) -> Vec<Node> {
    fn add(nodes: &[Node], all: &mut Vec<Node>) {
        for node in nodes {
            all.push(node.clone());
            add(node.children(), all);
        }
    }
    let mut all = Vec::new();
    add(&papo_markup::parse(markdown, |name| Some(name.to_owned())), &mut all);
    all
}

fn links(markdown: &str) -> Vec<String> {
    let href = |node| if let Node::Link { href, .. } = node { Some(href) } else { None };
    nodes(markdown).into_iter().filter_map(href).collect()
}
