//! What an export in another format gets, and what the audit trail says of it.

use std::time::Duration;

use papo_fuzz::MemoryChat;
use papo_fuzz::samples::TIME;
use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use serde_json::{Value, json};

use crate::servidor::{OPERATOR, send};

const DAY: Duration = Duration::from_hours(24);

fn team() -> MemoryChat {
    let mut chat = MemoryChat::new(TIME);
    for user in ["ana", "bia", "caio"] {
        chat.invite(user, user == "ana");
    }
    chat.must("ana", "channel", json!({"channel": "geral"}));
    chat.must("bia", "channel", json!({"channel": "cofre", "private": true}));
    chat
}

fn publish(chat: &mut MemoryChat, user: &str, channel: &str, text: &str) -> u64 {
    chat.must(user, "publish", json!({"channel": channel, "message": text}))
}

/// The texts of all pages.
fn texts(chat: &mut MemoryChat, mut keys: Value) -> Value {
    keys["part"] = "messages".into();
    keys["upto"] = chat.state.last_applied().into();
    keys["after"] = 0.into();
    let mut texts = Vec::new();
    while !keys["after"].is_null() {
        let mut page = send(chat, OPERATOR, "takeout", keys.clone()).unwrap();
        texts.extend(
            page["messages"].as_array().unwrap().iter().map(|found| found["present"]["message"].clone()),
        );
        keys["after"] = page["next"].take();
    }
    texts.into()
}

#[test]
fn each_limit_narrows_the_messages() {
    let chat = &mut team();
    publish(chat, "ana", "geral", "da ana");
    publish(chat, "bia", "cofre", "no cofre");
    chat.must("bia", "subject", json!({"channel": "cofre", "subject": "planos"}));
    chat.must("ana", "message", json!({"dst": "bia", "message": "para bia"}));
    chat.must("ana", "message", json!({"dst": "caio", "message": "para caio"}));
    chat.time = chat.time.plus(2 * DAY);
    publish(chat, "bia", "geral", "da bia");
    chat.must("ana", "deactivate", json!({"user": "bia"}));
    let between = timestamp::format(TIME.plus(DAY));
    for (limits, expected) in [
        (json!({}), json!(["da ana", "da bia"])),
        (json!({"person": "bia"}), json!(["da bia"])),
        (json!({"person": "bia", "private": true}), json!(["no cofre", "para bia", "da bia"])),
        (json!({"channel": "cofre", "private": true}), json!(["no cofre"])),
        (json!({"since": between, "private": true}), json!(["da bia"])),
        (json!({"until": between, "channel": "geral"}), json!(["da ana"])),
    ] {
        assert_eq!(texts(chat, limits.clone()), expected, "{limits}");
    }
    let channels = send(chat, OPERATOR, "takeout", json!({"part": "channels"})).unwrap().to_string();
    assert!(channels.contains("geral") && !channels.contains("cofre"), "{channels}");
    for (person, subject) in [("bia", json!("planos")), ("caio", json!(null))] {
        let keys = json!({"part": "channels", "channel": "cofre", "person": person, "private": true});
        assert_eq!(send(chat, OPERATOR, "takeout", keys).unwrap()["channels"][0]["subject"], subject);
    }
}

#[test]
fn only_what_people_can_still_read_is_exported() {
    let chat = &mut team();
    publish(chat, "ana", "geral", "vencida");
    chat.must("ana", "retention", json!({"channel": "geral", "days": 1}));
    chat.time = chat.time.plus(2 * DAY);
    chat.expire();
    let root = publish(chat, "ana", "geral", "raiz");
    let [deleted, edited] = ["apagada", "errada"].map(|text| {
        chat.must("ana", "publish", json!({"channel": "geral", "message": text, "reply_to": root}))
    });
    chat.must("ana", "edit", json!({"target": edited, "message": "certa"}));
    for target in [deleted, root] {
        chat.must("ana", "delete", json!({"target": target}));
    }
    let at = timestamp::format(chat.time.plus(DAY));
    chat.must("ana", "schedule", json!({"channel": "geral", "message": "amanhã", "at": at}));
    chat.tries("caio", "publish", json!({"channel": "cofre", "message": "recusada"})).unwrap_err();
    assert_eq!(texts(chat, json!({"private": true})), json!([null, "certa"]));

    publish(chat, "bia", "cofre", "ainda no disco");
    chat.must("bia", "delete_channel", json!({"channel": "cofre"}));
    assert_eq!(texts(chat, json!({"private": true})), json!([null, "certa"]));
}

#[test]
fn pages_that_are_full_by_count_or_by_size_lose_nothing() {
    let chat = &mut team();
    let sent: Vec<_> =
        (0..300).map(|number| format!("{number:04}").repeat(if number < 70 { 2000 } else { 1 })).collect();
    for text in &sent {
        publish(chat, "ana", "geral", text);
    }
    assert!(texts(chat, json!({})) == json!(sent));
}

#[test]
fn the_start_is_audited_unless_it_is_refused() {
    let chat = &mut team();
    let mut start = |keys| send(chat, OPERATOR, "takeout", keys).map(drop);
    assert_eq!(start(json!({"channel": "cofre"})), Err(Refusal::NoSuchChannel.into()));
    assert_eq!(start(json!({"person": "zed"})), Err(Refusal::NoSuchUser.into()));
    start(json!({"format": "html", "channel": "cofre", "person": "bia", "private": true})).unwrap();

    let trail = chat.ask("ana", "audit_trail", json!({"action": "export"})).unwrap();
    let [event] = &trail["events"].as_array().unwrap()[..] else { panic!("{trail}") };
    assert_eq!(event["export"], json!({"format": "html", "private": true, "one_channel": true}));
    assert_eq!(event["user"], "bia");
    assert_eq!(event["channels"], json!([]), "Ana is not in that channel");
}

#[test]
fn a_person_has_the_messages_of_their_duplicates() {
    let chat = &mut team();
    publish(chat, "bia", "geral", "da bia");
    publish(chat, "caio", "geral", "do caio");
    chat.must("ana", "message", json!({"dst": "caio", "message": "para caio"}));
    for (same, expected) in [(true, json!(["da bia", "do caio", "para caio"])), (false, json!(["da bia"]))] {
        chat.must("ana", "twin", json!({"user": "bia", "other": "caio", "same": same}));
        assert_eq!(texts(chat, json!({"person": "bia", "private": true})), expected);
    }
}

#[test]
fn own_messages_have_the_present_name_of_a_channel_only_for_its_readers() {
    let chat = &mut team();
    chat.must("bia", "invite", json!({"channel": "cofre", "user": "caio"}));
    let sent = publish(chat, "caio", "cofre", "oi");
    chat.must("caio", "edit", json!({"target": sent, "message": "oi, @bia"}));
    chat.must("bia", "rename", json!({"channel": "cofre", "title": "planos"}));
    let own =
        |chat: &mut MemoryChat| chat.ask("caio", "own_messages", json!({})).unwrap()["messages"][0].take();
    let message = own(chat);
    assert!(message["title"] == "planos" && message["edited"].is_string(), "{message}");
    chat.must("caio", "leave", json!({"channel": "cofre"}));
    assert!(own(chat)["title"].is_null());
}
