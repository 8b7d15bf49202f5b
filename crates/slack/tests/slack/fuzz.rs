use papo_markup::OMISSION;
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_protocol::wire::text::check_message;
use papo_slack::Message;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use crate::{links, read, shown};

/// What may be in a line of literal text.
pub(crate) const MARKS: &str = "*¦**¦_¦~¦~~¦`¦```¦[¦]¦(¦)¦](¦\"¦.¦/¦\\¦#¦!¦ ¦ ¦ ¦q¦q¦é¦田";
pub(crate) const SYNTAX: &str = "<¦>¦|¦&amp;¦&lt;¦&gt;¦\n¦\n¦\r¦\t¦    ¦- ¦^¦@¦\0¦\u{1b}¦\u{1b}[¦\u{1b}]¦\u{2028}¦\u{a0}¦\
                      https://q.org¦<https://q.org|¦<!date^¦<!here>¦<@¦9¦good";
const NAMES: &str = "@all¦ @ana ¦＠all¦@¦\n¦\n¦\t¦    ¦|¦\n|-|-|\n¦;\n¦ {\n¦&lt;¦>¦q@q.org¦https://q.org/¦<https://q.org|¦\0¦\u{2060}¦\u{fdd0}¦\u{fdd3}";
const KEYS: &str = "text type attachments blocks elements fields title title_link value url color style bold \
                    fallback actions accessory image_url mrkdwn offset indent timestamp rows options body range";
const TYPES: &str = "header section context actions image divider markdown plain_text rich_text rich_text_list \
                     rich_text_quote rich_text_preformatted link date emoji table card button raw_text broadcast later";

pub(crate) fn config(cases: u32) -> ProptestConfig {
    let config = papo_fuzz::cases(cases);
    let rng_seed = if config.rng_seed == RngSeed::Random { RngSeed::Fixed(1) } else { config.rng_seed };
    ProptestConfig { rng_seed, ..config }
}

pub(crate) fn text(pieces: &[&'static str]) -> impl Strategy<Value = String> + use<> {
    let pieces: Vec<_> = pieces.iter().flat_map(|list| list.split('¦')).collect();
    prop::collection::vec(select(pieces), 0..24).prop_map(|pieces| pieces.concat())
}

fn word(words: &'static str) -> impl Strategy<Value = String> {
    select(words.split_whitespace().collect::<Vec<_>>()).prop_map(str::to_owned)
}

pub(crate) fn value() -> impl Strategy<Value = Value> {
    let leaf = prop_oneof![
        4 => text(&[MARKS, SYNTAX]).prop_map(Value::from),
        1 => any::<i64>().prop_map(Value::from),
        1 => any::<Option<bool>>().prop_map(Value::from),
    ];
    leaf.prop_recursive(5, 64, 6, |inner| {
        let object = (word(TYPES), prop::collection::vec((word(KEYS), inner.clone()), 0..6));
        let object = object.prop_map(|(kind, fields)| {
            let shared = fields.first().map(|(_, value)| ("elements".to_owned(), value.clone()));
            fields.into_iter().chain(shared).chain([("type".to_owned(), kind.into())]).collect::<Value>()
        });
        prop_oneof![3 => object, 1 => prop::collection::vec(inner, 0..4).prop_map(Value::from)]
    })
}

/// A servidor must accept every message, unchanged.
fn check(body: &[u8]) {
    let Ok(Message { text, color, .. }) = Message::read(body) else { return };
    assert_eq!(check_message(&text).as_ref(), Ok(&text));
    assert!(!text.trim().is_empty());
    assert!(color.is_none_or(|color| color.len() == 7 && u32::from_str_radix(&color[1..], 16).is_ok()));
}

proptest! {
    #![proptest_config(config(500))]

    #[test]
    fn any_payload_gives_a_valid_message_or_an_error(text in text(&[MARKS, SYNTAX]), parts in value()) {
        check(json!({ "text": text }).to_string().as_bytes());
        check(json!({ "blocks": parts, "attachments": parts }).to_string().as_bytes());
        check(json!({ "fields": parts, "color": parts, "title": text }).to_string().as_bytes());
    }

    #[test]
    fn corrupted_bodies_give_a_valid_message_or_an_error(corruptions in papo_fuzz::corruptions()) {
        let (body, donor) = (include_bytes!("payloads/alertmanager-template.json"), include_bytes!("payloads/grafana-blocks.json"));
        check(&papo_fuzz::corrupted(body, donor, &corruptions));
    }

    #[test]
    fn any_form_gives_a_valid_message_or_an_error(corruptions in papo_fuzz::corruptions()) {
        let form = b"a=%ff&payload={text: 'a\\ud83d\\q\n\xe9 & %22', \"Blocks\": \"[{},]\"}&text=b";
        check(&papo_fuzz::corrupted(form, form, &corruptions));
        let parts = crate::bodies::multipart(&[("payload", "{}"), ("text", "a")]);
        let _ = papo_slack::arguments(&papo_fuzz::corrupted(&parts, form, &corruptions), crate::bodies::MULTIPART);
    }

    #[test]
    fn valid_json_needs_no_repair(text in text(&[MARKS, SYNTAX, "'¦,}¦:¦u¦ud83d¦🔥"]), parts in value()) {
        let payload = json!({ "text": text, "blocks": [parts] });
        prop_assert_eq!(Value::from(papo_slack::arguments(format!("{payload:#}").as_bytes(), "").unwrap()), payload);
    }

    #[test]
    fn no_surroundings_make_a_plain_name_call(text in text(&[MARKS, NAMES, NAMES])) {
        let payload = json!({ "text": text, "link_names": false, "attachments": { "title": text, "text": text } });
        let message = read(&payload).text;
        prop_assert_eq!(crate::calls::called(&message), "", "{}", message);
    }

    #[test]
    fn no_letter_is_lost(text in text(&[MARKS, "\n¦\n¦    ¦<¦>"])) {
        let markdown = read(&json!({ "text": format!("é {text}") })).text;
        prop_assert_eq!(shown(&markdown).matches(['é', '田']).count(), 1 + text.matches(['é', '田']).count());
    }

    #[test]
    fn literal_text_is_shown_as_it_is(text in text(&[MARKS])) {
        let text = format!("q{text}");
        let expected: String = text.split_whitespace().collect();
        for payload in [json!({ "text": text, "mrkdwn": false }), json!({ "attachments": [{ "title": text }] })] {
            prop_assert_eq!(&shown(&read(&payload).text), &expected);
        }
    }

    #[test]
    fn a_title_always_has_its_link(title in text(&[MARKS])) {
        let payload = json!({ "attachments": [{ "title": title, "title_link": "https://a.org/x" }] });
        prop_assert_eq!(links(&read(&payload).text), ["https://a.org/x"]);
    }
}

proptest! {
    #![proptest_config(config(24))]

    #[test]
    fn shortening_breaks_nothing(padding in 0..64_usize, separator in select(vec![" ", "\n"])) {
        let unit = format!("*é b* <https://a.org/x|c d> `e f` https://a.org/x{separator}");
        let text = read(&json!({ "text": format!("{} {}", "q".repeat(padding), unit.repeat(300)) })).text;
        prop_assert!(text.len() <= MESSAGE_BYTES && text.contains(OMISSION));
        prop_assert!(links(&text).iter().all(|href| href == "https://a.org/x"));
        prop_assert!(!shown(&text.replace(OMISSION, "")).contains(['*', '`', '[', '(']));
    }
}

#[test]
fn the_longest_repetitions_give_a_valid_message() {
    for piece in ["*q _q ", "*_", "`q``", "```", "```\nq", "<", "<https://q.org|[", "&amp;", "\u{1b}[", "> "]
    {
        check(json!({ "text": piece.repeat(40_000 / piece.len()) }).to_string().as_bytes());
    }
}
