//! Whom keywords call, and that nobody else can tell.

use std::time::Duration;

use papo_fuzz::MemoryChat;
use papo_fuzz::samples::TIME;
use papo_protocol::Operation;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::wire::check::{self, Origin};
use serde_json::{Value, json};

use crate::servidor::ask;

const NONE: [Index; 0] = [];

/// Ana and Bia are in `geral`, and Caio is not. All have this keyword.
fn team(keyword: &str) -> MemoryChat {
    let mut chat = MemoryChat::new(TIME);
    for user in ["ana", "bia", "caio"] {
        chat.must(user, "login", json!({"hash": "$argon2id$"}));
        set(&mut chat, user, &[keyword]);
    }
    chat.must("ana", "channel", json!({"channel": "geral"}));
    for user in ["ana", "bia"] {
        chat.must(user, "join", json!({"channel": "geral"}));
    }
    chat
}

fn set(chat: &mut MemoryChat, user: &str, keywords: &[&str]) {
    ask(chat, user, "keywords", json!({"keywords": keywords})).unwrap();
}

fn write(chat: &mut MemoryChat, service: &str, keys: Value) -> Index {
    ask(chat, "ana", service, keys).unwrap();
    chat.state.last_applied()
}

fn say(chat: &mut MemoryChat, text: &str, reply_to: Option<Index>) -> Index {
    write(chat, "publish", json!({"channel": "geral", "message": text, "reply_to": reply_to}))
}

fn edit(chat: &mut MemoryChat, target: Index, text: &str) -> Index {
    write(chat, "edit", json!({"target": target, "message": text}))
}

/// The entries by which the user has unread mentions, the newest first.
fn mentions(chat: &mut MemoryChat, user: &str) -> Vec<Index> {
    let page = chat.ask(user, "activity", json!({"unread": true})).unwrap();
    let calls = page["messages"].as_array().unwrap().iter().filter(|listed| listed["call"] == "mention");
    calls.map(|listed| listed["at"].as_u64().unwrap()).collect()
}

/// Adds the member `deploy-bot`, who is shown as Release Helper, and the emoji `:deploy-parrot:`.
fn add_namesakes(chat: &mut MemoryChat) {
    chat.must("deploy-bot", "login", json!({"hash": "$argon2id$"}));
    chat.must("deploy-bot", "join", json!({"channel": "geral"}));
    ask(chat, "deploy-bot", "profile", json!({"display_name": "Release Helper"})).unwrap();
    let file = chat.upload("ana", "parrot.gif", b"GIF", true).unwrap();
    chat.must("ana", "add_emoji", json!({"name": "deploy-parrot", "file": file}));
}

/// The page is tested with the same cases. It cannot parse a text, so a case with any markup also has its tree.
#[test]
fn a_keyword_matches_the_whole_words_that_a_reader_sees() {
    let chat = &mut team("nada");
    add_namesakes(chat);
    let cases: Vec<Value> =
        serde_json::from_str(include_str!("../../../../testing/web/keywords.json")).unwrap();
    for case in cases {
        let (keyword, text) = (case[0].as_str().unwrap(), case[1].as_str().unwrap());
        let tree = papo_markup::parse(text, |name| Some(name.to_lowercase()).filter(|it| it == "deploy-bot"));
        let plain = json!([{"type": "paragraph", "children": [text]}]);
        assert_eq!(&json!(tree), case.get(3).unwrap_or(&plain));
        set(chat, "bia", &[keyword]);
        let message = say(chat, text, None);
        assert_eq!(case[2], mentions(chat, "bia").first() == Some(&message), "{keyword} in {text}");
    }
}

#[test]
fn an_edit_calls_when_a_mention_becomes_a_word() {
    for (keyword, mention) in [("deploy", "@deploy-bot"), ("release", "@Release Helper")] {
        let chat = &mut team(keyword);
        add_namesakes(chat);
        let target = say(chat, mention, None);
        assert_eq!(mentions(chat, "bia"), NONE);
        let edited = edit(chat, target, &mention[1..]);
        assert_eq!(mentions(chat, "bia"), [edited]);
    }
}

#[test]
fn a_keyword_calls_only_the_others_in_the_conversation() {
    let chat = &mut team("deploy");
    let root = say(chat, "o deploy falhou", None);
    let reply = say(chat, "outro deploy", Some(root));
    say(chat, "pronto", Some(root));
    let private = write(chat, "message", json!({"dst": "caio", "message": "deploy?"}));
    chat.must("caio", "join", json!({"channel": "geral"}));
    assert_eq!(mentions(chat, "bia"), [reply, root]);
    assert_eq!(mentions(chat, "caio"), [private]);
    assert_eq!(mentions(chat, "ana"), NONE);
    let counts = &chat.ask("bia", "unread", json!({})).unwrap()["conversations"][0];
    assert_eq!([&counts["mentions"], &counts["threads"][0]["unread"]], [1, 1]);
}

#[test]
fn an_edit_changes_a_call_only_if_it_adds_or_removes_the_keyword() {
    let chat = &mut team("deploy");
    let root = say(chat, "oi", None);
    for thread in [None, Some(root)] {
        let target = say(chat, "@bia, o deploy", thread);
        edit(chat, target, "o deploy");
        edit(chat, target, "o deploy!");
        assert_eq!(mentions(chat, "bia"), [target]);
        edit(chat, target, "nada");
        assert_eq!(mentions(chat, "bia"), NONE);
        chat.must("bia", "mark_all_read", json!({}));
        let added = edit(chat, target, "deploy de novo");
        assert_eq!(mentions(chat, "bia"), [added]);
        write(chat, "delete", json!({"target": target}));
        assert_eq!(mentions(chat, "bia"), NONE);
    }
}

#[test]
fn a_reply_stays_unread_when_an_edit_removes_its_keyword() {
    let chat = &mut team("deploy");
    let root = say(chat, "oi", None);
    let keys = json!({"channel": "geral", "message": "deploy", "reply_to": root, "also_to_channel": true});
    let reply = write(chat, "publish", keys);
    edit(chat, reply, "nada");
    let counts = &chat.ask("bia", "unread", json!({})).unwrap()["conversations"][0];
    assert_eq!(counts["newest"], json!([{"index": root}, {"index": reply, "thread": root}]));
}

#[test]
fn replaced_keywords_are_erased_and_their_calls_survive_edits_and_a_replay() {
    let chat = &mut team("plano");
    set(chat, "bia", &["Plano Secreto", "plano b"]);
    let [called, other] = ["plano secreto", "plano"].map(|text| say(chat, text, None));
    set(chat, "bia", &["plano"]);
    edit(chat, other, "plano!");
    let later = say(chat, "outro plano", None);
    set(chat, "bia", &[]);
    edit(chat, called, "plano secreto!");
    say(chat, "plano secreto", None);
    set(chat, "caio", &["Secreto"]);
    chat.must("caio", "forget", json!({}));
    let mut replayed = MemoryChat::new(TIME);
    for entry in &chat.tables.log[1..] {
        assert!(
            entry.clone().take_plaintexts().iter().flatten().all(|stored| !stored.text.contains("Secreto"))
        );
        replayed.tables.push(entry.clone(), &replayed.state.apply(entry));
    }
    assert_eq!(replayed.state.digest(), chat.state.digest());
    assert_eq!(mentions(chat, "bia"), [later, called]);
    assert_eq!(mentions(&mut replayed, "bia"), [later, called]);
}

#[test]
fn the_author_sees_the_same_whether_or_not_a_keyword_has_called() {
    let seen = ["deploy", "outra"].map(|keyword| {
        let chat = &mut team("nada");
        set(chat, "bia", &[keyword]);
        let root = say(chat, "deploy, @Beatriz", None);
        let reply = say(chat, "oi", Some(root));
        edit(chat, reply, "deploy, @caio");
        let last = say(chat, "deploy", Some(root));
        ask(chat, "bia", "profile", json!({"display_name": "Beatriz"})).unwrap();
        write(chat, "mention", json!({"target": root, "user": "bia"}));
        let keys = json!({"channel": "geral", "targets": [root, reply, last], "since": 0});
        ["full_lookup", "full_messages", "full_threads", "full_preferences", "sync", "people"]
            .map(|read| ask(chat, "ana", read, keys.clone()).expect(read))
    });
    assert_eq!(seen[0], seen[1]);
}

#[test]
fn a_scheduled_message_calls_by_the_keywords_of_the_moment_it_is_sent() {
    let chat = &mut team("outra");
    let at = TIME.plus(Duration::from_mins(5));
    write(chat, "schedule", json!({"channel": "geral", "message": "deploy", "at": timestamp::format(at)}));
    set(chat, "bia", &["deploy"]);
    chat.time = at;
    let sent = chat.send_due_message();
    assert_eq!(mentions(chat, "bia"), [sent]);
}

#[test]
fn a_shared_keyword_calls_a_thousand_members() {
    let chat = &mut team("deploy");
    let people: Vec<_> = (0..1000).map(|number| format!("pessoa{number}")).collect();
    for user in &people {
        chat.must(user, "login", json!({"hash": "$argon2id$"}));
        chat.must(user, "join", json!({"channel": "geral"}));
        set(chat, user, &["deploy"]);
    }
    let message = say(chat, "deploy", None);
    assert!(people.iter().all(|user| mentions(chat, user) == [message]));
}

#[test]
fn keywords_are_tidied_and_bad_ones_are_refused_with_their_reason() {
    let chat = &mut team("deploy");
    set(chat, "bia", &[" Big \n launch ", "big LAUNCH", "C", "C++", ":fire:", "🔥"]);
    assert_eq!(
        chat.ask("bia", "full_preferences", json!({})).unwrap()["keywords"],
        json!(["Big launch", "C", "C++", "🔥"])
    );
    for (keywords, reason) in [
        (json!(vec!["a"; 51]), "up to 50 keywords"),
        (json!(["é".repeat(51)]), "up to 50 characters"),
        (json!(["?!"]), "have a letter"),
        (json!([null]), "have a letter"),
        (json!(["see https://example.org"]), "no link"),
    ] {
        let mut operation = Operation::read("keywords", json!({"keywords": keywords})).unwrap().unwrap();
        let error = check::operation(&mut operation, Origin::Here).unwrap_err().to_string();
        assert!(error.contains(reason), "{error}");
    }
}
