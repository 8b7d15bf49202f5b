//! Handles, scheduled messages and previews in backups.

use papo_chat::{channels, schedule};
use papo_protocol::log::{NameKind, NameRef};
use papo_protocol::operation::EditMessage;

use super::comeback::{bring_back, delete};
use super::facts::stored_texts;
use super::*;

/// Imports twice, and returns the notes of the first time.
#[track_caller]
pub(super) fn merge(chat: &mut MemoryChat, original: &mut MemoryChat) -> String {
    let backup = stream(exported(original));
    let notes = import(chat, &backup).expect("it is imported");
    let last = chat.state.last_applied();
    import(chat, &backup).expect("it can be repeated");
    assert_eq!(chat.state.last_applied(), last, "imported twice: {:?}", chat.tables.log.last());
    notes
}

pub(super) fn restore(original: &mut MemoryChat) -> MemoryChat {
    let mut restored = MemoryChat::new();
    merge(&mut restored, original);
    restored
}

/// Gives the private channel a handle, with which Ana calls Caio in `geral`.
fn call(chat: &mut MemoryChat, handle: &str) {
    chat.must("caio", "join", json!({"channel": "geral"}));
    chat.must("bia", "handle", json!({"channel": "cofre", "handle": handle}));
    chat.must("ana", "publish", json!({"channel": "geral", "message": "vejam", "mentions": [handle]}));
}

/// One key of each item in Caio's answer.
fn column(chat: &mut MemoryChat, service: &str, list: &str, key: &str) -> Vec<Value> {
    let reply = chat.ask("caio", service, json!({})).expect(service);
    reply[list].as_array().expect("a list").iter().map(|it| it[key].clone()).collect()
}

fn handles(chat: &mut MemoryChat) -> Vec<Value> {
    column(chat, "handles", "handles", "handle")
}

fn calls(chat: &mut MemoryChat) -> usize {
    column(chat, "activity", "messages", "index").len()
}

fn schedule(chat: &mut MemoryChat, text: u8, mut keys: Value) -> u64 {
    keys["channel"] = "cofre".into();
    keys["message"] = format!("texto {text}").into();
    keys["now"] = true.into();
    chat.must("caio", "schedule", keys)
}

#[test]
fn replaced_and_removed_handles_have_called_the_same_people_and_leave_no_account() {
    let mut chat = team();
    call(&mut chat, "eva");
    call(&mut chat, "equipe");
    chat.must("bia", "handle", json!({"channel": "cofre", "remove": true}));
    chat.must("eva", "login", json!({}));
    call(&mut chat, "equipe");
    let mut restored = restore(&mut restore(&mut chat));
    assert_same(&restored, &chat);
    assert_eq!(calls(&mut restored), 3);
    assert_eq!(restored.state.name_memory(), chat.state.name_memory());

    delete(&mut chat, "bia", "cofre");
    merge(&mut restored, &mut chat);
    let restored = restore(&mut chat);
    assert_eq!(restored.state.name_memory(), chat.state.name_memory());
    assert!(restored.records().all(|it| it.operation.wire_name() != "forget"));
}

#[test]
fn a_freed_handle_stays_free_and_an_edit_keeps_its_call() {
    let mut chat = team();
    chat.invite("ana", true);
    call(&mut chat, "equipe");
    let mut edit = EditMessage::new(chat.state.last_applied(), "vejam!".into());
    edit.channel = Some(samples::name("geral").into());
    edit.mentions
        .0
        .extend(channels::id_of(&chat.state, NameKind::User, &samples::name("equipe")).map(NameRef::ById));
    let mut earlier = restore(&mut chat);
    chat.must("ana", "free_handle", json!({"handle": "equipe"}));
    chat.append(Some(&samples::name("ana")), true, None, Payload::Chat(edit.into()))
        .expect("it is her message");
    merge(&mut earlier, &mut chat);
    for mut restored in [restore(&mut chat), earlier] {
        assert_eq!(handles(&mut restored), [""; 0]);
        assert_eq!(calls(&mut restored), 1);
    }
}

#[test]
fn a_handle_whose_name_is_a_persons_here_gets_a_number() {
    let (mut original, mut chat) = (team(), MemoryChat::new());
    call(&mut original, "eva");
    chat.must("eva", "login", json!({}));
    let notes = merge(&mut chat, &mut original);
    assert!(notes.contains(r#"the handle "eva" is named "eva-2" here"#), "{notes}");
    call(&mut original, "eva");
    merge(&mut chat, &mut original);
    assert_eq!(handles(&mut chat), ["eva-2"]);
    assert_eq!(calls(&mut chat), 2);
    assert!(!chat.state.accounts.is_bot(chat.user("eva").expect("she is there")));
}

#[test]
fn a_person_whose_name_is_a_handle_here_stops_the_import_before_it_writes() {
    let mut original = team();
    let mut chat = restore(&mut original);
    original.must("eva", "login", json!({}));
    call(&mut chat, "Eva");
    let last = chat.state.last_applied();
    let error = import(&mut chat, &stream(exported(&mut original))).expect_err("a clash");
    assert!(error.contains(r#"has the handle "eva""#) && !error.contains("delete that"), "{error}");
    assert_eq!(chat.state.last_applied(), last);
    call(&mut chat, "equipe");
    merge(&mut chat, &mut original);
    assert!(chat.user("eva").is_some());
}

#[test]
fn a_channel_comes_back_with_its_handle_unless_that_was_replaced() {
    let mut chat = team();
    call(&mut chat, "equipe");
    let backup = stream(exported(&mut chat));
    delete(&mut chat, "bia", "cofre");
    bring_back(&mut chat, &backup, "cofre").expect("it comes back");
    assert_eq!(handles(&mut chat), ["equipe"]);
    call(&mut chat, "plantao");
    delete(&mut chat, "bia", "cofre");
    bring_back(&mut chat, &backup, "cofre").expect("it comes back");
    assert_eq!(handles(&mut chat), [""; 0]);

    let mut empty = MemoryChat::new();
    bring_back(&mut empty, &backup, "geral").expect("it is restored");
    assert_eq!(empty.user("equipe"), None);
}

#[test]
fn only_waiting_messages_are_restored_and_none_is_due() {
    let mut chat = team();
    let root = chat.messages()[0];
    let file = chat.upload("caio", "planta", b"linhas", true).expect("it is stored");
    let replaced = schedule(&mut chat, 1, json!({"files": [file], "reply_to": root}));
    let withdrawn = schedule(&mut chat, 2, json!({}));
    let mut earlier = restore(&mut chat);
    schedule(&mut chat, 3, json!({"files": [file], "reply_to": root, "target": replaced}));
    chat.must("caio", "unschedule", json!({"target": withdrawn}));
    merge(&mut earlier, &mut chat);
    for restored in [&mut restore(&mut chat), &mut earlier] {
        assert_same(restored, &chat);
        assert_eq!(stored_texts(restored), [3].into());
        assert_eq!(column(restored, "scheduled", "messages", "refused"), ["restored"]);
        assert_eq!(column(restored, "scheduled", "messages", "files")[0][0]["name"], "planta");
        assert!(schedule::due_messages(&restored.state, papo_protocol::clock::WallTime::NEVER).is_none());
    }
    // The withdrawal stays in the backup, and its message goes with the channel. The waiting one has returned to its author.
    delete(&mut chat, "bia", "cofre");
    let restored = &mut restore(&mut chat);
    assert_same(restored, &chat);
    assert_eq!(column(restored, "scheduled", "messages", "message"), ["texto 3"]);
    assert_eq!(column(restored, "scheduled", "messages", "dst"), ["caio"]);
    assert_eq!(column(restored, "scheduled", "messages", "files")[0][0]["name"], "planta");
}

#[test]
fn a_scheduled_message_whose_recipient_or_thread_is_gone_is_restored() {
    let mut chat = team();
    let root = chat.must("bia", "publish", json!({"channel": "cofre", "message": "pauta"}));
    schedule(&mut chat, 1, json!({ "reply_to": root }));
    chat.must("caio", "schedule", json!({"dst": "bia", "message": "texto 2", "now": true}));
    chat.must("bia", "delete", json!({ "target": root }));
    chat.must("bia", "forget", json!({}));
    assert_eq!(column(&mut restore(&mut chat), "scheduled", "messages", "message"), ["texto 1", "texto 2"]);
}

#[test]
fn a_message_that_was_withdrawn_here_stays_so_and_takes_no_other_with_it() {
    let mut chat = team();
    let withdrawn = schedule(&mut chat, 1, json!({}));
    schedule(&mut chat, 2, json!({}));
    let mut other = restore(&mut chat);
    chat.must("caio", "unschedule", json!({"target": withdrawn}));
    let first = column(&mut other, "scheduled", "messages", "index").remove(0);
    let second = schedule(&mut other, 3, json!({"target": first}));
    schedule(&mut other, 4, json!({"target": second}));
    merge(&mut chat, &mut other);
    assert_eq!(stored_texts(&chat), [2].into());
}

#[test]
fn a_channel_comes_back_without_scheduled_messages_and_withdrawn_previews() {
    let mut chat = team();
    schedule(&mut chat, 1, json!({}));
    let [removed, deleted, _] = [2, 3, 4].map(|number| {
        let target = chat.must("caio", "publish", json!({"channel": "cofre", "message": "veja"}));
        let title = format!("texto {number}");
        chat.must(
            "caio",
            "add_preview",
            json!({"target": target, "address": "https://example.org/", "title": title}),
        );
        target
    });
    let backup = stream(exported(&mut chat));
    chat.must("caio", "remove_preview", json!({"target": removed}));
    chat.must("caio", "delete", json!({"target": deleted}));
    delete(&mut chat, "bia", "cofre");
    let is_done = (1..100).any(|answers_left| {
        chat.answers_left = answers_left;
        let is_done = import(&mut chat, &backup).is_ok();
        assert!(stored_texts(&chat).is_subset(&[1, 4].into()));
        is_done
    });
    assert!(is_done && stored_texts(&chat).contains(&4));
    // Its author has it since the deletion, and gets no second copy.
    assert_eq!(column(&mut chat, "scheduled", "messages", "refused"), ["channel_deleted"]);
}
