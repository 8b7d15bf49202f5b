//! Texts that need several messages: posted, updated, scheduled and streamed.

use std::time::UNIX_EPOCH;

use papo_kit::cluster::PATIENCE;
use papo_kit::until;

use super::*;

fn start_with_prefix() -> Chat {
    let mut chat = Chat::start();
    chat.bot.insert_str(0, "xoxb-");
    chat
}

fn words(count: usize) -> String {
    (0..count).map(|number| format!("word-{number:04}")).collect::<Vec<_>>().join(" ")
}

fn shown(chat: &Chat) -> String {
    chat.messages().iter().filter_map(|message| message["message"].as_str()).collect::<Vec<_>>().join(" ")
}

fn button() -> Value {
    json!({ "type": "actions", "elements": [{ "type": "button", "text": { "type": "plain_text", "text": "Go" } }] })
}

#[test]
fn a_long_text_is_posted_updated_deleted_and_scheduled_as_a_whole() {
    let chat = start_with_prefix();
    let metadata = json!({ "event_type": "run", "event_payload": { "runId": 7 } });
    let post = json!({ "channel": "ops", "text": words(1000), "metadata": metadata }).to_string();
    let headers = [&format!("authorization: Bearer {}", chat.bot), "idempotency-key: 1"];
    let [posted, again] =
        [(); 2].map(|()| chat.gateway.send("POST /api/chat.postMessage", &headers, post.as_bytes()).ok());
    assert_eq!((&again, shown(&chat)), (&posted, words(1000)));
    for count in [2000, 2001, 10, 1000] {
        let updated =
            chat.done("chat.update", &json!({ "channel": "ops", "ts": posted["ts"], "text": words(count) }));
        assert_eq!((&updated["message"]["metadata"], shown(&chat)), (&metadata, words(count)));
    }
    chat.done("chat.delete", &json!({ "channel": "ops", "ts": posted["ts"] }));
    assert!(chat.messages().is_empty());

    let now = || UNIX_EPOCH.elapsed().expect("it is later").as_secs();
    let blocks = json!([{ "type": "markdown", "text": words(1000) }, button()]);
    let schedule =
        |at| chat.done("chat.scheduleMessage", &json!({ "channel": "ops", "post_at": at, "blocks": blocks }));
    let id = schedule(now() + 3600)["scheduled_message_id"].take();
    let listed =
        chat.done("chat.scheduledMessages.list", &json!({ "channel": "ops" }))["scheduled_messages"].take();
    assert_eq!([&listed[0]["id"], &listed[1]], [&id, &Value::Null]);
    chat.done("chat.deleteScheduledMessage", &json!({ "channel": "ops", "scheduled_message_id": id }));
    assert_eq!(chat.gateway.call(&chat.bot, "scheduled", &json!({})).ok()["messages"], json!([]));
    schedule(now() + 2);
    until("the button is there", PATIENCE, || {
        chat.messages().into_iter().find(|message| message["layout"].is_array())
    });
    assert_eq!(shown(&chat), words(1000) + " [button: Go]");
}

#[test]
fn a_stream_is_whole_although_its_calls_reach_two_gateways_and_the_coordinator_is_killed() {
    let mut chat = start_with_prefix();
    let mut other = Gateway::start(&chat.cluster, "other", &[]);
    let ts = chat.done("chat.startStream", &json!({ "channel": "ops" }))["ts"].take();
    let text = words(1000);
    for piece in text.as_bytes().chunks(503).map(String::from_utf8_lossy) {
        std::mem::swap(&mut chat.gateway, &mut other);
        chat.done("chat.appendStream", &json!({ "channel": "ops", "ts": ts, "markdown_text": piece }));
    }
    let coordinator = chat.cluster.coordinator();
    chat.cluster.process(&coordinator).kill9();
    chat.cluster.process(&coordinator).start();
    chat.cluster.wait_until_whole();
    until("all of it shows before the stop", PATIENCE, || (shown(&chat) == text).then_some(()));
    let last = json!({ "channel": "ops", "ts": ts, "markdown_text": ".", "blocks": [button()] });
    chat.done("chat.stopStream", &last);
    assert_eq!(shown(&chat), text + ". [button: Go]");
    assert_eq!(chat.slack(&chat.bot, "chat.appendStream", &last)["error"], "message_not_in_streaming_state");
}

#[test]
fn a_text_of_over_128_kib_is_attached_to_a_post_and_refused_everywhere_else() {
    let chat = Chat::start();
    let text = words(15_000);
    let ts = chat.done("chat.postMessage", &json!({ "channel": "ops", "text": "soon" }))["ts"].take();
    let post_at = UNIX_EPOCH.elapsed().expect("it is later").as_secs() + 3600;
    let arguments = json!({ "channel": "ops", "text": text, "ts": ts, "post_at": post_at, "user": "ana" });
    for method in ["chat.update", "chat.scheduleMessage", "chat.postEphemeral"] {
        assert_eq!(chat.slack(&chat.bot, method, &arguments)["error"], "msg_too_long", "{method}");
    }
    assert_eq!(shown(&chat), "soon");
    let posted = chat.done("chat.postMessage", &arguments);
    assert_eq!(posted["warning"], "message_truncated");
    let file = chat.messages().last().expect("there are some")["files"][0]["id"].clone();
    assert!(chat.download(&file).bytes == text.as_bytes());
    chat.done("chat.update", &json!({ "channel": "ops", "text": "redacted", "ts": posted["ts"] }));
    assert!(
        chat.messages().iter().all(|message| message["files"][0].is_null()),
        "{:?}",
        chat.messages().last()
    );
}
