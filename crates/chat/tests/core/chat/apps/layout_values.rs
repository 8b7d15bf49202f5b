//! Which layouts a bot may send, and which values people may enter there.

use papo_protocol::layout::Problem::{self, Format, Length, Missing, NoElement, NotOffered, Range, TooMany};
use papo_protocol::layout::{Block, Layout, Occasion, Values};
use serde_json::{Value, json};

const PRESS: Occasion<'_> = Occasion::Action { block_id: "row", action_id: "go" };

/// A required input with the element, and a row with a button and a menu of actions.
fn form(mut element: Value) -> Layout {
    element["action_id"] = "answer".into();
    let more = json!({ "type": "overflow", "action_id": "more", "options": options() });
    let blocks = json!([
        { "type": "input", "block_id": "question", "label": "Which?", "element": element },
        { "type": "actions", "block_id": "row", "elements": [{ "type": "button", "action_id": "go", "confirm": {} }, more] },
    ]);
    Layout::parse(&blocks.to_string()).expect("it is valid")
}

fn options() -> Value {
    json!([{ "label": "A", "value": "a" }, { "label": "B", "value": "b" }])
}

fn problem(layout: &Layout, answer: &[&str], occasion: Occasion<'_>) -> Option<Problem> {
    let values = Values::parse(&json!({ "question": { "answer": answer } }).to_string()).unwrap();
    layout.check_values(&values, occasion).err().map(|invalid| invalid.problem)
}

#[test]
fn what_is_typed_must_be_complete_only_when_it_is_submitted() {
    let text = json!({ "type": "text", "min_length": 2, "max_length": 3 });
    let whole = json!({ "type": "number", "min": "-1", "max": "10" });
    for (element, right, wrong, expected) in [
        (&text, "🌮🌮🌮", "abcd", Length),
        (&text, "ab", "é", Length),
        (&text, " a", "  ", Missing),
        (&whole, "10", "11", Range),
        (&whole, "-1", "-2", Range),
        (&whole, "0", "1.5", Format),
        (&json!({ "type": "number", "decimal": true }), "1.5", "NaN", Format),
        (&json!({ "type": "email" }), "ana@example.org", "ana@", Format),
        (&json!({ "type": "url" }), "https://example.org", "example.org", Format),
    ] {
        let layout = form(element.clone());
        assert_eq!(problem(&layout, &[right], Occasion::Submit), None, "{right}");
        assert_eq!(problem(&layout, &[wrong], Occasion::Submit), Some(expected), "{wrong}");
        assert_eq!(problem(&layout, &[wrong], PRESS), None, "{wrong}");
    }
}

#[test]
fn what_an_element_does_not_offer_is_always_refused() {
    for (element, right, wrong) in [
        (json!({ "type": "select", "options": options() }), "a", "A"),
        (json!({ "type": "external" }), r#"{"label":"A","value":"a"}"#, "a"),
        (json!({ "type": "conversations", "include": ["people"] }), "@ana", "#ops"),
        (json!({ "type": "conversations" }), "#ops", "é"),
        (json!({ "type": "date" }), "2028-02-29", "2027-02-29"),
        (json!({ "type": "time" }), "09:30", "0930"),
        (json!({ "type": "datetime" }), "1800000000", "1800000000000"),
    ] {
        let layout = form(element);
        for occasion in [Occasion::Submit, PRESS] {
            assert_eq!(problem(&layout, &[right], occasion), None, "{right}");
            assert_eq!(problem(&layout, &[wrong], occasion), Some(NotOffered), "{wrong}");
        }
    }
}

#[test]
fn an_element_takes_no_more_choices_than_it_says() {
    let of = |kind: &str| form(json!({ "type": kind, "options": options() }));
    assert_eq!(problem(&of("checkboxes"), &["a", "b"], PRESS), None);
    assert_eq!(problem(&of("checkboxes"), &["a", "a"], PRESS), Some(TooMany));
    assert_eq!(problem(&of("select"), &["a", "b"], PRESS), Some(TooMany));
    let two = form(json!({ "type": "conversations", "multiple": true, "max_choices": 2 }));
    assert_eq!(problem(&two, &["@a", "@b"], PRESS), None);
    assert_eq!(problem(&two, &["@a", "@b", "@c"], PRESS), Some(TooMany));
}

#[test]
fn an_absent_element_has_its_initial_value_and_an_emptied_one_has_none() {
    let layout = form(json!({ "type": "conversations", "initial": ["#ops"] }));
    let mut values = Values::default();
    assert_eq!(layout.check_values(&values, Occasion::Submit), Ok(()));
    assert_eq!(layout.completed(&values).to_json(), r##"{"question":{"answer":["#ops"]}}"##);

    values.set("question", "answer", Vec::new());
    let invalid = layout.check_values(&values, Occasion::Submit).unwrap_err();
    assert_eq!((invalid.block_id.as_str(), invalid.problem), ("question", Missing));
}

#[test]
fn an_action_needs_an_element_that_sends_one() {
    let layout = form(json!({ "type": "text" }));
    let act = |block_id, action_id| problem(&layout, &[], Occasion::Action { block_id, action_id });
    assert_eq!(act("question", "answer"), Some(NoElement));
    assert_eq!(act("question", "go"), Some(NoElement));
    assert_eq!(act("row", "more"), Some(Missing));
    assert_eq!(problem(&Layout::default(), &["invented"], Occasion::Submit), Some(NoElement));
}

#[test]
fn a_faulty_layout_is_refused_with_its_cause() {
    let row = |elements: Value| json!([{ "type": "actions", "elements": elements }]);
    let button = json!({ "type": "button", "action_id": "go" });
    for (blocks, cause) in [
        (json!([["header", "Hello"]]), "JSON text"),
        (json!([{ "type": "map" }]), "known types"),
        (json!(vec![json!({ "type": "divider" }); 201]), "200 blocks"),
        (json!([{ "type": "attachment", "color": "url(x)" }]), "colours"),
        (json!([{ "type": "section", "text": { "markdown": "a".repeat(50_000) } }]), "48 KiB"),
        (row(json!([button, button])), "own pair"),
        (row(json!([{ "type": "button", "action_id": "go", "url": "javascript:go()" }])), "`url`"),
        (row(json!([{ "type": "select", "action_id": "go", "initial": ["a"] }])), "`initial`"),
    ] {
        let invalid = Layout::parse(&blocks.to_string()).unwrap_err();
        assert!(invalid.english.contains(cause), "{cause}: {}", invalid.english);
    }
}

#[test]
fn a_client_reads_a_layout_and_skips_the_blocks_of_later_releases() {
    let layout = form(json!({ "type": "text" }));
    assert_eq!(rmp_serde::from_slice::<Layout>(&rmp_serde::to_vec_named(&layout).unwrap()).unwrap(), layout);
    let later: Layout = serde_json::from_str(r#"[{"type":"map","zoom":1},{"type":"divider"}]"#).unwrap();
    assert_eq!(later.blocks, [Block::Unknown, Block::Divider]);
}
