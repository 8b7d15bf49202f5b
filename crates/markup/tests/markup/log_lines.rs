//! The web app's tests read the same examples.

use papo_markup::{Node, parse};
use serde_json::Value;

use crate::find;

fn examples(kind: &str) -> Vec<String> {
    let all: Value = serde_json::from_str(include_str!("log_lines.json")).expect("it is JSON");
    let examples: Vec<Vec<String>> =
        serde_json::from_value(all[kind].clone()).expect("each is a list of lines");
    examples.iter().flat_map(|lines| [lines.join("\n"), lines.join("\r\n")]).collect()
}

#[test]
fn a_log_is_one_block_of_code_and_the_remarks_around_it_are_not() {
    for log in examples("logs") {
        let alone = parse(&log, find);
        assert!(matches!(alone[..], [Node::Verbatim { .. }]), "{log}\n{alone:?}");
        let tree = parse(&format!("@ana look at this:\n{log}\nAny idea?"), find);
        assert!(
            matches!(tree[..], [Node::Paragraph { .. }, Node::Verbatim { .. }, Node::Paragraph { .. }]),
            "{log}\n{tree:?}"
        );
    }
}

#[test]
fn agendas_copied_chats_and_talk_about_logs_stay_text() {
    for text in examples("texts") {
        assert!(!parse(&text, find).iter().any(|node| matches!(node, Node::Verbatim { .. })), "{text}");
    }
}
