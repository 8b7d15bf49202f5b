//! The keys that released requests and entries have no field for.

use papo_core::chat::{Refusal, SessionKind};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::TIME;
use serde_json::json;

use crate::servidor::{CLIENT, PASSWORD, ask, send};

/// Returns a chat whose last entry is a message with a link.
fn chat_with_link(version: u32, no_preview: bool) -> MemoryChat {
    let mut chat = MemoryChat::of_version(version, TIME);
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
        let chat = &mut chat_with_link(5, is_declined);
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
fn no_extras_are_logged_before_the_upgrade_is_finished() {
    let chat = chat_with_link(4, true);
    assert!(chat.tables.log.iter().all(|entry| entry.payload.required_version() <= 4));
}

#[test]
fn a_login_comes_from_the_page_by_its_key_or_by_the_id_of_an_earlier_gateway() {
    for (key, value, kind) in [
        ("from_page", json!(true), SessionKind::Page),
        ("request_id", json!("page:7"), SessionKind::Page),
        ("from_page", json!("sim"), SessionKind::Program),
    ] {
        let chat = &mut chat_with_link(5, false);
        let reply =
            send(chat, CLIENT, "login", json!({"user": "ana", "password": PASSWORD, key: value})).unwrap();
        assert_eq!(chat.state.session_kind(reply["session"].as_str().unwrap()), kind);
    }
}
