//! The backup of another chat, whose people and channels have names that this chat has too.

use super::operator::operate;
use super::*;

/// A chat whose administrator has written in `staff`.
fn chat_of(admin: &str) -> MemoryChat {
    let mut chat = MemoryChat::new();
    chat.invite(admin, true);
    chat.must(admin, "channel", json!({"channel": "staff"}));
    chat.must(admin, "publish", json!({"channel": "staff", "message": format!("by {admin}")}));
    chat
}

fn add_guest(chat: &mut MemoryChat, admin: &str, guest: &str) {
    chat.invite(guest, false);
    chat.must(admin, "invite", json!({"channel": "staff", "user": guest}));
    chat.must(admin, "guest", json!({"user": guest}));
}

fn texts(chat: &mut MemoryChat, reader: &str, channel: &str) -> Vec<Value> {
    let page = chat.ask(reader, "messages", json!({"channel": channel})).unwrap_or_default();
    page["messages"].as_array().into_iter().flatten().map(|message| message["message"].clone()).collect()
}

fn merge(chat: &mut MemoryChat, other: &mut MemoryChat) -> String {
    let backup = stream(exported(other));
    let notes = import(chat, &backup).expect("it is imported");
    let last = chat.state.last_applied();
    import(chat, &backup).expect("it can be repeated");
    assert_eq!(chat.state.last_applied(), last, "nothing is imported twice");
    notes
}

#[test]
fn the_guests_of_a_backup_read_only_their_own_channel_also_after_a_later_backup() {
    let (mut chat, mut other) = (chat_of("ana"), chat_of("bia"));
    add_guest(&mut other, "bia", "gus");
    let notes = merge(&mut chat, &mut other);
    assert!(notes.contains("\"staff\" is named \"staff-2\"") && notes.contains("guests"), "{notes}");
    other.must("gus", "publish", json!({"channel": "staff", "message": "later"}));
    merge(&mut chat, &mut other);
    assert_eq!(texts(&mut chat, "gus", "staff"), [""; 0]);
    assert_eq!(texts(&mut chat, "gus", "staff-2"), ["by bia", "later"]);
    assert_eq!(texts(&mut chat, "ana", "staff"), ["by ana"]);
}

#[test]
fn the_guests_of_this_chat_read_nothing_of_a_backup() {
    let (mut chat, mut other) = (chat_of("ana"), chat_of("bia"));
    add_guest(&mut chat, "ana", "gus");
    merge(&mut chat, &mut other);
    assert_eq!(texts(&mut chat, "gus", "staff"), ["by ana"]);
    assert_eq!(texts(&mut chat, "ana", "staff-2"), ["by bia"]);
}

#[test]
fn a_deleted_channel_does_not_come_back_to_the_guests_of_its_successor() {
    let mut chat = chat_of("ana");
    let backup = stream(exported(&mut chat));
    chat.must("ana", "delete_channel", json!({"channel": "staff"}));
    chat.purge();
    chat.must("ana", "channel", json!({"channel": "staff"}));
    add_guest(&mut chat, "ana", "gus");
    let scope = Scope { channel: vec!["staff".to_owned()], ..Scope::default() };
    import_with(&mut chat, &backup, &scope).expect("it comes back");
    assert_eq!(texts(&mut chat, "gus", "staff"), [""; 0]);
    assert_eq!(texts(&mut chat, "ana", "staff-2"), ["by ana"]);
}

#[test]
fn the_age_limit_of_one_channel_erases_nothing_of_its_namesake() {
    for limited in 0..2 {
        let mut chats = [chat_of("ana"), chat_of("bia")];
        chats[limited].must(["ana", "bia"][limited], "retention", json!({"channel": "staff", "days": 1}));
        let [chat, other] = &mut chats;
        assert!(merge(chat, other).contains("erases old messages"));
        assert_eq!(texts(chat, "ana", "staff-2"), ["by bia"]);
    }
}

#[test]
fn an_empty_channel_of_a_new_install_takes_the_history_and_the_guests_of_its_namesake() {
    let (mut chat, mut other) = (MemoryChat::new(), chat_of("bia"));
    chat.invite("ana", true);
    chat.must("ana", "channel", json!({"channel": "staff"}));
    add_guest(&mut other, "bia", "gus");
    merge(&mut chat, &mut other);
    assert_eq!(texts(&mut chat, "gus", "staff"), ["by bia"]);
}

#[test]
fn a_member_who_became_a_guest_gets_no_default_channel_of_this_chat() {
    let (mut chat, mut other) = (chat_of("ana"), chat_of("bia"));
    chat.must("ana", "default_channel", json!({"channel": "staff"}));
    other.invite("gus", false);
    operate(&mut other, "guest", json!({"user": "gus"}));
    merge(&mut chat, &mut other);
    assert_eq!(texts(&mut chat, "ana", "staff"), ["by ana", "by bia"]);
    assert_eq!(texts(&mut chat, "gus", "staff"), [""; 0]);
}

#[test]
fn a_later_backup_brings_no_guest_into_a_merged_channel() {
    let (mut chat, mut other) = (chat_of("ana"), chat_of("bia"));
    other.invite("eva", false);
    other.must("eva", "join", json!({"channel": "staff"}));
    merge(&mut chat, &mut other);
    other.forget_requests();
    other.must("bia", "guest", json!({"user": "eva"}));
    add_guest(&mut other, "bia", "gus");
    merge(&mut chat, &mut other);
    for guest in ["eva", "gus"] {
        assert_eq!(texts(&mut chat, guest, "staff"), [""; 0], "{guest}");
    }
}

#[test]
fn a_name_that_has_written_goes_to_no_stranger_and_no_namesake() {
    let mut original = MemoryChat::new();
    original.must("ana", "login", json!({}));
    original.must("rui", "channel", json!({"channel": "geral"}));
    for user in ["ana", "rui"] {
        original.must(user, "publish", json!({"channel": "geral", "message": "oi"}));
    }
    let mut restored = MemoryChat::new();
    let notes = merge(&mut restored, &mut original);
    assert!(notes.contains("`papo invite NAME`): ana, rui"), "{notes}");
    for user in ["ana", "rui"] {
        assert!(restored.tries(user, "login", json!({})).is_err(), "{user} is free");
        restored.invite(user, false);
    }
    let error = import(&mut chat_of("ana"), &stream(exported(&mut original))).expect_err("the names clash");
    assert!(error.contains("another account \"ana\""), "{error}");
}
