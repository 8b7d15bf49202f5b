//! A write with `expect` takes effect on what its author saw, or not at all.

use papo_fuzz::MemoryChat;
use papo_fuzz::samples::TIME;
use papo_protocol::Refusal;
use papo_protocol::wire::reply::Reason;
use serde_json::{Value, json};

use crate::servidor::{OPERATOR, ask, send};

/// Ana administers the chat, and shares the private channel `vagas` with Bia.
fn team() -> MemoryChat {
    let mut chat = MemoryChat::new(TIME);
    for user in ["ana", "bia", "caio"] {
        chat.invite(user, user == "ana");
    }
    chat.must("ana", "channel", json!({"channel": "geral"}));
    chat.must("ana", "channel", json!({"channel": "vagas", "private": true}));
    chat.must("ana", "invite", json!({"channel": "vagas", "user": "bia"}));
    chat
}

fn refusal(chat: &mut MemoryChat, user: &str, service: &str, keys: Value) -> Option<&'static str> {
    ask(chat, user, service, keys).err().map(Reason::as_str)
}

/// The two ways to say which `vagas` is meant.
fn seen_channel(chat: &mut MemoryChat) -> [Value; 2] {
    let found = chat.ask("bia", "ids", json!({"channels": ["vagas"]})).unwrap();
    [json!({"id": found["ids"]["channels"][0]["id"]}), json!({"as_of": chat.state.last_applied()})]
}

fn offer(expect: &Value) -> Value {
    json!({"channel": "vagas", "message": "noventa mil", "expect": expect})
}

#[test]
fn a_text_follows_a_renamed_channel_but_reaches_no_namesake() {
    for (service, keys, reason) in [
        ("channel", json!({"channel": "vagas"}), "channel_replaced"),
        ("rename", json!({"channel": "geral", "title": "vagas"}), "channel_replaced"),
        ("channel", json!({"channel": "vagas", "private": true}), "no_such_channel"),
        ("channel", json!({"channel": "outro"}), "no_such_channel"),
    ] {
        let chat = &mut team();
        let seen = seen_channel(chat);
        ask(chat, "ana", "rename", json!({"channel": "vagas", "title": "pessoal"})).unwrap();
        for expect in &seen {
            assert_eq!(refusal(chat, "bia", "publish", offer(expect)), None);
        }
        chat.must("ana", "delete_channel", json!({"channel": "vagas"}));
        ask(chat, "ana", service, keys).unwrap();
        for expect in &seen {
            assert_eq!(refusal(chat, "bia", "publish", offer(expect)), Some(reason), "{service} {expect}");
            let logged = chat.tables.log.last().unwrap().payload.operation().unwrap();
            assert_eq!(logged.text().unwrap().as_str(), None, "the refused text is erased");
        }
    }
}

#[test]
fn a_stranger_cannot_tell_a_private_channel_from_none() {
    let chat = &mut team();
    chat.must("ana", "subject", json!({"channel": "vagas", "subject": "sigilo"}));
    let guesses = [json!({"as_of": 1}), json!({"revision": 1}), json!({"private": true})];
    for expect in seen_channel(chat).into_iter().chain(guesses) {
        for service in ["subject", "default_channel", "leave"] {
            let [hidden, missing] = ["vagas", "nada"]
                .map(|channel| refusal(chat, "caio", service, json!({"channel": channel, "expect": expect})));
            assert!(hidden.is_some() && hidden == missing, "{service} {expect}");
        }
    }
}

#[test]
fn a_private_text_stays_out_of_a_channel_that_was_made_public() {
    let chat = &mut team();
    let private = offer(&json!({"private": true}));
    assert_eq!(refusal(chat, "bia", "publish", private.clone()), None);
    send(chat, OPERATOR, "make_public", json!({"channel": "vagas"})).unwrap();
    assert_eq!(refusal(chat, "bia", "publish", private), Some("made_public"));
}

#[test]
fn nothing_is_done_to_the_next_holder_of_a_name() {
    let chat = &mut team();
    let before = chat.state.last_applied();
    chat.must("ana", "forget", json!({"user": "caio"}));
    chat.invite("caio", false);
    for (service, mut keys) in [
        ("message", json!({"dst": "caio", "message": "oi"})),
        ("group", json!({"users": ["bia", "caio"]})),
        ("invite", json!({"channel": "vagas", "user": "caio"})),
        ("deactivate", json!({"user": "caio"})),
    ] {
        keys["expect"] = json!({ "as_of": before });
        assert_eq!(refusal(chat, "ana", service, keys.clone()), Some("user_replaced"), "{service}");
        keys["expect"] = json!({"as_of": chat.state.last_applied()});
        assert_eq!(refusal(chat, "ana", service, keys), None, "{service}");
    }
}

#[test]
fn only_an_edit_outdates_a_revision_and_a_retry_keeps_its_answer() {
    let chat = &mut team();
    let target = chat.must("bia", "publish", json!({"channel": "geral", "message": "às 10"}));
    chat.must("ana", "react", json!({"target": target, "emoji": "👍"}));
    chat.must("ana", "pin", json!({ "target": target }));
    chat.must("ana", "publish", json!({"channel": "geral", "message": "sim", "reply_to": target}));
    let keys = |id| json!({"target": target, "message": "às 11", "emoji": "👍", "request_id": id, "expect": {"revision": target}});
    assert_eq!(refusal(chat, "bia", "edit", keys("first")), None);
    for service in ["edit", "delete", "react"] {
        assert_eq!(refusal(chat, "bia", service, keys(service)), Some("text_changed"), "{service}");
    }
    assert_eq!(refusal(chat, "bia", "edit", keys("first")), None);
}

#[test]
fn a_subject_and_a_title_have_revisions_of_their_own() {
    let chat = &mut team();
    let revision = chat.must("ana", "subject", json!({"channel": "geral", "subject": "tudo"}));
    let keys = json!({"channel": "geral", "title": "todos", "expect": {"revision": revision}});
    for service in ["subject", "rename"] {
        assert_eq!(refusal(chat, "ana", service, keys.clone()), None, "{service}");
        assert_eq!(refusal(chat, "ana", service, keys.clone()), Some("text_changed"), "{service}");
    }
}

#[test]
fn an_index_must_be_that_of_the_message_with_the_link() {
    let chat = &mut team();
    let [target, other] =
        ["um", "dois"].map(|text| chat.must("bia", "publish", json!({"channel": "geral", "message": text})));
    for (message, reason) in [(other, Some("no_such_message")), (target, None)] {
        let keys = json!({"target": target, "expect": {"link": chat.record(message).unwrap().link()}});
        assert_eq!(refusal(chat, "bia", "delete", keys), reason);
    }
}

#[test]
fn a_check_that_cannot_be_made_is_refused() {
    let chat = &mut team();
    for expect in [json!(7), json!({"asof": 7}), json!({"as_of": "7"}), json!({"id": "vagas"})] {
        assert_eq!(ask(chat, "bia", "publish", offer(&expect)), Err(Reason::BadRequest), "{expect}");
    }
    assert_eq!(ask(chat, "bia", "login", json!({"expect": {"as_of": 7}})), Err(Reason::BadRequest));
    for expect in [json!({"revision": 1}), json!({"link": "1-1"})] {
        assert_eq!(ask(chat, "bia", "publish", offer(&expect)), Err(Refusal::BadExpectation.into()));
    }
    assert_eq!(refusal(chat, "bia", "publish", offer(&json!({"as_of": 1000}))), Some("history_changed"));
}
