use papo_protocol::log::MessageExtras;

use super::*;

const STARTED: &str = "assistant_thread_started";
const CHANGED: &str = "assistant_thread_context_changed";

fn team_with_assistant() -> MemoryChat {
    let mut chat = team_with_bot();
    chat.must("ana", "bot_settings", json!({"bot": "robo", "assistant": true}));
    chat
}

fn start(chat: &mut MemoryChat, keys: Value) -> Index {
    let message = Operation::read("message", json!({"dst": "robo", "message": "oi"})).unwrap().unwrap();
    let extras = MessageExtras { chat: serde_json::from_value(keys).unwrap(), ..MessageExtras::default() };
    chat.append(Some(&name("bia")), true, None, Payload::message(message, extras)).unwrap()
}

fn last_event(chat: &mut MemoryChat) -> Value {
    pick(events(chat).last().unwrap(), "subscriptions thread/index context")
}

#[test]
fn a_private_message_outside_threads_starts_a_chat() {
    let chat = &mut team_with_assistant();
    let root = start(chat, Value::Null);
    assert_eq!(last_event(chat), json!([[STARTED, "message.im"], root, null]));
    chat.must("bia", "message", json!({"dst": "robo", "message": "e agora?", "reply_to": root}));
    assert_eq!(last_event(chat), json!([["message.im"], root, null]));
    let empty = start(chat, json!({"empty": true}));
    assert_eq!(last_event(chat), json!([[STARTED], empty, null]));
    chat.must("robo", "message", json!({"dst": "bia", "message": "bom dia"}));
    assert_eq!(last_event(chat), json!([["message.im"], null, null]));
    chat.must("ana", "bot_settings", json!({"bot": "robo", "assistant": true, "events": ["message.im"]}));
    start(chat, Value::Null);
    assert_eq!(last_event(chat), json!([["message.im"], null, null]));
}

#[test]
fn a_context_is_a_channel_that_both_may_read() {
    let chat = &mut team_with_assistant();
    for (owner, channel, private) in
        [("bia", "praça", false), ("bia", "diário", true), ("robo", "oficina", true)]
    {
        chat.must(owner, "channel", json!({"channel": channel, "private": private}));
        let id = chat.ask(owner, "ids", json!({"channels": [channel]})).unwrap()["ids"]["channels"][0]["id"]
            .take();
        let shared = (!private).then_some(channel);
        let root = start(chat, json!({"empty": true, "context": id}));
        assert_eq!(last_event(chat), json!([[STARTED], root, shared]));
        let change = chat.must("bia", "thread_context", json!({"target": root, "context": id}));
        assert_eq!(last_event(chat), json!([[CHANGED], root, shared]));
        assert_eq!(json!(chat.record(change).unwrap().operation.fields())["context"].is_null(), private);
    }
}

#[test]
fn a_title_is_erased_when_it_is_replaced_or_its_root_loses_its_text() {
    let chat = &mut team_with_assistant();
    let root = start(chat, Value::Null);
    let titles =
        ["bia", "robo"].map(|user| chat.must(user, "thread_title", json!({"target": root, "title": user})));
    assert_eq!(chat.tries("ana", "thread_title", json!({"target": root})), Err(Refusal::NoSuchMessage));
    let page = chat.ask("bia", "full_messages", json!({"with": "robo"})).unwrap();
    assert_eq!(page["messages"][0]["thread_title"], "robo");
    for service in ["edit", "delete"] {
        let chat = &mut chat.clone();
        chat.must("bia", service, json!({"target": root, "message": "olá"}));
        assert_eq!(titles.map(|entry| chat.record(entry).unwrap().operation.text_bytes()), [0, 0]);
    }
    let between_people = chat.must("bia", "message", json!({"dst": "ana", "message": "oi"}));
    assert_eq!(chat.tries("ana", "thread_title", json!({"target": between_people})), Err(Refusal::NotABot));
}

#[test]
fn a_status_and_prompts_reach_only_the_person() {
    let chat = &mut team_with_assistant();
    let keys = json!({"with": "bia", "thread": 7, "text": "pensa…", "prompts": [{"title": "Resumo", "message": "Resuma."}]});
    for (service, key) in [("show_status", "text"), ("show_prompts", "prompts")] {
        chat.ask("robo", service, keys.clone()).unwrap();
        assert_eq!(signal_for(chat, "bia")[key], keys[key]);
    }
}
