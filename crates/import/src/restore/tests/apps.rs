//! What bots have after a restore: ids, controls, commands and their positions.

use std::time::Duration;

use papo_chat::channels;

use super::comeback::{bring_back, delete};
use super::facts::stored_texts;
use super::operator::move_in;
use super::*;

fn team_with_bot() -> MemoryChat {
    let mut chat = team();
    chat.must("ana", "bot", json!({"name": "robo"}));
    chat.must("robo", "join", json!({"channel": "geral"}));
    chat.must("robo", "listen", json!({"keep_position": true}));
    chat.must("ana", "command", json!({"bot": "robo", "name": "deploy", "description": "Publica"}));
    chat
}

fn restore(original: &mut MemoryChat) -> MemoryChat {
    let mut restored = MemoryChat::new();
    import(&mut restored, &stream(exported(original))).expect("it is restored");
    restored
}

fn ids(chat: &mut MemoryChat, keys: Value) -> Value {
    chat.ask("robo", "ids", keys).expect("it is there")["ids"].take()
}

fn give_controls(chat: &mut MemoryChat, target: u64, caption: &str) {
    chat.must(
        "robo",
        "controls",
        json!({"target": target, "controls": json!([samples::control()]).to_string(), "caption": caption}),
    );
}

#[test]
fn layouts_sources_and_the_parts_of_a_long_text_outlast_a_restore() {
    let mut chat = team_with_bot();
    let [first, second] =
        ["um", "dois"].map(|text| chat.must("robo", "publish", json!({"channel": "geral", "message": text})));
    let layout = json!([{"type": "divider"}]);
    chat.must("robo", "controls", json!({"target": first, "layout": layout.to_string(), "blocks": "fonte"}));
    chat.must(
        "robo",
        "controls",
        json!({"target": second, "layout": "[]", "blocks": "velha", "continues": first}),
    );
    chat.must("robo", "edit", json!({"target": second, "message": "três"}));

    let mut restored = restore(&mut chat);
    let messages = restored.messages();
    let parts = &messages[messages.len() - 2..];
    let mut ask = |service| {
        restored.ask("robo", service, json!({"targets": parts})).expect("it is there")["messages"].take()
    };
    assert_eq!(ask("full_lookup")[0]["layout"], layout);
    assert_eq!(
        ask("message_sources"),
        json!([{"index": parts[0], "source": "fonte", "parts": parts}, {"index": parts[1], "parts": parts}])
    );
}

#[test]
fn a_part_that_has_expired_is_no_part_after_a_restore() {
    let mut chat = team_with_bot();
    let first = chat.must("robo", "message", json!({"dst": "ana", "message": "um"}));
    let second = chat.must("robo", "publish", json!({"channel": "geral", "message": "dois"}));
    chat.must("robo", "controls", json!({"target": second, "layout": "[]", "continues": first}));
    chat.must("ana", "retention", json!({"channel": "geral", "days": 1}));
    chat.time = chat.time.plus(Duration::from_hours(48));
    chat.expire();

    for mut chat in [restore(&mut chat), chat] {
        let messages = chat.messages();
        let first = messages[messages.len() - 2];
        let sources = chat.ask("robo", "message_sources", json!({"targets": [first]})).expect("it may ask");
        assert_eq!(sources["messages"][0]["parts"], json!([first]));
    }
}

#[test]
fn ids_outlast_restores_although_imported_channels_share_their_time_and_one_is_deleted() {
    let mut chat = team_with_bot();
    for name in ["um", "dois", "tres"] {
        for service in ["channel", "provision"] {
            let operation = Operation::read(service, json!({"channel": name, "name": name}));
            move_in(&mut chat, None, operation.expect("its keys").expect("an operation"));
        }
    }
    chat.must("ana", "group", json!({"users": ["bia", "robo"]}));
    chat.must("ana", "hook", json!({"channel": "geral", "name": "alertas"}));
    let first = ids(&mut chat, json!({"channels": ["um"], "users": ["um"]}));
    let gone = json!({"ids": [first["channels"][0]["id"], first["users"][1]["id"]]});
    assert_eq!(ids(&mut chat, gone.clone()), first);
    delete(&mut chat, "ana", "um");
    chat.must("ana", "forget", json!({"user": "um"}));
    chat.must("um", "login", json!({}));
    chat.must("um", "channel", json!({"channel": "um"}));

    let users: Vec<_> = chat.state.accounts.users().chain(["alertas"]).collect();
    let joined = channels::joined(&chat.state, &samples::name("robo"))
        .map(|(_, name)| name.to_owned())
        .collect::<Vec<_>>();
    let all = json!({"users": users, "channels": [joined[0], joined[1], "um", "dois", "tres"]});
    let before = ids(&mut chat, all.clone());
    assert_eq!(["users", "channels"].map(|key| before[key].as_array().map(Vec::len)), [Some(9), Some(5)]);
    for _ in 0..2 {
        chat = restore(&mut chat);
        assert_eq!(ids(&mut chat, all.clone()), before);
        assert_eq!(ids(&mut chat, gone.clone()), ids(&mut chat, json!({})));
    }
}

#[test]
fn an_id_finds_its_channel_after_that_comes_back_or_is_merged() {
    let mut chat = team_with_bot();
    let before = ids(&mut chat, json!({"channels": ["geral"]}));
    let by_id = json!({"ids": [before["channels"][0]["id"]]});
    let backup = stream(exported(&mut chat));
    delete(&mut chat, "ana", "geral");
    bring_back(&mut chat, &backup, "geral").expect("it comes back");
    assert_eq!(ids(&mut chat, by_id.clone()), before);
    assert_eq!(ids(&mut restore(&mut chat), by_id.clone()), before);

    let mut used = MemoryChat::new();
    used.must("zeca", "channel", json!({"channel": "geral"}));
    import(&mut used, &backup).expect("it is restored");
    assert_eq!(ids(&mut used, by_id)["channels"][0]["channel"], "geral");
}

#[test]
fn a_restored_bot_keeps_its_controls_and_commands_and_hears_only_what_follows() {
    let mut chat = team_with_bot();
    chat.must("ana", "read_token", json!({"name": "assistente"}));
    let [kept, replaced, removed, private] = ["publish", "publish", "publish", "message"].map(|service| {
        let target =
            chat.must("robo", service, json!({"channel": "geral", "dst": "dora", "message": "Pedido"}));
        give_controls(&mut chat, target, "antes");
        target
    });
    for target in [replaced, removed] {
        chat.must("robo", "edit", json!({"target": target, "message": "Outro pedido"}));
    }
    chat.must("ana", "forget", json!({"user": "dora"}));
    for target in [replaced, private] {
        give_controls(&mut chat, target, "depois");
    }
    let act = |chat: &mut MemoryChat, target: u64| {
        let keys = json!({"channel": "geral", "message": "oi", "name": "deploy", "target": target, "action_id": "ok", "option": "sim"});
        ["publish", "run_command", "press"].map(|service| chat.must("bia", service, keys.clone()))
    };
    act(&mut chat, kept);

    let mut restored = restore(&mut chat);
    assert_same(&restored, &chat);
    let targets = restored.messages();
    let found = restored.ask("robo", "message_controls", json!({"targets": targets})).expect("it is there");
    assert_eq!(
        json!([0, 1, 2, 3].map(|at| &found["messages"][at]["message"])),
        json!(["antes", "depois", "depois", null])
    );
    let later = act(&mut restored, targets[1]);
    // The bot connects only now.
    restored.must("robo", "listen", json!({"keep_position": true}));
    let page = restored.ask("robo", "bot_events", json!({"since": 0})).expect("it is a bot");
    let heard: Vec<_> = page["events"].as_array().expect("a list").iter().map(|it| &it["index"]).collect();
    assert_eq!(json!(heard), json!(later));

    chat.must("ana", "forget", json!({"user": "robo"}));
    assert_same(&restore(&mut chat), &chat);
}

#[test]
fn a_command_that_is_taken_here_is_reported_and_the_import_goes_on() {
    let (mut original, mut used) = (team_with_bot(), MemoryChat::new());
    original.must("ana", "command", json!({"bot": "robo", "name": "voltar"}));
    operator::operate(&mut used, "bot", json!({"name": "outro"}));
    operator::operate(&mut used, "command", json!({"bot": "outro", "name": "deploy"}));
    let (backup, scope) = (stream(exported(&mut original)), Scope::default());
    let tallies = backup.files().into_iter().map(|file| (file, Tally::default())).collect();
    let inspection = inspect(&backup, &scope, Default::default()).expect("it is whole");
    take_all(&mut used, &backup, &inspection, &scope, &tallies).expect("it goes on");
    assert_eq!(tallies.values().map(|tally| tally.failed.get()).sum::<u64>(), 1);
    let listed = used.ask("ana", "commands", json!({})).expect("she is there");
    assert_eq!(json!([0, 1].map(|at| &listed["commands"][at]["bot"])), json!(["outro", "robo"]));
}

#[test]
fn a_channel_comes_back_without_the_controls_of_an_expired_message() {
    let mut chat = team_with_bot();
    let target = chat.must("robo", "publish", json!({"channel": "geral", "message": "texto 7"}));
    give_controls(&mut chat, target, "texto 7");
    let backup = stream(exported(&mut chat));
    chat.time = chat.time.plus(Duration::from_hours(48));
    chat.must("ana", "retention", json!({"channel": "geral", "days": 1}));
    chat.expire();
    delete(&mut chat, "ana", "geral");
    bring_back(&mut chat, &backup, "geral").expect("it comes back");
    assert!(stored_texts(&chat).is_empty());
}
