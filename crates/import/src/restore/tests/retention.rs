//! Backups of chats that erase old messages.

use std::time::Duration;

use super::*;

fn pass(chat: &mut MemoryChat, days: u64) {
    chat.time = chat.time.plus(Duration::from_hours(24 * days));
}

/// An empty chat that is founded this many days after the present of `original`.
fn later(original: &MemoryChat, days: u64) -> MemoryChat {
    let mut chat = MemoryChat::new();
    chat.time = original.time.shifted(1_000_000);
    pass(&mut chat, days);
    chat
}

fn texts(chat: &MemoryChat) -> Vec<String> {
    chat.records().filter_map(|record| record.text().map(str::to_owned)).collect()
}

#[test]
fn a_restored_chat_lacks_what_had_expired_and_goes_on_erasing() {
    let mut original = team();
    let say = |chat: &mut MemoryChat, user: &str, text: &str, to: Option<u64>| {
        chat.must(user, "publish", json!({"channel": "geral", "message": text, "reply_to": to}))
    };
    for user in ["ana", "bia", "caio"] {
        original.must(user, "join", json!({"channel": "geral"}));
    }
    let root = say(&mut original, "ana", "raiz", None);
    say(&mut original, "bia", "resposta antiga", Some(root));
    let deleted = say(&mut original, "bia", "apagada", None);
    original.must("bia", "delete", json!({"target": deleted}));
    pass(&mut original, 20);
    original.must("ana", "edit", json!({"target": root, "message": "raiz editada"}));
    original.must("bia", "react", json!({"target": root, "emoji": "👍"}));
    original.must("bia", "pin", json!({"target": root}));
    say(&mut original, "caio", "resposta nova", Some(root));
    original.must("ana", "retention", json!({"days": 30}));
    pass(&mut original, 11);
    original.expire();

    let (backup, mut restored) = (stream(exported(&mut original)), later(&original, 0));
    import(&mut restored, &backup).expect("it is restored");
    assert_same(&restored, &original);
    restored.expire();
    assert_same(&restored, &original);
    assert_eq!(
        (texts(&restored), restored.state.retention.retention_days(None)),
        (vec!["resposta nova".to_owned()], Some(30))
    );
    pass(&mut restored, 20);
    restored.expire();
    import(&mut restored, &backup).expect("it can be repeated");
    assert_eq!(texts(&restored), [""; 0]);
}

#[test]
fn an_age_that_had_ended_is_never_in_force_during_a_restore() {
    let mut original = team();
    for days in [1, 0] {
        original.must("ana", "retention", json!({"days": days}));
        original.must("bia", "retention", json!({"days": days, "channel": "cofre"}));
    }
    let backup = stream(exported(&mut original));
    for answers in 1..30 {
        let mut restored = later(&original, 100);
        restored.answers_left = answers;
        let is_whole = import(&mut restored, &backup).is_ok();
        restored.expire();
        let messages = restored.records().filter(|record| record.operation.text().is_some()).count();
        assert_eq!(texts(&restored).len(), messages, "after {answers} requests");
        assert!(is_whole || answers < 29);
    }
}

#[test]
fn a_restore_without_retention_brings_back_what_has_expired_since() {
    let mut original = team();
    original.must("ana", "retention", json!({"days": 50, "whole_chat": true}));
    original.must("bia", "retention", json!({"days": 30, "channel": "cofre"}));
    let (backup, mut restored) = (stream(exported(&mut original)), later(&original, 60));
    for scope in [&Scope { no_retention: true, ..Scope::default() }, &Scope::default()] {
        import_with(&mut restored, &backup, scope).expect("it is restored");
        restored.expire();
        assert_eq!(texts(&restored), ["segredo"]);
    }
}

#[test]
fn a_backup_overrules_no_later_decision_and_erases_nothing_of_another_chat() {
    let mut original = team();
    original.must("ana", "retention", json!({"days": 30}));
    let backup = stream(exported(&mut original));

    let mut decided = later(&original, 100);
    let off = Operation::read("retention", json!({"days": 0})).expect("its keys").expect("an operation");
    decided.append(None, false, None, off.into()).expect("an operator may");
    let mut older = later(&original, 0);
    older.must("eva", "login", json!({}));
    older.must("eva", "message", json!({"dst": "eva", "message": "de outro chat"}));
    pass(&mut older, 100);
    let mut younger = later(&original, 100);
    younger.must("eva", "login", json!({}));
    younger.must("eva", "message", json!({"dst": "eva", "message": "de hoje"}));
    for (mut chat, days) in
        [(later(&original, 100), Some(30)), (decided, None), (older, None), (younger, None)]
    {
        import(&mut chat, &backup).expect("it is restored");
        chat.expire();
        assert_eq!(
            (chat.state.retention.retention_days(None), texts(&chat).is_empty()),
            (days, days.is_some())
        );
    }
}
