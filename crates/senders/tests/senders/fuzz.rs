use papo_markup::{Node, OMISSION};
use papo_senders::{Notice, Reading, TEXT_BYTES};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::{FileFailurePersistence, RngSeed};
use serde_json::{Value, json};

use crate::alerts::{firing, group};
use crate::github::{pull_request, push, release, review, run};
use crate::{links, nodes, notice};

const PIECES: &str = "*¦**¦_¦~¦~~¦`¦```¦[¦]¦(¦)¦](¦[x]¦[ ]¦\"¦.¦/¦\\¦#¦!¦ ¦ ¦ ¦ ¦q¦q¦é¦田¦<¦>¦|¦|-|-|¦\n¦\r¦\t¦-¦+¦•¦1.¦=¦:¦:smile:¦\
                      @ana¦＠all¦q@q.org¦https://q.org¦www.q.org¦<2020-06-15 12:00:00 UTC {time}>¦├─¦:in ¦INFO ¦$ ¦{¦;¦\
                      \0¦\u{1b}¦\u{85}¦\u{2028}¦\u{202e}¦\u{2060}";
/// The fields whose values a stranger may choose.
const TEXT_FIELDS: &str = "title body login ref full_name message name tag_name display_title head_branch \
                           summary description alertname env host";

/// `papo_fuzz::cases` would make these tests wait for the protocol to compile.
fn config() -> ProptestConfig {
    let config = ProptestConfig::default();
    ProptestConfig {
        rng_seed: if config.rng_seed == RngSeed::Random { RngSeed::Fixed(1) } else { config.rng_seed },
        failure_persistence: Some(Box::new(FileFailurePersistence::WithSource("proptest-regressions"))),
        ..config
    }
}

fn text() -> impl Strategy<Value = String> {
    prop::collection::vec(select(PIECES.split('¦').collect::<Vec<_>>()), 0..10)
        .prop_map(|pieces| pieces.concat())
}

fn samples() -> Vec<(Option<&'static str>, Value)> {
    let mut alert = firing("db1", 1);
    alert["annotations"]["description"] = json!("More");
    alert["generatorURL"] = json!("https://g/source");
    let mut resolved = firing("db2", 1);
    resolved["status"] = json!("resolved");
    let mut many = vec![alert.clone(); 11];
    many.push(resolved.clone());
    vec![
        (None, group(&[firing("db1", 1), firing("db2", 1), firing("db3", 1)])),
        (None, group(&[alert])),
        (None, group(&[resolved])),
        (None, group(&many)),
        (Some("pull_request"), pull_request("edited")),
        (Some("pull_request_review"), review(1, "approved")),
        (Some("push"), push(6)),
        (Some("release"), release()),
        (Some("workflow_run"), run("failure")),
    ]
}

/// Replaces the texts of the fields for which `new_text` returns one.
fn replace(value: &mut Value, new_text: &mut impl FnMut(&str) -> Option<String>) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(|item| replace(item, new_text)),
        Value::Object(fields) => {
            for (name, value) in fields {
                match value.is_string().then(|| new_text(name)).flatten() {
                    Some(text) => *value = json!(text),
                    None => replace(value, new_text),
                }
            }
        }
        _ => {}
    }
}

/// Returns the notice of a sample in which a stranger wrote all texts.
fn with_texts(event: Option<&str>, mut payload: Value, texts: &[String]) -> Notice {
    let mut texts = texts.iter().cycle();
    replace(&mut payload, &mut |field| {
        let prefix = if field == "ref" && event == Some("push") { "refs/heads/" } else { "" };
        let is_text = TEXT_FIELDS.split_whitespace().any(|name| name == field);
        is_text.then(|| format!("{prefix}{}", texts.next().unwrap()))
    });
    notice(event, &payload)
}

/// Returns the four texts, after checking that a servidor would accept them.
fn valid_texts(notice: &Notice) -> [&String; 4] {
    let Notice { english, portuguese, .. } = notice;
    let texts = [&english.message, &english.history, &portuguese.message, &portuguese.history];
    for text in texts {
        assert!(!text.trim().is_empty() && text.len() <= TEXT_BYTES, "{text}");
        assert!(!text.contains(|c: char| c.is_control() && c != '\n' || c == '\u{2028}'), "{text:?}");
    }
    texts
}

fn assert_plain(text: &str) {
    let nodes = nodes(text);
    for node in &nodes {
        match node {
            Node::Link { href, .. } => assert!(href.starts_with("https://g/"), "{text}"),
            Node::Text(shown) => assert!(!shown.contains(['😄', '*', '`']), "{text}"),
            Node::List { start: None, .. } | Node::Paragraph { .. } | Node::Quote { .. } => {}
            Node::Strong { .. } | Node::Code { .. } | Node::Break => {}
            Node::Item { children } => {
                let is_block = |node: &Node| matches!(node, Node::List { .. } | Node::Quote { .. });
                assert!(!children.iter().any(is_block), "{text}");
            }
            other => panic!("{other:?} in {text}"),
        }
    }
    assert!(nodes.iter().filter(|node| matches!(node, Node::Strong { .. })).count() <= 1, "{text}");
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn a_strangers_text_stays_text(sample in select(samples()), texts in prop::collection::vec(text(), 1..8)) {
        for text in valid_texts(&with_texts(sample.0, sample.1, &texts)) {
            assert_plain(text);
        }
    }

    #[test]
    fn a_title_is_shown_as_it_is(title in text()) {
        let mut payload = pull_request("edited");
        payload["pull_request"]["title"] = json!(title);
        let history = notice(Some("pull_request"), &payload).english.history;
        let shown: String = papo_markup::parse(&history, |_| None).iter().skip(1).map(Node::plain).collect();
        let visible = |text: &str| text.replace(|c: char| c.is_whitespace() || c.is_control() || c == '\u{202e}', "");
        prop_assume!(!history.ends_with('…'));
        prop_assert_eq!(visible(&shown), visible(&title));
    }

    #[test]
    fn an_address_makes_at_most_its_own_link(path in text()) {
        let mut payload = release();
        payload["release"]["html_url"] = json!(format!("https://g/{path}"));
        let notice = notice(Some("release"), &payload);
        let [message, ..] = valid_texts(&notice);
        assert_plain(message);
        prop_assert!(links(message).len() <= 1);
    }

    #[test]
    fn corrupted_bodies_give_a_valid_notice_or_none(
        sample in select(samples()),
        changes in prop::collection::vec(any::<(Index, u8)>(), 1..4),
    ) {
        let mut body = sample.1.to_string().into_bytes();
        for (position, byte) in changes {
            *position.get_mut(&mut body) = byte;
        }
        if let Ok(Reading::Notice(notice)) = papo_senders::read(sample.0, &body) {
            valid_texts(&notice);
        }
    }
}

#[test]
fn the_longest_texts_fit_without_losing_a_line() {
    for piece in ["q", "` ", "`", "田", "@a ", "├─ "] {
        for (event, mut payload) in samples() {
            replace(&mut payload, &mut |field| {
                let is_address = field.to_ascii_lowercase().ends_with("url");
                is_address.then(|| format!("https://g/{}", "q".repeat(4000)))
            });
            let texts =
                [piece.repeat(2000), format!("q{}", piece.repeat(2000)), format!("é{}", piece.repeat(2000))];
            for text in valid_texts(&with_texts(event, payload, &texts)) {
                assert!(!text.ends_with(OMISSION), "{text}");
                assert_plain(text);
            }
        }
    }
}
