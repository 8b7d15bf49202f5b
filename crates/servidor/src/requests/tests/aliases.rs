//! A read with two names is answered under the name by which it was asked, and with the defaults of that name.

use papo_chat::credentials;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use serde_json::{Value, json};

use super::lost_access::{NOW, coordinator, reply_after_reads};
use super::*;

fn chat() -> MemoryChat {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", true);
    chat.must("ana", "channel", json!({"channel": "geral"}));
    chat
}

/// Returns the keys of the reply to Ana, which must have the name of the request.
fn ask(chat: &MemoryChat, service: &str, mut keys: Value) -> Value {
    keys["session"] = json!(credentials::sign_session(&chat.state, &name("ana"), TIME, 0));
    let request = rmp_serde::to_vec(&json!({"service": service, "data": keys})).expect("it is plain data");
    let metrics = Metrics::new(&Registry::new("servidor", "0"));
    let mut requests = ClientRequests::new(About::default(), RegistrationRule::Open, salts(), metrics);
    let replica = &mut coordinator(chat);
    let answer = requests.asked_directly(NOW, replica, Vec::new(), &[request]);
    let payload = reply_after_reads(&mut requests, replica, chat, answer);
    let mut reply: Value = rmp_serde::from_slice(&payload).expect("it is a reply");
    assert_eq!(reply["service"], service, "{reply}");
    reply["data"].take()
}

#[test]
fn both_names_of_messages_give_the_same_page() {
    let mut chat = chat();
    chat.must("ana", "publish", json!({"channel": "geral", "message": "oi"}));
    let [plain, full] =
        ["messages", "full_messages"].map(|service| ask(&chat, service, json!({"channel": "geral"})));
    assert_eq!(plain["messages"][0]["message"], "oi");
    assert_eq!(plain["messages"], full["messages"]);
}

#[test]
fn only_short_about_limits_and_counts_the_members_by_default() {
    let mut chat = chat();
    for number in 0..60 {
        let user = format!("pessoa{number}");
        chat.invite(&user, false);
        chat.must(&user, "join", json!({"channel": "geral"}));
    }
    let listed = |reply: &Value| reply["users"].as_array().map(Vec::len);
    let [all, short] =
        ["about", "short_about"].map(|service| ask(&chat, service, json!({"channel": "geral"})));
    assert_eq!(listed(&short), Some(50));
    assert!(listed(&all) >= Some(60) && all["members"].is_null(), "{all}");
    assert_eq!(short["members"], json!(listed(&all)));
    for service in ["about", "short_about"] {
        assert_eq!(listed(&ask(&chat, service, json!({"channel": "geral", "limit": 3}))), Some(3));
    }
}

#[test]
fn only_audit_gives_an_invited_address_as_the_user() {
    let mut chat = chat();
    chat.must("ana", "mail_invitation", json!({"email": "eva@example.org"}));
    let event = |service| ask(&chat, service, json!({"action": "invitation"}))["events"][0].take();
    assert_eq!(event("audit")["user"], "eva@example.org");
    let of_trail = event("audit_trail");
    assert_eq!([&of_trail["user"], &of_trail["email"]], [&Value::Null, &json!("eva@example.org")]);
}

#[test]
fn only_full_presence_repeats_signals_by_default() {
    let chat = chat();
    let has_next = |service, keys| {
        let reply = ask(&chat, service, keys);
        assert_eq!(reply["online"], json!(["ana"]));
        reply["next"].is_u64()
    };
    assert!(!has_next("presence", json!({})));
    assert!(has_next("presence", json!({"since": 0})));
    assert!(has_next("full_presence", json!({})));
}
