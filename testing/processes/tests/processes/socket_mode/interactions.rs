//! Commands, presses and their answers.

use papo_kit::cluster::{EventStream, PATIENCE};
use papo_kit::until;
use serde_json::{Value, json};

use super::{Chat, call};
use crate::conversations::wait_until_erased;

fn question(value: &str) -> Value {
    let button = json!({ "type": "button", "action_id": "go", "value": value, "text": { "type": "plain_text", "text": "Go" } });
    json!([{ "type": "section", "text": { "type": "mrkdwn", "text": "Deploy?" } }, { "type": "actions", "elements": [button] }])
}

impl Chat {
    /// Returns the status.
    fn respond(&self, interaction: &Value, answer: &Value) -> u16 {
        let (_, path) = interaction["response_url"].as_str().unwrap().split_once("/api/").unwrap();
        let headers = ["content-type: application/json"];
        self.gateway.send(&format!("POST /api/{path}"), &headers, answer.to_string().as_bytes()).status
    }

    /// Signals are not repeated, so this waits until they arrive.
    fn watch(&self) -> EventStream {
        let mut stream = self.gateway.events(&self.ana, None).unwrap();
        std::thread::scope(|scope| {
            let reader = scope.spawn(|| stream.event("preferences_changed"));
            until("a signal arrives", PATIENCE, || {
                self.ask("pause", &json!({ "seconds": 60 }));
                reader.is_finished().then_some(())
            });
        });
        stream
    }

    fn texts(&self, channel: &str) -> Vec<Value> {
        let page = self.ask("messages", &json!({ "channel": channel }));
        page["messages"].as_array().unwrap().iter().map(|message| message["message"].clone()).collect()
    }
}

#[test]
fn a_command_is_answered_in_private_unless_the_bot_may_and_wants_to_post() {
    let chat = Chat::start();
    let mut socket = chat.connect();
    let mut ana = chat.watch();
    chat.ask("run_command", &json!({ "channel": "ops", "name": "deploy", "text": "inconfundivel" }));
    let command = socket.read();
    assert_eq!([&command["payload"]["command"], &command["payload"]["text"]], ["/deploy", "inconfundivel"]);
    socket.acknowledge(&command, &json!({ "blocks": question("v7") }));
    let asked = ana.event("ephemeral");
    assert_eq!(
        [&asked["message"], &asked["channel"], &asked["controls"][0]["label"]],
        ["Deploy?", "ops", "Go"]
    );

    chat.ask("press", &json!({ "proof": asked["proof"], "action_id": "go" }));
    let press = socket.payload();
    assert_eq!(press["actions"][0]["value"], "v7");
    let done = json!({ "delete_original": true, "response_type": "in_channel", "text": "Deployed" });
    assert_eq!(chat.respond(&press, &done), 200);
    let removal = ana.event("ephemeral");
    assert_eq!([&removal["id"], &removal["message"]], [&asked["id"], &Value::Null]);
    assert_eq!(socket.event()["text"], "Deployed");
    assert_eq!(chat.texts("ops"), ["Deployed"]);

    let modal = call(&chat.gateway, &chat.bot, "dialog.open", &json!({ "trigger_id": press["trigger_id"] }));
    assert_eq!(modal["error"], "modals_not_supported");
    assert!(ana.event("ephemeral")["message"].as_str().unwrap().contains("no forms"));
    chat.slack(
        "chat.postEphemeral",
        &json!({ "channel": press["channel"]["id"], "user": press["user"]["id"], "text": "psst" }),
    );
    assert_eq!(ana.event("ephemeral")["message"], "psst");

    chat.ask("channel", &json!({ "channel": "cofre fechado", "private": true }));
    chat.ask("run_command", &json!({ "channel": "cofre fechado", "name": "deploy" }));
    let hidden = socket.payload();
    assert!(!hidden.to_string().contains("cofre fechado"), "{hidden}");
    assert_eq!(chat.respond(&hidden, &json!({ "response_type": "in_channel", "text": "Done" })), 200);
    assert_eq!(ana.event("ephemeral")["channel"], "cofre fechado");
    assert!(chat.texts("cofre fechado").is_empty());

    assert_eq!(chat.respond(&hidden, &json!({})), 400);
    assert_eq!(chat.respond(&json!({ "response_url": "/api/interactions.respond?ticket=AAAA" }), &done), 404);
    wait_until_erased(&chat.cluster, &["inconfundivel"]);
}

#[test]
fn an_answer_that_is_too_long_fails_only_its_own_command() {
    let chat = Chat::start();
    let mut socket = chat.connect();
    let mut ana = chat.watch();
    for (text, answer, shown) in
        [("long", "x".repeat(600_000), "too long"), ("short", "done".to_owned(), "done")]
    {
        chat.ask("run_command", &json!({ "channel": "ops", "name": "deploy", "text": text }));
        let command = socket.read();
        assert_eq!(command["payload"]["text"], text);
        socket.acknowledge(&command, &json!({ "text": answer }));
        assert!(ana.event("ephemeral")["message"].as_str().unwrap().contains(shown));
    }
    chat.wait_for_status(true, 0);
}

#[test]
fn a_press_brings_the_stored_value_and_can_replace_its_message() {
    let chat = Chat::start();
    let ts = chat
        .slack("chat.postMessage", &json!({ "channel": "ops", "blocks": question("inconfundivel") }))["ts"]
        .take();
    let mut socket = chat.connect();
    let target = chat.ask("messages", &json!({ "channel": "ops" }))["messages"][0]["index"].take();
    let request = json!({ "target": target, "action_id": "go", "value": "forged" });
    chat.ask("press", &request);
    let press = socket.payload();
    assert_eq!(press["actions"][0]["value"], "inconfundivel");
    assert_eq!(
        [&press["message"]["ts"], &press["message"]["blocks"][1]["block_id"]],
        [&ts, &press["actions"][0]["block_id"]]
    );

    assert_eq!(chat.respond(&press, &json!({ "replace_original": true, "blocks": question("second") })), 200);
    assert_eq!(socket.event()["subtype"], "message_changed");
    chat.ask("press", &request);
    assert_eq!(socket.payload()["actions"][0]["value"], "second");
    assert_eq!(chat.respond(&press, &json!({ "replace_original": "true", "text": "Deployed" })), 200);
    assert_eq!(chat.texts("ops"), ["Deployed"]);
    assert_eq!(chat.gateway.call(&chat.ana, "press", &request).refusal().1, "no_such_control");
    assert_eq!(chat.respond(&press, &json!({ "delete_original": true })), 200);
    assert!(chat.texts("ops").is_empty());
    wait_until_erased(&chat.cluster, &["inconfundivel"]);
}

#[test]
fn only_a_public_acknowledgement_shows_its_command_and_that_notifies_nobody() {
    let chat = Chat::start();
    let mut socket = chat.connect();
    chat.ask("run_command", &json!({ "channel": "ops", "name": "deploy", "text": "inconfundivel" }));
    let command = socket.read();
    socket.acknowledge(&command, &json!({ "response_type": "in_channel" }));
    until("the command is shown", PATIENCE, || chat.texts("ops").pop());
    let public = |text: &str| json!({ "response_type": "in_channel", "text": text });
    assert_eq!(chat.respond(&command["payload"], &public("Done")), 200);
    chat.ask("run_command", &json!({ "channel": "ops", "name": "deploy", "text": "" }));
    let second = std::iter::repeat_with(|| socket.payload()).find(|payload| payload["command"].is_string());
    assert_eq!(chat.respond(&second.unwrap(), &public("Anonymous")), 200);
    assert_eq!(chat.texts("ops"), ["\u{2060}@ana `/deploy`", "Done", "Anonymous"]);
    let shown = chat.ask("messages", &json!({ "channel": "ops" }))["messages"][0].take();
    assert_eq!(
        [&shown["mentions"], &shown["layout"][0]["texts"][0]["mentions"]],
        [&Value::Null, &json!(["ana"])]
    );
}

#[test]
fn a_message_has_one_shape_in_presses_in_answers_and_in_its_thread() {
    let chat = Chat::start();
    let posted = chat.slack("chat.postMessage", &json!({ "channel": "ops", "blocks": question("v7") }));
    let thread = json!({ "channel": "ops", "ts": posted["ts"] });
    let stored = || chat.slack("conversations.replies", &thread)["messages"][0].take();
    assert_eq!(posted["message"], stored());

    let root = chat.ask("messages", &json!({ "channel": "ops" }))["messages"][0]["index"].take();
    chat.ask("publish", &json!({ "channel": "ops", "message": "on it", "reply_to": root }));
    chat.ask("react", &json!({ "target": root, "emoji": "👍" }));
    chat.ask("pin", &json!({ "target": root }));
    let mut socket = chat.connect();
    chat.ask("press", &json!({ "target": root, "action_id": "go" }));
    let pressed = socket.payload()["message"].take();
    assert_eq!([&pressed["reply_count"], &pressed["reactions"][0]["name"]], [&json!(1), &json!("+1")]);
    assert_eq!(pressed, stored());

    let updated =
        chat.slack("chat.update", &json!({ "channel": "ops", "ts": posted["ts"], "blocks": question("v8") }));
    assert_eq!(updated["message"], stored());
    assert_eq!(socket.event()["message"], stored());
}

#[test]
fn a_scheduled_message_is_listed_with_the_text_that_was_sent() {
    let chat = Chat::start();
    let ana = chat.slack("users.info", &json!({ "user": "ana" }))["user"]["id"].take();
    let text = format!("*Standup* <@{}>", ana.as_str().unwrap());
    let now: f64 = chat.slack("chat.postMessage", &json!({ "channel": "ops", "text": "now" }))["ts"]
        .as_str()
        .unwrap()
        .parse()
        .unwrap();
    for blocks in [question("v7"), Value::Null] {
        chat.slack(
            "chat.scheduleMessage",
            &json!({ "channel": "ops", "post_at": now + 3600.0, "text": text, "blocks": blocks }),
        );
    }
    let listed = chat.slack("chat.scheduledMessages.list", &json!({}))["scheduled_messages"].take();
    assert_eq!([&listed[0]["text"], &listed[1]["text"]], [text.as_str(); 2]);
}

#[test]
fn an_event_stream_brings_commands_and_presses_among_its_records() {
    let chat = Chat::start();
    let plain = chat.bot.strip_prefix("xoxb-").unwrap();
    let mut stream = chat.gateway.events(plain, None).unwrap();
    call(&chat.gateway, plain, "chat.postMessage", &json!({ "channel": "ops", "blocks": question("v7") }));
    let target = stream.event("controls")["target"].take();
    chat.ask("press", &json!({ "target": target, "action_id": "go" }));
    let press = stream.event("press");
    assert_eq!([&press["user"], &press["action_id"], &press["value"]], ["ana", "go", "v7"]);
    let last_id = stream.last_id.clone();
    drop(stream);

    chat.say("before");
    chat.ask("run_command", &json!({ "dst": "robo", "name": "deploy", "text": "now" }));
    chat.say("after");
    let mut stream = chat.gateway.events(plain, Some(&last_id)).unwrap();
    assert_eq!(stream.texts(1), ["before"]);
    let command = stream.event("run_command");
    assert_eq!([&command["name"], &command["text"], &command["with"]], ["deploy", "now", "ana"]);
    assert_eq!(stream.texts(1), ["after"]);
    assert_eq!(chat.respond(&command, &json!({ "response_type": "in_channel", "text": "Deployed" })), 200);
    assert_eq!(stream.event("message")["dst"], "ana");
    assert_eq!(
        chat.ask("interaction_state", &json!({ "interaction": command["index"] }))["state"],
        "answered"
    );
}

#[test]
fn a_command_that_reaches_the_gateway_after_its_deadline_never_runs() {
    let chat = Chat::start();
    let mut socket = chat.connect();
    let mut page = chat.gateway.open(&chat.gateway.register("bia"), &Value::Null);
    page.say(&json!({ "service": "deadline", "request_id": "1" }));
    let deadline = page.event("deadline")["deadline"].as_u64().unwrap();
    for (text, deadline, outcome) in
        [("late", deadline - 20_000_000, "refused"), ("in time", deadline, "stored")]
    {
        page.say(&json!({ "service": "run_command", "channel": "ops", "name": "deploy", "text": text, "deadline": deadline }));
        assert_eq!(page.event("answer")["outcome"], outcome);
    }
    assert_eq!(socket.payload()["text"], "in time");
}
