//! Chats that change during an export, or between two imports.

use papo_chat::accounts;
use papo_fuzz::samples::name;

use super::*;

#[test]
fn a_channel_that_is_deleted_during_the_export_is_not_restored() {
    let mut original = team();
    original.must("bia", "rename", json!({"channel": "cofre", "title": "sala"}));
    let said = original.must("bia", "publish", json!({"channel": "sala", "message": "segredo"}));
    original.must("caio", "react", json!({"target": said, "emoji": "👍"}));
    let other = original.must("bia", "message", json!({"dst": "caio", "message": "oi"}));
    for keys in [json!({"channel": "sala", "upto": said}), json!({"with": "bia", "upto": other})] {
        original.ask("caio", "read", keys).expect("he may read it");
    }
    original.save_markers();
    for first_page in 1..=original.accepted.len() {
        let mut original = original.clone();
        original.during_export = Some((first_page, |chat| {
            chat.must("bia", "delete_channel", json!({"channel": "sala"}));
            chat.must("ana", "channel", json!({"channel": "cofre"}));
            chat.must("ana", "publish", json!({"channel": "cofre", "message": "novo"}));
        }));
        let (backup, mut restored) = (stream(exported(&mut original)), MemoryChat::new());
        let notes = import(&mut restored, &backup).expect("it is restored");
        assert!(!notes.contains("is named"), "{notes}");
        assert_same(&restored, &original);
        let before = restored.state.last_applied();
        import(&mut restored, &backup).expect("it can be repeated");
        assert_eq!(restored.state.last_applied(), before, "with {first_page} records on the first page");
    }
}

#[test]
fn a_message_that_is_edited_during_the_export_has_its_last_text() {
    let mut original = team();
    original.during_export = Some((original.accepted.len(), |chat| {
        let said = chat.messages()[0];
        chat.must("caio", "edit", json!({"target": said, "message": "novo"}));
    }));
    let mut restored = MemoryChat::new();
    import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
    assert_same(&restored, &original);
}

fn password(chat: &MemoryChat, user: &str) -> Option<String> {
    accounts::password(&chat.state, &name(user)).map(|password| password.hash.to_string())
}

/// Gives Bia and Caio a password by an invitation, and then another one.
fn change_passwords(chat: &mut MemoryChat, hash: &str) {
    chat.forget_requests();
    for user in ["bia", "caio"] {
        chat.invite(user, false);
        chat.must(user, "password", json!({"hash": format!("$argon2id${hash}")}));
    }
}

#[test]
fn an_older_backup_after_a_newer_one_changes_no_access() {
    let mut original = team();
    change_passwords(&mut original, "velha");
    original.must("ana", "remove", json!({"user": "dora"}));
    let older = stream(exported(&mut original));
    change_passwords(&mut original, "nova");
    original.must("ana", "remove", json!({"user": "caio"}));
    original.invite("dora", false);
    let mut restored = MemoryChat::new();
    for backup in [stream(exported(&mut original)), older] {
        import(&mut restored, &backup).expect("it is restored");
        assert_same(&restored, &original);
        restored.forget_requests();
    }
}

#[test]
fn a_newer_backup_undoes_no_decision_of_the_restored_chat() {
    for is_original_later in [false, true] {
        let (mut original, mut restored) = (team(), MemoryChat::new());
        import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
        change_passwords(&mut original, "de lá");
        if !is_original_later {
            (0..2).for_each(|_| restored.forget_requests());
        }
        restored.must("ana", "remove", json!({"user": "caio"}));
        restored.must("bia", "password", json!({"hash": "$argon2id$daqui"}));
        let expelled = password(&restored, "caio");

        import(&mut restored, &stream(exported(&mut original))).expect("it is imported");
        assert_eq!(password(&restored, "caio"), expelled);
        assert!(restored.tries("caio", "password", json!({"hash": "$argon2id$x"})).is_err(), "he is back");
        let last = if is_original_later { "$argon2id$de lá" } else { "$argon2id$daqui" };
        assert_eq!(password(&restored, "bia").as_deref(), Some(last));
    }
}

#[test]
fn markers_that_have_advanced_since_the_backup_are_not_imported_again() {
    let mut chat = team();
    let read_one_more = |chat: &mut MemoryChat| {
        let said = chat.must("caio", "publish", json!({"channel": "cofre", "message": "oi"}));
        chat.ask("bia", "read", json!({"channel": "cofre", "upto": said})).expect("it is hers");
        exported(chat)
    };
    let older = read_one_more(&mut chat);
    let newer = String::from_utf8(read_one_more(&mut chat)).expect("text");
    assert_eq!(newer.matches("\"service\":\"markers\"").count(), 1, "a backup holds only the last marker");
    let before = chat.state.last_applied();
    import(&mut chat, &stream(older)).expect("it is imported");
    assert_eq!(chat.state.last_applied(), before);
}

#[test]
fn an_import_that_another_overtakes_doubles_nothing_although_the_ids_are_forgotten() {
    let mut original = team();
    for user in ["ana", "bia", "caio"] {
        let said = original.must(user, "publish", json!({"channel": "geral", "message": "oi"}));
        original.must("caio", "publish", json!({"channel": "geral", "message": "oi", "reply_to": said}));
        original.must(user, "message", json!({"dst": "dora", "message": "oi"}));
    }
    // Equal records without a time differ only by their place.
    let line =
        |number: usize| json!({"user": USERS[number % 3], "channel": USERS[number % 2], "message": "oi"});
    let old: String = (0..16).map(line).chain([json!({"end": 1})]).map(|line| format!("{line}\n")).collect();
    for bytes in [exported(&mut original), old.into_bytes()] {
        let mut alone = MemoryChat::new();
        import(&mut alone, &stream(&bytes)).expect("it is imported");
        for records in 0..16 {
            let mut chat = MemoryChat::new();
            chat.during_import = Some((records, bytes.clone()));
            import(&mut chat, &stream(&bytes)).expect("it is imported");
            assert!(chat.during_import.is_none(), "the other import has not run");
            assert_eq!(chat.records().count(), alone.records().count(), "after {records} records");
        }
    }
}

#[test]
fn a_long_run_of_deleted_messages_is_split_into_lines_that_fit_into_memory() {
    let mut original = team();
    for _ in 0..1000 {
        let said = original.must("caio", "publish", json!({"channel": "geral", "message": "oi"}));
        original.must("caio", "delete", json!({"target": said}));
    }
    let backup = exported(&mut original);
    let longest = backup.split(|byte| *byte == b'\n').map(<[u8]>::len).max();
    assert!(backup.len() > 300_000 && longest < Some(270_000), "{longest:?} of {}", backup.len());
    backup::verify(&stream(backup)).and_then(|found| found.require_whole()).expect("it is whole");
}

#[test]
fn pages_that_are_read_together_give_each_record_once() {
    let mut chat = team();
    // Other entries make pages overlap, and long texts leave gaps between them.
    for number in 0..1000 {
        let text = "a".repeat(if (450..520).contains(&number) { 8000 } else { 1 });
        chat.must("caio", "publish", json!({"channel": "geral", "message": text}));
        if number % 50 == 0 {
            chat.append(None, false, None, Payload::Noop).expect("it is never refused");
        }
    }
    let mut read = Vec::new();
    let pages = crate::chat::Pages::new(0, chat.state.last_applied());
    crate::chat::each_record(&mut chat, pages, "reading", |record, _| {
        read.push(record.index);
        Ok(())
    })
    .expect("it is read");
    assert_eq!(read, chat.records().map(|record| record.index).collect::<Vec<_>>());
}
