use super::*;

fn apps(chat: &mut MemoryChat, user: &str) -> Value {
    chat.ask(user, "apps", json!({})).unwrap()["apps"].take()
}

fn shortcut(name: &str) -> Value {
    json!({"type": "message", "callback_id": "undo", "name": name})
}

#[test]
fn settings_are_replaced_whole_and_end_with_their_bot() {
    let chat = &mut team_with_bot();
    let keys = json!({"bot": "robo", "home": true, "events": ["message.im"], "shortcuts": [shortcut("Desfazer")], "escaped_commands": ["/Deploy"]});
    assert_eq!(request(chat, "bia", "bot_settings", keys.clone()), Err(Refusal::Denied));
    let first = request(chat, "ana", "bot_settings", keys).unwrap();
    let shown =
        |chat: &mut _, user| pick(&apps(chat, user)[0], "home shortcuts/0/name events escaped_commands");
    assert_eq!(shown(chat, "ana"), json!([true, "Desfazer", ["message.im"], ["deploy"]]));
    assert_eq!(shown(chat, "bia"), json!([true, "Desfazer", null, []]));

    let second = chat.must("ana", "bot_settings", json!({"bot": "robo", "shortcuts": [shortcut("Voltar")]}));
    assert_eq!(shown(chat, "ana"), json!([false, "Voltar", null, []]));
    chat.must("ana", "deactivate", json!({"user": "robo"}));
    assert_eq!(apps(chat, "bia"), json!([]));
    chat.must("ana", "forget", json!({"user": "robo"}));
    assert_eq!(apps(chat, "ana"), json!([]));
    assert_eq!([first, second].map(|entry| chat.record(entry).unwrap().operation.text_bytes()), [0, 0]);
}

#[test]
fn invalid_settings_are_refused_by_their_key() {
    for (key, value) in [
        ("events", json!(["message.channel"])),
        ("shortcuts", json!([shortcut(" ")])),
        ("shortcuts", json!([shortcut("Um"), shortcut("Outro")])),
        ("prompts", json!([{"title": "Resumo"}])),
        ("escaped_commands", json!(["duas palavras"])),
        ("description", json!("é".repeat(301))),
    ] {
        let mut operation =
            Operation::read("bot_settings", json!({"bot": "robo", key: value})).unwrap().unwrap();
        assert_eq!(operation.handler_mut().check(false).unwrap_err().key, key);
    }
}

#[test]
fn only_an_administrator_lets_a_bot_see_addresses() {
    let chat = &mut team();
    chat.must("bia", "bot", json!({"name": "robo"}));
    chat.invite("ana", true);
    chat.must("ana", "email", json!({"user": "bia", "email": "bia@example.org"}));
    let sees = |chat: &mut MemoryChat| {
        chat.ask("robo", "people", json!({})).unwrap().to_string().contains("bia@example.org")
    };
    assert_eq!(chat.tries("bia", "bot_addresses", json!({"bot": "robo"})), Err(Refusal::Denied));
    assert_eq!(chat.tries("ana", "bot_addresses", json!({"bot": "bia"})), Err(Refusal::NotABot));
    assert!(!sees(chat));
    for (remove, action) in [(false, "show_addresses"), (true, "hide_addresses")] {
        chat.must("ana", "bot_addresses", json!({"bot": "robo", "remove": remove}));
        chat.must("bia", "bot_settings", json!({"bot": "robo"}));
        assert_eq!(sees(chat), !remove);
        let trail = chat.ask("ana", "audit_trail", json!({"action": action})).unwrap();
        assert_eq!(trail["events"][0]["user"], "robo");
    }
}
