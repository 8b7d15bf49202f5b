//! How reactions are grouped, and what a pin says.

use std::time::Duration;

use papo_fuzz::MemoryChat;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Name;
use serde_json::json;

use super::{list, page, say, team};

#[test]
fn groups_keep_their_places_and_count_each_person_once() {
    let mut chat = team();
    let target = say(&mut chat, "ana", "geral", "almoço?");
    for (user, emoji, remove, expected) in [
        ("ana", "✌🏽", false, "✌️1"),
        ("ana", "☕", false, "✌️1 ☕1"),
        ("bia", "✌️", false, "✌️2 ☕1"),
        ("bia", "✌🏿", false, "✌️2 ☕1"),
        ("ana", "✌🏽", true, "✌️1 ☕1"),
        ("bia", "✌️", true, "✌️1 ☕1"),
        ("bia", "✌🏿", true, "☕1"),
        ("bia", "✌", false, "☕1 ✌️1"),
        ("bia", "☕\u{fe0f}", false, "☕2 ✌️1"),
        ("ana", "🫱🏻\u{200d}🫲🏿", false, "☕2 ✌️1 🤝1"),
    ] {
        chat.must(user, "react", json!({"target": target, "emoji": emoji, "remove": remove}));
        let message = &page(&mut chat, json!({}))["messages"][0];
        let groups =
            list(&message["reaction_groups"]).iter().map(|it| format!("{}{}", it["emoji"], it["count"]));
        assert_eq!(groups.collect::<Vec<_>>().join(" ").replace('"', ""), expected);
        assert_eq!(message["reactions"][emoji], json!((!remove).then_some([user])));
    }
}

#[test]
fn a_pin_names_who_set_it_first_until_their_account_is_deleted() {
    let mut chat = team();
    let target = say(&mut chat, "ana", "geral", "regras");
    let pin = |chat: &mut MemoryChat| {
        let message = &page(chat, json!({}))["messages"][0];
        json!([message["pinned_by"], message["pinned_at"]])
    };
    let [time, _] = ["caio", "bia"].map(|user| {
        chat.time = chat.time.plus(Duration::from_mins(1));
        chat.must(user, "pin", json!({"target": target}));
        timestamp::format(chat.time)
    });
    assert_eq!(pin(&mut chat), json!(["caio", time]));
    chat.must("caio", "forget", json!({}));
    assert_eq!(pin(&mut chat), json!([Name::DELETED_USER, time]));
    chat.must("bia", "pin", json!({"target": target, "remove": true}));
    assert_eq!(pin(&mut chat), json!([null, null]));
}
