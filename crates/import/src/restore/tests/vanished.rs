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

#[test]
fn a_token_that_has_ended_with_its_sessions_ends_here_too_and_no_older_backup_brings_it_back() {
    let mut original = team();
    let mut unaware = restore(&mut original);
    original.must("bia", "token", json!({"name": "laptop"}));
    let mut older = restore(&mut original);
    let mut chat = restore(&mut original);
    let count = |chat: &mut MemoryChat| {
        chat.ask("bia", "tokens", json!({})).expect("a list")["tokens"].as_array().map(Vec::len)
    };
    assert_eq!(count(&mut chat), Some(1));
    original.must("bia", "logout", json!({"all": true}));
    merge(&mut chat, &mut original);
    merge(&mut chat, &mut older);
    assert_eq!([count(&mut chat), count(&mut restore(&mut original))], [Some(0); 2]);

    unaware.time = original.time.plus(std::time::Duration::from_hours(1));
    unaware.must("bia", "logout", json!({"all": true}));
    merge(&mut unaware, &mut older);
    assert_eq!(count(&mut unaware), Some(0));
}
