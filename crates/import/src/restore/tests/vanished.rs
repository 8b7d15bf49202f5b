//! A newer backup lacks something that an older one has brought.

use super::comeback::delete;
use super::everyday::{merge, restore};
use super::*;

#[test]
fn a_channel_that_the_backup_has_deleted_is_named() {
    let mut original = team();
    let mut chat = restore(&mut original);
    let mut second = restore(&mut original);
    delete(&mut original, "bia", "cofre");
    delete(&mut second, "bia", "cofre");
    for (source, words) in [(&mut original, "has deleted these"), (&mut second, "may have deleted")] {
        let notes = merge(&mut chat, source);
        assert!(notes.contains(words) && notes.ends_with(": #cofre"), "{notes}");
    }
    delete(&mut chat, "bia", "cofre");
    assert_eq!(merge(&mut chat, &mut original), "");
}

#[test]
fn a_scheduled_message_that_was_sent_waits_no_longer_and_keeps_its_file() {
    let mut original = team();
    let file = original.upload("caio", "planta", b"linhas", true).expect("it is stored");
    original.must(
        "caio",
        "schedule",
        json!({"channel": "cofre", "message": "vai", "now": true, "files": [file]}),
    );
    original.must(
        "caio",
        "schedule",
        json!({"channel": "cofre", "message": "fica", "at": "2100-01-01T00:00:00Z"}),
    );
    let older = stream(exported(&mut original));
    let mut chat = restore(&mut original);
    original.send_due_message();
    merge(&mut chat, &mut original);
    import(&mut chat, &older).expect("it is imported");
    assert_same(&chat, &original);
    assert_same(&restore(&mut chat), &original);
}

#[test]
fn a_message_that_was_scheduled_to_oneself_stays_unread() {
    let mut original = team();
    original.must("caio", "schedule", json!({"dst": "caio", "message": "lembre", "now": true}));
    original.send_due_message();
    let unread = restore(&mut original).ask("caio", "activity", json!({"unread": true})).expect("a page");
    assert_eq!(unread["messages"][0]["message"], "lembre");
}

#[test]
fn messages_that_have_expired_only_in_the_backup_are_counted() {
    let mut original = team();
    let mut chat = restore(&mut original);
    original.must("bia", "retention", json!({"channel": "cofre", "days": 1}));
    original.forget_requests();
    original.expire();
    original.must("bia", "retention", json!({"channel": "cofre", "days": 0}));
    let notes = merge(&mut chat, &mut original);
    assert!(notes.contains("expired in the backup") && notes.ends_with(": 1"), "{notes}");
}
