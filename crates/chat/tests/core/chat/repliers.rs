//! Who replied last in a thread.

use super::*;

fn repliers(chat: &mut MemoryChat, user: &str, root: Index) -> Value {
    chat.ask(user, "repliers", json!({"targets": [root]})).expect("anybody may ask")["threads"].take()
}

#[test]
fn the_last_three_different_repliers_are_named_and_deleted_replies_do_not_count() {
    let mut chat = team();
    let root = say(&mut chat, "ana", "geral", "pergunta");
    assert_eq!(repliers(&mut chat, "bia", root), json!([]));
    let replies = ["dora", "ana", "caio", "bia", "caio"].map(|user| reply(&mut chat, user, root));
    assert_eq!(repliers(&mut chat, "bia", root), json!([{"index": root, "users": ["caio", "bia", "ana"]}]));
    chat.must("bia", "delete", json!({"target": replies[3]}));
    chat.must("ana", "delete", json!({"target": root}));
    assert_eq!(repliers(&mut chat, "bia", root)[0]["users"], json!(["caio", "ana", "dora"]));

    chat.must("caio", "forget", json!({"user": "caio"}));
    let found = own(&mut chat, "lookup", json!({"targets": [root]}));
    let users = repliers(&mut chat, "bia", root)[0]["users"].take();
    assert_eq!(users[0], found["messages"][0]["last_reply"]["user"]);
    assert!(!users.to_string().contains("caio"), "{users}");
}

#[test]
fn only_those_who_may_read_a_thread_learn_its_repliers() {
    let mut chat = team();
    for (service, mut keys) in [("publish", json!({"channel": "cofre"})), ("message", json!({"dst": "bia"}))]
    {
        keys["message"] = "segredo".into();
        let root = chat.must("ana", service, keys.clone());
        keys["reply_to"] = root.into();
        chat.must("ana", service, keys);
        assert_eq!(repliers(&mut chat, "bia", root)[0]["users"], json!(["ana"]));
        assert_eq!(repliers(&mut chat, "caio", root), json!([]));
    }
    assert_eq!(repliers(&mut chat, "bia", Index::MAX), json!([]));
}
