//! The keys that released requests and entries have no field for.

use papo_chat::credentials;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::TIME;
use papo_protocol::{Refusal, SessionKind};
use serde_json::json;

use crate::servidor::{CLIENT, PASSWORD, ask, send};

/// Returns a chat whose last entry is a message with a link.
fn chat_with_link(no_preview: bool) -> MemoryChat {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", true);
    chat.must("ana", "channel", json!({"channel": "geral"}));
    let keys = json!({"channel": "geral", "message": "https://example.org/", "no_preview": no_preview});
    ask(&mut chat, "ana", "publish", keys).unwrap();
    chat
}

fn add_preview(chat: &mut MemoryChat, target: u64) -> Result<u64, Refusal> {
    chat.tries(
        "ana",
        "add_preview",
        json!({"target": target, "address": "https://example.org/", "title": "oi"}),
    )
}

#[test]
fn a_declined_or_removed_preview_stays_away_until_the_link_changes() {
    for is_declined in [true, false] {
        let chat = &mut chat_with_link(is_declined);
        let target = chat.state.last_applied();
        if !is_declined {
            add_preview(chat, target).unwrap();
            chat.must("ana", "remove_preview", json!({"target": target}));
        }
        assert_eq!(add_preview(chat, target), Err(Refusal::Denied));
        for (text, gets_one) in [
            ("veja https://example.org/", false),
            ("https://example.com/", true),
            ("veja https://example.com/", true),
        ] {
            ask(chat, "ana", "edit", json!({"target": target, "message": text})).unwrap();
            assert_eq!(add_preview(chat, target).is_ok(), gets_one, "{text}");
        }
    }
}

#[test]
fn a_bad_key_among_the_extras_does_not_drop_the_others() {
    for (key, bad) in
        [("chat", json!("geral")), ("device", json!(7)), ("writing", json!(true)), ("call", json!("sim"))]
    {
        let chat = &mut chat_with_link(false);
        let keys =
            json!({"channel": "geral", "message": "https://example.org/", "no_preview": true, key: bad});
        ask(chat, "ana", "publish", keys).unwrap();
        let target = chat.state.last_applied();
        assert_eq!(add_preview(chat, target), Err(Refusal::Denied), "{key}");
    }
}

#[test]
fn a_login_comes_from_the_page_only_by_its_key() {
    for (key, value, kind) in [
        ("from_page", json!(true), SessionKind::Page),
        ("request_id", json!("page:7"), SessionKind::Program),
        ("from_page", json!("sim"), SessionKind::Program),
    ] {
        let chat = &mut chat_with_link(false);
        let reply =
            send(chat, CLIENT, "login", json!({"user": "ana", "password": PASSWORD, key: value})).unwrap();
        assert_eq!(credentials::session_kind(&chat.state, reply["session"].as_str().unwrap()), kind);
    }
}
