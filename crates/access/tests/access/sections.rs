//! The names of a sidebar's sections.

use papo_fuzz::MemoryChat;
use papo_fuzz::samples::TIME;
use papo_protocol::Refusal;
use serde_json::json;

use crate::servidor::ask;

#[test]
fn two_sections_of_one_person_cannot_have_one_name() {
    let chat = &mut MemoryChat::new(TIME);
    for user in ["ana", "bia"] {
        chat.invite(user, false);
    }
    let first = json!({"name": "Obras", "request_id": "first"});
    let works = chat.state.last_applied() + 1;
    ask(chat, "ana", "section", first.clone()).expect("the name is free");
    ask(chat, "ana", "section", first).expect("a retry gets the same answer");
    let other = chat.must("ana", "section", json!({"name": "Depois"}));

    let taken = Err(Refusal::SectionExists.into());
    assert_eq!(ask(chat, "ana", "section", json!({"name": " obras "})), taken);
    assert_eq!(ask(chat, "ana", "section", json!({"section": other, "name": "Obras"})), taken);
    ask(chat, "ana", "section", json!({"section": works, "name": "OBRAS"})).expect("it is its own name");
    ask(chat, "bia", "section", json!({"name": "Obras"})).expect("the name is free for her");
    assert_eq!(ask(chat, "ana", "sidebar", json!({})).unwrap()["sections"].as_array().map(Vec::len), Some(2));
}
