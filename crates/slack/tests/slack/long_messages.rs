//! Messages in several parts, their sources, and streams.

use papo_markup::{OMISSION, mentions};
use papo_protocol::wire::Service;
use papo_protocol::wire::text::check_message;
use papo_slack::{IdNames, LongMessage, Source, journal};
use proptest::prelude::*;
use serde_json::{Map, Value, json};

use crate::fuzz::config;

fn arguments(payload: &Value) -> Map<String, Value> {
    papo_slack::arguments(payload.to_string().as_bytes(), "").unwrap()
}

/// Also checks that a servidor takes each part, and what goes beside it.
fn long(payload: &Value) -> LongMessage {
    let mut arguments = arguments(payload);
    papo_slack::layout::identify(&mut arguments);
    let message = LongMessage::read(&arguments, &IdNames::default()).unwrap();
    for (number, part) in message.parts.iter().enumerate() {
        check_message(&part.text).unwrap();
        let mut request = json!(message.beside(part, (number > 0).then_some("1.5")).0);
        request["session"] = "s".into();
        papo_protocol::wire::json::request(Service::parse("controls").unwrap(), request.as_object().unwrap())
            .unwrap();
    }
    message
}

fn parts(markdown: &str) -> Vec<String> {
    let texts: Vec<_> =
        long(&json!({ "markdown_text": markdown })).parts.into_iter().map(|part| part.text).collect();
    assert!(texts.len() > 1);
    texts
}

#[test]
fn a_text_is_divided_at_good_places_and_what_is_open_there_is_opened_again() {
    for (opening, unit, separator, closing) in [
        ("", "One line.\nAnother line.", "\n\n", ""),
        ("", "日本語の文章です。", "", ""),
        ("", "[a long label](https://a.org/x)", " ", ""),
        ("**", "some bold words.", " ", "**"),
        ("```rust\n", "    let x = 1;", "\n", "\n```"),
        ("| a | b |\n|---|---|\n", "| one | two |", "\n", ""),
    ] {
        let with = |count| format!("{opening}{}{closing}", vec![unit; count].join(separator));
        let parts = parts(&with(1200));
        assert!(parts.iter().all(|part| *part == with(part.matches(unit).count())), "{unit}");
        assert_eq!(parts.concat().matches(unit).count(), 1200);
    }
}

#[test]
fn each_person_is_called_by_one_part() {
    let parts = parts(&format!("<@ana> {} <@ana> <@anabel>", "word ".repeat(2000)));
    let called =
        |part: &String| mentions(part, |typed| ["ana", "anabel"].into_iter().find(|name| *name == typed));
    assert_eq!(parts.iter().map(called).collect::<Vec<_>>(), [["ana"], ["anabel"]]);
}

#[test]
fn only_more_than_slack_takes_is_cut() {
    for (count, is_cut) in [(40_000, false), (60_000, true)] {
        let text = "語".repeat(count);
        for payload in [
            json!({ "text": text }),
            json!({ "attachments": vec![json!({ "text": &text[..count * 3 / 20] }); 20] }),
        ] {
            let message = long(&payload);
            let shown = message.text();
            assert_eq!(
                [message.is_cut, shown.ends_with(OMISSION), shown.matches('語').count() < count],
                [is_cut; 3]
            );
        }
    }
}

#[test]
fn buttons_stay_last_and_a_press_brings_the_whole_message() {
    let mut blocks =
        vec![json!({ "type": "section", "text": { "type": "mrkdwn", "text": "word ".repeat(590) } }); 5];
    blocks.push(json!({ "type": "actions", "elements": [{ "type": "button", "text": "Go" }] }));
    let message = long(&json!({ "text": "summary", "blocks": blocks }));
    let shapes: Vec<_> =
        message.parts.iter().map(|part| (part.layout.blocks.len(), part.has_elements())).collect();
    assert_eq!(shapes, [(2, false), (2, false), (2, true)]);
    let source = Source::parse(message.beside(&message.parts[2], Some("1.5")).0.source().unwrap());
    let mut shown = json!({ "ts": "1.7" });
    source.add_to(&mut shown);
    assert_eq!(shown, json!({ "ts": "1.7" }));
    source.add_to_pressed(&mut shown);
    assert_eq!(
        json!([shown["ts"], shown["text"], shown["blocks"][5]["type"]]),
        json!(["1.5", "summary", "actions"])
    );
}

#[test]
fn the_label_of_a_button_does_not_come_back_as_text() {
    let message =
        long(&json!({ "blocks": [{ "type": "actions", "elements": [{ "type": "button", "text": "Go" }] }] }));
    for add in [Source::add_to, Source::add_to_pressed] {
        let mut shown = json!({ "text": message.text() });
        add(&message.source, &mut shown);
        assert_eq!(shown["text"], "");
    }
}

#[test]
fn an_update_keeps_what_slack_keeps() {
    let metadata = json!({ "event_type": "t", "event_payload": { "userId": 1 } });
    let blocks = json!([{ "type": "section", "text": "b" }]);
    let old = long(
        &json!({ "text": "a", "blocks": blocks, "attachments": [{ "text": "c" }], "metadata": metadata }),
    );
    for (update, text, has_metadata) in [
        (json!({ "text": "new" }), "new\n\nc", true),
        (json!({ "text": "new", "attachments": "[]" }), "new", true),
        (json!({ "attachments": [{ "text": "new" }] }), "b\n\nnew", true),
        (json!({ "blocks": [] }), "a\n\nc", true),
        (json!({ "metadata": {} }), "b\n\nc", false),
    ] {
        let mut completed = arguments(&update);
        Source::parse(&old.source.to_json(None)).complete(&mut completed, None);
        let new = long(&completed.into());
        let mut shown = json!({});
        new.source.add_to(&mut shown);
        assert_eq!((&*new.text(), shown["metadata"] == metadata), (text, has_metadata), "{update}");
    }
}

fn streamed(calls: impl IntoIterator<Item = Value>) -> LongMessage {
    let lines = (0..).zip(calls).map(|(id, call)| journal::line(id, &arguments(&call)).unwrap());
    long(&journal::message(&lines.collect::<String>()))
}

#[test]
fn a_stream_may_be_cut_anywhere() {
    let text = "Hi <@ana>, **see**\n\n```\n  a  b\n```\n[it](https://a.org)";
    let message = streamed(text.chars().map(|letter| json!({ "markdown_text": letter })));
    assert_eq!(message.text(), text.replace("<@ana>", "@ana"));
    assert!(message.source.is_plain());
}

#[test]
fn a_task_changes_in_its_place_and_final_blocks_follow_the_text() {
    let task = |status| json!({ "type": "task_update", "id": "1", "title": "Search", "status": status });
    let message = streamed([
        json!({ "chunks": [task("pending"), { "type": "markdown_text", "text": "Fo" }] }),
        json!({ "chunks": [task("complete")] }),
        json!({ "markdown_text": "und", "blocks": [{ "type": "section", "text": "End" }] }),
    ]);
    assert_eq!(message.text(), "✅ Search\n\nFound\n\nEnd");
    assert_eq!(journal::line(1, &arguments(&json!({ "chunks": [{ "type": "other" }] }))), None);
}

#[test]
fn the_details_and_the_output_of_a_task_are_appended() {
    let update = |details: &str, output: Option<&str>| {
        let task = json!({
            "type": "task_update", "id": "1", "title": "Build", "status": "complete", "details": details, "output": output,
        });
        json!({ "chunks": [task] })
    };
    let message =
        streamed([update("The build ", Some("3 ")), update("has ", None), update("passed.", Some("tests"))]);
    assert_eq!(message.text(), "✅ Build\n> The build has passed.\n> 3 tests");
}

proptest! {
    #![proptest_config(config(12))]

    #[test]
    fn no_letter_is_lost(unit in "(田{1,40}|[*_`~> \n|@]|```\n|\\*\\*|@q| https://a\\.org ){5,30}田") {
        let text = unit.repeat(18_000 / unit.len());
        let shown = long(&json!({ "text": text })).text();
        prop_assert!(shown.matches('田').count() >= text.matches('田').count() && !shown.contains(OMISSION));
    }
}
