//! No payload takes much more memory than its body.

use papo_fuzz::{Counting, peak_of};
use papo_markup::OMISSION;
use papo_slack::Message;
use serde_json::json;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

#[track_caller]
fn read_within_bounds(body: &str) -> Message {
    let (message, peak) = peak_of(|| Message::read(body.as_bytes()));
    assert!(peak < 10 << 20, "{peak} bytes for a body of {}", body.len());
    message.expect("it has a text")
}

#[test]
fn many_small_values_take_little_memory_and_hide_no_text() {
    for item in [r#"{"a":{"b":{"c":0}}}"#, r#"{"":{"":{"":{"":{"":{"":{"":{}}}}}}}}"#, "[[0]]", "0"] {
        let items = vec![item; 1_000_000 / (item.len() + 1)].join(",");
        for (key, text) in [("rows", "report"), ("blocks", "report\n\n[…]"), ("attachments", "report\n\n[…]")]
        {
            assert_eq!(read_within_bounds(&format!(r#"{{"{key}":[{items}],"text":"report"}}"#)).text, text);
        }
    }
}

#[test]
fn data_of_the_sender_crowds_nothing_out() {
    let data: serde_json::Value = (0..11_000).map(|key: u32| (key.to_string(), key)).collect();
    let body = format!(r#"{{"files":{data},"props":{data},"attachments":["a","b"]}}"#);
    assert_eq!(read_within_bounds(&body).text, "a\n\nb");
}

#[test]
fn the_fields_of_a_form_share_their_bounds() {
    let items = vec![r#"{"":{"":{"":{}}}}"#; 10_000].join(",");
    let form = format!("text=report&blocks=[{items}]&attachments=[{items}]&props=[{items}]");
    assert_eq!(read_within_bounds(&form).text.replace("\n\n[…]", "…").trim_end_matches('…'), "report");
}

#[test]
fn seven_thousand_alerts_show_the_first_and_the_last() {
    let alert = |number| {
        let fields = json!([{ "title": "host", "value": format!("node-{number}"), "short": true }]);
        json!({ "title": format!("Alert {number}"), "text": "disk is full", "color": "danger", "fields": fields })
    };
    let body = |count: u32| {
        json!({ "attachments": Vec::from_iter((0..count).map(alert)), "text": "firing" }).to_string()
    };
    let form = form_urlencoded::Serializer::new(String::new()).append_pair("payload", &body(4000)).finish();
    for (body, last) in [(body(7000), "node-6999"), (form, "node-3999")] {
        let text = read_within_bounds(&body).text;
        assert!(text.contains("Alert 0") && text.contains(OMISSION) && text.ends_with(last), "{text}");
    }
}

#[test]
fn a_link_of_many_lines_does_not_repeat_its_address_without_end() {
    let link = json!({ "type": "link", "text": "a\n".repeat(2000), "url": format!("https://a.org/{}", "x".repeat(4000)) });
    let body = json!({ "blocks": [{ "type": "rich_text", "elements": [{ "elements": [link] }] }] });
    assert!(read_within_bounds(&body.to_string()).text.starts_with("[a](https://a.org/"));
}
