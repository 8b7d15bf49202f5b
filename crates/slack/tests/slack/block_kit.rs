//! Block Kit becomes a layout, and values become what Slack sends.

use papo_protocol::layout::{Layout, Occasion, Pick, Values};
use papo_slack::layout::{self, LayoutError};
use proptest::prelude::*;
use proptest::sample::select;
use serde_json::{Value, json};

use crate::fuzz;

const ELEMENTS: &str = "button icon_button feedback_buttons overflow plain_text_input number_input static_select checkboxes \
                        multi_external_select users_select multi_conversations_select datepicker timepicker datetimepicker image";
const KEYS: &str = "action_id text url confirm options option_groups positive_button filter max_selected_items initial_value \
                    initial_option initial_options initial_user initial_conversations initial_date initial_time initial_date_time";

fn pick_of(id: &str) -> Option<String> {
    match id {
        "UANA" => Some("@ana".to_owned()),
        "COPS" => Some("#ops".to_owned()),
        _ => None,
    }
}

fn id_of(pick: Pick<'_>) -> String {
    match pick {
        Pick::Person(name) => format!("U{name}").to_uppercase(),
        Pick::Channel(name) => format!("C{name}").to_uppercase(),
    }
}

fn identified(mut arguments: Value) -> Value {
    layout::identify(arguments.as_object_mut().unwrap());
    arguments
}

fn convert(source: &Value) -> Result<Layout, LayoutError> {
    layout::convert(source.as_object().unwrap(), &pick_of)
}

fn plain(text: &str) -> Value {
    json!({ "type": "plain_text", "text": text, "emoji": true })
}

fn option(value: &str) -> Value {
    json!({ "text": plain(&value.to_uppercase()), "value": value })
}

/// The source of a row `b` with one element `a`.
fn row(mut element: Value) -> Value {
    element["action_id"] = "a".into();
    json!({ "blocks": [{ "type": "actions", "block_id": "b", "elements": [element] }] })
}

fn entered(strings: &[&str]) -> Values {
    Values::parse(&json!({ "b": { "a": strings } }).to_string()).unwrap()
}

#[test]
fn blocks_keep_their_order_and_decorations_are_left_out() {
    let picture = |name: &str| json!({ "type": "image", "image_url": "https://a.org/p", "alt_text": name });
    let source = identified(json!({
        "text": "Only for notifications",
        "blocks": [
            { "type": "header", "text": plain(":rocket: R&amp;D") },
            { "type": "section", "text": { "type": "mrkdwn", "text": "*Hi* <@ana>" }, "accessory": picture("A pug") },
            { "type": "context", "elements": [picture("ana"), picture("app icon"), plain("By Ana")] },
            picture("Sales"),
            { "type": "alert", "text": plain("Careful") },
        ],
        "attachments": [{ "color": "f00", "fallback": "Hidden", "blocks": [{ "type": "divider" }] }, { "title": "Older" }],
    }));
    let expected = json!([
        { "type": "header", "label": "🚀 R&D" },
        { "type": "section", "text": { "markdown": "**Hi** @ana", "mentions": ["ana"] } },
        { "type": "context", "texts": [{ "markdown": "[A pug](https://a.org/p)" }] },
        { "type": "context", "texts": [{ "markdown": "By Ana" }] },
        { "type": "image", "label": "Sales", "url": "https://a.org/p" },
        { "type": "section", "text": { "markdown": "Careful" } },
        { "type": "attachment", "color": "#ff0000" },
        { "type": "divider" },
        { "type": "attachment" },
        { "type": "section", "text": { "markdown": "**Older**" } },
    ]);
    assert_eq!(json!(convert(&source).unwrap()), expected);
}

#[test]
fn the_text_is_shown_above_the_blocks_of_attachments_and_alone_needs_no_layout() {
    let with = |attached: Value| convert(&json!({ "text": "Hi", "attachments": [attached] })).unwrap();
    assert_eq!(json!(with(json!({ "blocks": [{ "type": "divider" }] })))[0]["text"]["markdown"], "Hi");
    assert!(with(json!({ "text": "Older" })).is_empty());
}

#[test]
fn the_longest_markdown_block_is_whole() {
    let text = "田".repeat(12_000);
    let layout = convert(&json!({ "blocks": [{ "type": "markdown", "text": text }] })).unwrap();
    assert!(layout.texts().any(|shown| shown.markdown == text));
}

#[test]
fn each_element_gives_back_its_initial_value_under_slacks_key_until_it_is_emptied() {
    for (kind, noun, value) in [
        ("plain_text_input", "value", json!("<a> &amp;\n:tada:")),
        ("number_input", "value", json!("3")),
        ("email_text_input", "value", json!("ana@a.org")),
        ("url_text_input", "value", json!("https://a.org")),
        ("static_select", "option", option("y")),
        ("radio_buttons", "option", option("y")),
        ("external_select", "option", option("z")),
        ("multi_static_select", "options", json!([option("y"), option("x")])),
        ("checkboxes", "options", json!([option("x")])),
        ("multi_external_select", "options", json!([option("z")])),
        ("users_select", "user", json!("UANA")),
        ("multi_users_select", "users", json!(["UANA"])),
        ("channels_select", "channel", json!("COPS")),
        ("multi_channels_select", "channels", json!(["COPS"])),
        ("conversations_select", "conversation", json!("COPS")),
        ("multi_conversations_select", "conversations", json!(["UANA", "COPS"])),
        ("datepicker", "date", json!("2027-01-31")),
        ("timepicker", "time", json!("09:30")),
        ("datetimepicker", "date_time", json!(1_800_000_000)),
    ] {
        let groups = json!([{ "label": plain("All"), "options": [option("x"), option("y")] }]);
        let source = row(json!({ "type": kind, format!("initial_{noun}"): value, "option_groups": groups }));
        let key = if noun == "value" { noun.to_owned() } else { format!("selected_{noun}") };
        let state = |values: &Values| layout::state_values(&source, values, &id_of)["b"]["a"].take();
        let untouched = convert(&source).unwrap().completed(&Values::default());
        assert_eq!(state(&untouched), json!({ "type": kind, &key: value }));
        assert_eq!(state(&Values::default()), state(&untouched));
        assert_eq!(state(&entered(&[])), json!({ "type": kind, &key: value.is_array().then(|| json!([])) }));
    }
}

#[test]
fn a_menu_of_conversations_has_its_filter_and_forgets_unknown_ids() {
    let filter = json!({ "include": ["im", "private"], "exclude_bot_users": true });
    let source = row(
        json!({ "type": "multi_conversations_select", "filter": filter, "initial_conversations": ["UGONE", "UANA"] }),
    );
    assert_eq!(json!(layout::picked_ids(source.as_object().unwrap())), json!(["UANA", "UGONE"]));
    let menu = json!(convert(&source).unwrap().element("b", "a"));
    assert_eq!(menu["include"], json!(["people", "private"]));
    assert_eq!(menu["initial"], json!(["@ana"]));
}

#[test]
fn buttons_and_menus_of_actions_send_an_action_and_have_no_state() {
    let button = json!({ "type": "button", "text": { "type": "plain_text", "text": "GO" }, "value": "go" });
    let thumbs = json!({ "type": "feedback_buttons", "positive_button": option("good"), "negative_button": option("bad") });
    let more = json!({ "type": "overflow", "options": [option("x"), option("y")] });
    for (element, values, mut expected) in [
        (button, entered(&[]), option("go")),
        (thumbs, entered(&["bad"]), option("bad")),
        (more, entered(&["y"]), json!({ "selected_option": option("y") })),
    ] {
        expected["type"] = element["type"].clone();
        expected["block_id"] = "b".into();
        expected["action_id"] = "a".into();
        let source = row(element);
        let occasion = Occasion::Action { block_id: "b", action_id: "a" };
        assert_eq!(convert(&source).unwrap().check_values(&values, occasion), Ok(()));
        assert_eq!(layout::action(&source, &values, "b", "a", &id_of), Some(expected));
        assert_eq!(layout::state_values(&source, &values, &id_of), json!({}));
    }
}

#[test]
fn an_invented_id_follows_its_question_and_not_its_place() {
    let ask = |label: &str| json!({ "type": "input", "label": plain(label), "element": { "type": "plain_text_input" } });
    let before = identified(json!({ "blocks": [ask("Name")] }));
    let after = identified(json!({ "blocks": [ask("Town"), ask("Name"), ask("Name")] }));
    let is_same =
        [0, 1, 2].map(|place| after["blocks"][place]["block_id"] == before["blocks"][0]["block_id"]);
    assert_eq!(is_same, [false, true, false]);
}

#[test]
fn only_inputs_for_files_and_rich_text_are_refused() {
    for name in ["file_input", "rich_text_input"] {
        assert_eq!(convert(&row(json!({ "type": name }))), Err(LayoutError::Unsupported(name)));
    }
    let layout = convert(&row(json!({ "type": "workflow_button", "text": plain("Run") }))).unwrap();
    assert!(layout.texts().any(|text| text.markdown.contains("Run")));
}

fn any_block() -> impl Strategy<Value = Value> {
    let word = |words: &'static str| select(words.split_whitespace().collect::<Vec<_>>());
    let keys = prop::collection::vec((word(KEYS), fuzz::value()), 0..6);
    let parts = (word("section actions input context"), word(ELEMENTS), keys, prop::option::of(0..2));
    parts.prop_map(|(block, kind, keys, id)| {
        let element: Value = keys.into_iter().chain([("type", kind.into())]).collect();
        json!({ "type": block, "block_id": id, "accessory": element, "element": element, "elements": [element, element] })
    })
}

proptest! {
    #![proptest_config(fuzz::config(200))]

    #[test]
    fn any_blocks_give_a_layout_that_the_core_takes(blocks in prop::collection::vec(any_block(), 0..3), other in fuzz::value()) {
        let source = identified(json!({ "blocks": blocks, "attachments": [other, { "blocks": other, "color": other }] }));
        prop_assert_eq!(&identified(source.clone()), &source);
        let layout = convert(&source).unwrap();
        prop_assert_eq!(&Layout::parse(&layout.to_json()).unwrap(), &layout);
        let values = layout.completed(&Values::default());
        let state = layout::state_values(&source, &values, &id_of);
        for (block_id, element) in layout.elements().filter(|(_, element)| element.kind.keeps_value()) {
            prop_assert!(state[block_id][&element.action_id].is_object());
            prop_assert!(layout::action(&source, &values, block_id, &element.action_id, &id_of).is_some());
        }
    }
}
