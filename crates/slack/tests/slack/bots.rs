use std::collections::BTreeSet;

use papo_protocol::Control;
use papo_protocol::wire::Service;
use papo_slack::{IdNames, Interactive, LongMessage, Message, mentioned_ids, replace_ids};
use proptest::prelude::*;
use proptest::sample::select;
use serde_json::{Map, Value, json};

use crate::fuzz::{config, value};

fn arguments(payload: &Value) -> Map<String, Value> {
    papo_slack::arguments(payload.to_string().as_bytes(), "").unwrap()
}

fn stored_blocks(arguments: &Map<String, Value>) -> Option<String> {
    let mut identified = arguments.clone();
    papo_slack::layout::identify(&mut identified);
    let message = LongMessage::read(&identified, &IdNames::default())?;
    message.beside(&message.parts[0], None).0.source().map(str::to_owned)
}

/// Also checks that a servidor takes the result, and that a press can name each control.
fn interactive(payload: &Value) -> Option<Interactive> {
    let found = Interactive::from_arguments(&arguments(payload))?;
    let request = json!({
        "session": "s", "target": 1, "controls": json!(found.controls).to_string(), "caption": found.caption,
    });
    papo_protocol::wire::json::request(Service::parse("controls").unwrap(), request.as_object().unwrap())
        .unwrap();
    let ids: BTreeSet<_> = found.controls.iter().map(|it| (&it.block_id, &it.action_id)).collect();
    assert_eq!(ids.len(), found.controls.len());
    Some(found)
}

fn button(label: &str) -> Value {
    json!({ "type": "button", "text": { "type": "plain_text", "text": label } })
}

fn row(elements: &[Value]) -> Value {
    json!({ "blocks": [{ "type": "actions", "elements": elements }] })
}

#[test]
fn an_id_mentions_its_owner_whatever_the_label_says() {
    let rich = json!({ "type": "rich_text_section", "elements": [{ "type": "user", "user_id": "U0AB" }] });
    for name in [
        "ana",
        "Ana Lima",
        "R&D <ops>",
        "a|b",
        "_ana",
        "a_b_c",
        "d'Ávila (TI)",
        "ana@a.org",
        "田中",
        "🎉",
        "&lt;",
    ] {
        for payload in [
            json!({ "text": "*hi <@U0AB|bia>*, ok" }),
            json!({ "markdown_text": "hi <@U0AB>" }),
            json!({ "attachments": [{ "fields": [{ "title": "Who", "value": "<@U0AB>" }] }] }),
            json!({ "blocks": [{ "type": "rich_text", "elements": [rich] }] }),
        ] {
            let mut arguments = arguments(&payload);
            assert_eq!(Vec::from_iter(mentioned_ids(&arguments)), ["U0AB"]);
            replace_ids(&mut arguments, &|_| Some(name.to_owned()));
            let text = Message::read(&serde_json::to_vec(&arguments).unwrap()).unwrap().text;
            assert_eq!(
                papo_markup::mentions(&text, |typed| [name, "bia"].into_iter().find(|it| *it == typed)),
                [name],
                "{text}"
            );
        }
    }
}

#[test]
fn the_data_of_controls_and_unknown_ids_stay() {
    let mut payload = row(&[json!({ "type": "button", "value": "<#C1>", "action_id": "<@U1>" })]);
    payload["text"] = "<#C1|old> <@U2|bia> <@ana>".into();
    let mut arguments = arguments(&payload);
    assert_eq!(Vec::from_iter(mentioned_ids(&arguments)), ["C1", "U2"]);
    replace_ids(&mut arguments, &|id| (id != "U2").then(|| "geral".to_owned()));
    assert_eq!(arguments["blocks"], payload["blocks"]);
    assert_eq!(Interactive::from_arguments(&arguments).unwrap().caption, "#geral @bia @ana");
}

#[test]
fn buttons_and_menus_become_controls_and_leave_the_caption() {
    let option = json!({ "text": { "text": "One" }, "value": "1" });
    let payload = json!({
        "text": "summary",
        "blocks": [
            { "type": "section", "text": { "type": "mrkdwn", "text": "*api*\nby <@ana>" }, "accessory": button(":tada: Go") },
            { "type": "actions", "block_id": "block-1", "elements": [
                { "type": "button", "text": "No", "action_id": "a", "value": "v", "style": "danger", "confirm": { "title": "Sure?" } },
                { "type": "static_select", "action_id": "a", "placeholder": "Pick", "option_groups": [{ "options": [option] }], "initial_option": option },
                { "type": "button", "text": "Log", "url": "https://a.org" },
                { "type": "datepicker" },
            ] },
        ],
        "attachments": [{ "blocks": [{ "type": "actions", "elements": [{ "type": "overflow", "options": [option] }] }] }],
    });
    let found = interactive(&payload).unwrap();
    let options = json!([{ "label": "One", "value": "1" }]);
    let expected = json!([
        { "block_id": "block-2", "action_id": "action-1", "label": "🎉 Go", "context": "api by @ana" },
        { "block_id": "block-1", "action_id": "a", "label": "No", "value": "v", "style": "danger", "confirm": { "title": "Sure?" } },
        { "block_id": "block-1", "action_id": "action-1", "label": "Pick", "value": "1", "options": options },
        { "block_id": "block-3", "action_id": "action-1", "label": "…", "style": "overflow", "options": options },
    ]);
    assert_eq!(found.controls, Control::parse_all(&expected.to_string()));
    assert_eq!(
        (&*found.caption, found.is_cut),
        ("**api**\nby @ana\n\n[Log](https://a.org) · [datepicker]", false)
    );
    let stored: Value = serde_json::from_str(&stored_blocks(&arguments(&payload)).unwrap()).unwrap();
    assert_eq!(stored["attachments"][0]["blocks"][0]["block_id"], "block-3");
    assert_eq!(interactive(&stored), Some(found));
    assert_eq!(interactive(&row(&[json!({ "type": "users_select" })])), None);
}

#[test]
fn what_does_not_fit_keeps_its_mark() {
    let found = interactive(&row(&vec![button("a"); 101])).unwrap();
    assert_eq!((found.controls.len(), &*found.caption, found.is_cut), (100, "[button: a]", true));
    let heavy = row(&vec![json!({ "type": "button", "value": "\"".repeat(2000) }); 6]);
    assert_eq!(interactive(&heavy).unwrap().controls.len(), 5);
    for count in [100, 101] {
        let menu = json!({ "type": "static_select", "options": vec![button("a"); count] });
        let found = interactive(&row(&[menu])).unwrap();
        assert_eq!(
            (found.controls[0].options.len(), found.caption.is_empty(), found.is_cut),
            (100, count == 100, count > 100)
        );
    }
}

#[test]
fn the_arguments_of_bots_are_kept() {
    for key in "response_type replace_original delete_original user users cursor limit types oldest latest inclusive bot message_ts".split(' ') {
        assert_eq!(arguments(&json!({ key: 1 }))[key], 1);
        assert_eq!(papo_slack::arguments(format!("{key}=1").as_bytes(), "").unwrap()[key], "1");
    }
}

proptest! {
    #![proptest_config(config(200))]

    #[test]
    fn any_blocks_give_valid_controls(kind in select(vec!["button", "static_select", "overflow"]), one in value(), other in value()) {
        let control = json!({ "type": kind, "action_id": one, "text": other, "value": one, "options": other, "confirm": one });
        let section = json!({ "type": "section", "block_id": other, "text": one, "accessory": [control, control, button("a")] });
        let payload = json!({ "blocks": [section, one], "attachments": [other] });
        let found = interactive(&payload).unwrap();
        prop_assert!(found.controls.iter().all(|it| !it.label.contains(char::is_control)));
        let mut replaced = arguments(&payload);
        replace_ids(&mut replaced, &|_| None);
        prop_assert_eq!(replaced, arguments(&payload));
    }
}
