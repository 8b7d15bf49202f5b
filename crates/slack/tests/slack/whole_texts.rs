//! A payload that is too long for a message shows both its ends, and loses nothing.

use papo_markup::OMISSION;
use papo_protocol::wire::limits::MESSAGE_BYTES;
use papo_protocol::wire::text::check_message;
use papo_slack::{Message, PayloadError};
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::bodies::{MULTIPART, multipart};
use crate::read;

fn log(lines: usize) -> String {
    (0..lines).map(|number| format!("step {number} has passed\n")).collect::<String>()
        + "the last step has FAILED"
}

#[track_caller]
fn whole_text_of(message: Message, first: &str, last: &str) -> String {
    let Message { text, whole_text, .. } = message;
    assert!(text.len() <= MESSAGE_BYTES && text.contains(OMISSION), "{text}");
    assert!(text.contains(first) && text.contains(last), "{text}");
    whole_text.expect("it is too long")
}

#[test]
fn a_text_that_fits_needs_no_file() {
    for text in ["x".repeat(MESSAGE_BYTES), format!("a {OMISSION}")] {
        let message = read(&json!({ "text": text }));
        assert_eq!((message.text, message.whole_text), (text, None));
    }
}

#[test]
fn a_log_of_any_length_is_kept_exactly() {
    for lines in [450, 650, 7000, 40_000] {
        let log = log(lines);
        let form = form_urlencoded::Serializer::new(String::new()).append_pair("text", &log).finish();
        for body in [json!({ "text": log, "token": "secret", "props": { "own": 1 } }).to_string(), form] {
            let message = Message::read(body.as_bytes()).unwrap();
            assert!(whole_text_of(message, "step 0 ", "the last step has FAILED") == log);
        }
    }
}

#[test]
fn a_log_is_kept_wherever_it_stands() {
    let log = log(10_000);
    let attachments = json!([{ "text": log, "footer": "by ci" }]);
    for payload in [
        json!({ "attachments": attachments }),
        json!({ "attachments": attachments.to_string() }),
        json!({ "props": { "card": log } }),
        json!({ "blocks": [{ "type": "section", "text": { "type": "mrkdwn", "text": format!("```{log}```") } }] }),
    ] {
        let whole = whole_text_of(read(&payload), "step 0 ", "FAILED");
        assert_eq!(whole.matches("has passed").count(), 10_000);
    }
}

#[test]
fn what_a_sender_keeps_for_itself_is_not_in_the_file() {
    let action =
        json!({ "name": "Approve", "value": "S3CRET", "integration": { "context": { "token": "S3CRET" } } });
    let attachments = json!([{ "text": log(650), "fields": [{ "value": "shown" }], "actions": [action] }]);
    for attachments in [attachments.to_string().into(), attachments] {
        let whole = read(&json!({ "attachments": attachments })).whole_text.expect("it is too long");
        assert!(whole.contains("shown") && whole.contains("Approve") && !whole.contains("S3CRET"), "{whole}");
    }
}

#[test]
fn no_item_of_a_long_list_is_lost() {
    for count in [600, 9000] {
        let items = |item: &dyn Fn(String) -> Value| {
            Vec::from_iter((0..count).map(|n| item(format!("alert {n} fires"))))
        };
        for payload in [
            json!({ "attachments": items(&|text| json!({ "text": text })) }),
            json!({ "attachments": [{ "fields": items(&|text| json!({ "value": text })) }] }),
            json!({ "blocks": items(&|text| json!({ "type": "section", "text": { "type": "mrkdwn", "text": text } })) }),
            json!({ "text": items(&Value::from) }),
            json!({ "attachments": json!(items(&|text| json!({ "text": text }))).to_string() }),
        ] {
            let whole = whole_text_of(read(&payload), "alert 0 ", &format!("alert {} ", count - 1));
            assert_eq!(whole.matches("fires").count(), count);
        }
    }
}

#[test]
fn what_the_data_of_the_sender_crowds_out_is_kept() {
    let object: Value = (0..11_000).map(|key: u32| (key.to_string(), key)).collect();
    for data in [json!(vec![0; 9000]), object] {
        let message = read(&json!({ "text": "a", "props": { "a": data, "attachments": ["b", "the end"] } }));
        assert!(message.whole_text.is_some_and(|text| text.contains("the end")));
    }
}

#[test]
fn a_text_that_only_its_mentions_make_too_long_is_kept() {
    let text = "@a ".repeat(2500) + "end";
    let message = read(&json!({ "text": text, "link_names": false }));
    assert_eq!(whole_text_of(message, "@a", "end"), text);
}

#[test]
fn a_call_in_the_middle_is_repeated_and_a_name_at_the_end_calls() {
    let text = format!("{}\n<@ana>\n{}\n@bia", log(600), log(600));
    let text = read(&json!({ "text": text })).text;
    assert!(text.starts_with("@ana\n") && text.ends_with("\n@bia"), "{text}");
}

#[test]
fn what_comes_beside_the_payload_is_kept_or_refused() {
    let whole = |body: &[u8], content_type| Message::read_as(body, content_type).map(|it| it.whole_text);
    let with_file = |content| multipart(&[("text", "a"), ("file; filename=b.log", content)]);
    assert_eq!(whole(&with_file("b"), MULTIPART).unwrap().unwrap(), "a\n\nb");
    assert!(matches!(whole(&with_file("GIF\0\u{1}"), MULTIPART), Err(PayloadError::BinaryFile)));
    assert_eq!(whole(br#"{"text": "a"} {"text": "b"}"#, "").unwrap().unwrap(), "a\n\n{\"text\": \"b\"}");
}

proptest! {
    #![proptest_config(crate::fuzz::config(20))]

    #[test]
    fn any_long_payload_gives_a_valid_message_and_keeps_its_end(part in crate::fuzz::value(), count in 2049..3000_usize) {
        let copies = count.min(200_000 / part.to_string().len());
        let mut items = vec![part; copies];
        items.resize(count, "a".into());
        items.push("the end".into());
        let Ok(message) = Message::read(json!({ "attachments": items }).to_string().as_bytes()) else { return Ok(()) };
        prop_assert_eq!(check_message(&message.text), Ok(message.text.clone()));
        prop_assert!(message.whole_text.is_some_and(|text| text.ends_with("the end")));
    }
}
