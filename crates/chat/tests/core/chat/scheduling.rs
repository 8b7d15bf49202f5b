//! A scheduled message appears once, or stays with its author.

use std::time::Duration;

use papo_chat::{DueMessage, schedule};
use papo_protocol::clock::timestamp;
use papo_protocol::log::{ClusterId, Payload, Salt};
use papo_protocol::operation::MakePublic;
use papo_protocol::{ForkStep, Operation, Refusal};

use super::*;

const HOUR: Duration = Duration::from_hours(1);

/// Bia schedules a message for an hour from now.
fn schedule(chat: &mut MemoryChat, mut keys: Value) -> Result<Index, Refusal> {
    keys["at"] = timestamp::format(chat.time.plus(HOUR)).into();
    keys["message"] = keys["message"].as_str().unwrap_or("surpresa").into();
    chat.tries("bia", "schedule", keys)
}

fn due(chat: &MemoryChat) -> Vec<DueMessage> {
    schedule::due_messages(&chat.state, chat.time).map(|read| read.run(&chat.tables)).unwrap_or_default()
}

fn due_in_an_hour(chat: &mut MemoryChat) -> DueMessage {
    assert!(due(chat).is_empty());
    chat.time = chat.time.plus(HOUR);
    due(chat).pop().expect("it is due")
}

fn send(chat: &mut MemoryChat, due: &DueMessage, message: &Operation) -> Result<Index, Refusal> {
    let salt = Salt(u128::from(chat.state.last_applied()).to_le_bytes());
    let (id, payload) = due.attempt(&chat.state, message.clone(), salt);
    chat.append(Some(&chat.state.accounts.account_name(due.author())), true, Some(id), payload)
}

#[test]
fn two_coordinators_send_it_once_and_leave_one_copy() {
    let chat = &mut team();
    let target = schedule(chat, json!({"channel": "geral"})).unwrap();
    assert_eq!(listed(chat, "scheduled"), [target]);
    for service in ["scheduled", "messages", "lookup", "search"] {
        let seen =
            chat.ask("ana", service, json!({"channel": "geral", "targets": [target], "query": "surpresa"}));
        assert_eq!(seen.unwrap()["messages"], json!([]), "{service}");
    }
    assert_eq!(chat.tries("ana", "unschedule", json!({ "target": target })), Err(Refusal::NotScheduled));

    let due = due_in_an_hour(chat);
    let message = due.message(&chat.state).unwrap();
    let sent = send(chat, &due, &message).unwrap();
    assert_eq!(send(chat, &due, &message), Err(Refusal::NotScheduled));
    assert_eq!(indices(&page(chat, json!({}))["messages"]), [sent]);
    assert_eq!(schedule(chat, json!({"channel": "geral", "target": target})), Err(Refusal::NotScheduled));
    chat.must("bia", "delete", json!({ "target": sent }));
    assert!(!is_stored(chat, "surpresa"));
}

#[test]
fn what_was_scheduled_for_a_private_channel_is_not_sent_in_public() {
    let chat = &mut team();
    schedule(chat, json!({"channel": "cofre"})).unwrap();
    chat.append(None, false, None, Payload::Chat(MakePublic::new("cofre".into()).into())).unwrap();
    schedule(chat, json!({"channel": "cofre"})).unwrap();
    chat.time = chat.time.plus(HOUR);
    let mut refusals = Vec::new();
    for due in due(chat) {
        let message = due.message(&chat.state).unwrap();
        refusals.push(send(chat, &due, &message).err());
    }
    assert_eq!(refusals, [Some(Refusal::MadePublic), None]);
}

#[test]
fn whatever_ends_it_while_it_is_on_its_way_wins_and_erases_it() {
    for service in ["unschedule", "schedule", "delete_messages", "forget"] {
        let chat = &mut team();
        chat.invite("ana", true);
        let target = schedule(chat, json!({"channel": "geral"})).unwrap();
        let due = due_in_an_hour(chat);
        let message = due.message(&chat.state).unwrap();
        let author = if service.ends_with("schedule") { "bia" } else { "ana" };
        chat.must(
            author,
            service,
            json!({"target": target, "channel": "geral", "user": "bia", "message": "outra", "now": true}),
        );
        assert!(send(chat, &due, &message).is_err(), "{service}");
        assert!(!is_stored(chat, "surpresa"), "{service}");
    }
}

#[test]
fn an_author_who_may_no_longer_post_gets_the_text_back() {
    for (service, expected) in [
        ("remove", Refusal::NoSuchChannel),
        ("archive", Refusal::Archived),
        ("announcements", Refusal::AnnouncementsOnly),
        ("deactivate", Refusal::AccountDeactivated),
        ("delete", Refusal::NoSuchMessage),
    ] {
        let chat = &mut team();
        chat.invite("ana", true);
        let root = say(chat, "ana", "cofre", "raiz");
        let target =
            schedule(chat, json!({"channel": "cofre", "reply_to": root, "also_to_channel": true})).unwrap();
        chat.must("ana", service, json!({"channel": "cofre", "user": "bia", "target": root}));
        let waiting = due_in_an_hour(chat);
        assert_eq!(
            waiting.message(&chat.state).and_then(|message| send(chat, &waiting, &message)),
            Err(expected)
        );

        chat.append(None, false, None, waiting.returned(expected).into()).unwrap();
        let returned = &own(chat, "scheduled", json!({}))["messages"][0];
        assert_eq!([&returned["message"], &returned["refused"]], ["surpresa", expected.as_str()]);
        assert!(due(chat).is_empty());
        chat.must("bia", "unschedule", json!({ "target": target }));
        assert!(!is_stored(chat, "surpresa"), "{service}");
    }
}

#[test]
fn a_rehearsal_sends_nothing_and_its_end_returns_what_was_due() {
    let chat = &mut team();
    schedule(chat, json!({"dst": "ana"})).unwrap();
    let begin = ForkStep::Begin { history: ClusterId(7), until: chat.time };
    chat.append(None, false, None, Payload::Fork(begin)).unwrap();
    chat.time = chat.time.plus(HOUR);
    assert!(due(chat).is_empty());
    schedule(chat, json!({"dst": "ana", "message": "depois"})).unwrap();
    chat.append(None, false, None, Payload::Fork(ForkStep::Promote)).unwrap();
    assert_eq!(own(chat, "scheduled", json!({}))["messages"][0]["refused"], "restored");
    let later = due_in_an_hour(chat).message(&chat.state).unwrap();
    assert_eq!(later.text().and_then(|text| text.as_str()), Some("depois"));
}

#[test]
fn a_thousand_long_ones_are_listed_in_pages_and_the_next_is_refused() {
    let chat = &mut team();
    let keys = json!({"dst": "ana", "message": "a".repeat(3000)});
    let all: Vec<_> = (0..1000).map(|_| schedule(chat, keys.clone()).unwrap()).collect();
    assert_eq!(schedule(chat, keys), Err(Refusal::TooManyScheduled));
    let mut found = Vec::new();
    let mut after = json!(0);
    while !after.is_null() {
        let mut page = own(chat, "scheduled", json!({"after": after, "limit": 200}));
        assert!(page.to_string().len() < papo_protocol::query::PAGE_BYTES);
        found.extend(indices(&page["messages"]));
        after = page["next"].take();
    }
    assert_eq!(found, all);
}

#[test]
fn nothing_that_a_stolen_session_has_scheduled_is_sent() {
    let chat = &mut team();
    chat.invite("ana", true);
    schedule(chat, json!({"channel": "geral"})).unwrap();
    chat.must("ana", "end_sessions", json!({"user": "bia"}));
    chat.time = chat.time.plus(HOUR);
    assert!(due(chat).is_empty());
    assert_eq!(own(chat, "scheduled", json!({}))["messages"][0]["refused"], "sessions_ended");
}

#[test]
fn it_returns_when_its_author_ends_all_sessions_and_not_with_one() {
    for (version, service, keys, is_sent) in [
        (5, "password", json!({"hash": "$argon2id$nova"}), false),
        (5, "logout", json!({"all": true}), false),
        (5, "logout", json!({}), true),
        // The logs of 0.4.0 must give the same outcomes as they did.
        (4, "logout", json!({"all": true}), true),
    ] {
        let chat = &mut MemoryChat::of_version(version, TIME);
        chat.invite("bia", false);
        schedule(chat, json!({"dst": "bia"})).unwrap();
        let due = due_in_an_hour(chat);
        let message = due.message(&chat.state).unwrap();
        chat.must("bia", service, keys);
        assert_eq!(send(chat, &due, &message).is_ok(), is_sent, "{service}");
        assert_eq!(listed(chat, "scheduled").is_empty(), is_sent, "{service}");
        assert!(chat.tables.log.iter().all(|entry| entry.payload.required_version() <= version));
    }
}

/// Bia schedules a message to herself, and it arrives.
pub(super) fn remind(chat: &mut MemoryChat, reply_to: Option<Index>) -> Index {
    schedule(chat, json!({"dst": "bia", "reply_to": reply_to})).unwrap();
    let due = due_in_an_hour(chat);
    let message = due.message(&chat.state).unwrap();
    send(chat, &due, &message).unwrap()
}

#[test]
fn a_scheduled_note_to_oneself_is_unread_and_a_plain_one_is_not() {
    let chat = &mut team();
    let unread = |chat: &mut MemoryChat| {
        indices(&chat.ask("bia", "activity", json!({"unread": true})).unwrap()["messages"])
    };
    let first = remind(chat, None);
    let typed = chat.must("bia", "message", json!({"dst": "bia", "message": "nota"}));
    let second = remind(chat, None);
    let reply = remind(chat, Some(typed));
    chat.must("bia", "edit", json!({"target": second, "message": "outra"}));
    assert_eq!(unread(chat), [reply, second, first]);
    chat.ask("bia", "read", json!({"with": "bia", "upto": first})).unwrap();
    chat.must("bia", "mark_read", json!({"target": reply}));
    assert_eq!(unread(chat), [second]);
    assert_eq!(listed(chat, "activity"), [reply, second, first]);
}

#[test]
fn deleting_a_channel_returns_its_messages_as_notes_to_their_authors() {
    let chat = &mut team();
    let root = chat.must("ana", "publish", json!({"channel": "geral", "message": "pauta"}));
    let file = chat.upload("bia", "ata", b"linhas", true).unwrap();
    let target = schedule(chat, json!({"channel": "geral", "reply_to": root, "files": [file]})).unwrap();
    let on_its_way = due_in_an_hour(chat);
    let message = on_its_way.message(&chat.state).unwrap();
    chat.must("ana", "delete_channel", json!({"channel": "geral"}));
    chat.purge();
    chat.must("ana", "channel", json!({"channel": "geral"}));
    assert!(send(chat, &on_its_way, &message).is_err() && due(chat).is_empty());

    let returned = chat.ask("bia", "scheduled", json!({})).unwrap()["messages"][0].take();
    let shown = ["message", "refused", "dst", "channel", "reply_to"].map(|key| returned[key].clone());
    assert_eq!(json!(shown), json!(["surpresa", "channel_deleted", "bia", null, null]));
    assert_eq!(returned["files"][0]["name"], "ata");

    let target = schedule(chat, json!({"dst": "bia", "target": target, "files": [file]})).unwrap();
    chat.must("bia", "unschedule", json!({ "target": target }));
    assert!(!is_in_log(chat, "surpresa"));
}

#[test]
fn a_channel_that_was_deleted_before_the_upgrade_has_erased_its_messages() {
    let chat = &mut team_of_version(5);
    schedule(chat, json!({"channel": "geral"})).unwrap();
    chat.must("ana", "delete_channel", json!({"channel": "geral"}));
    assert!(
        chat.ask("bia", "scheduled", json!({})).unwrap()["messages"] == json!([])
            && !is_in_log(chat, "surpresa")
    );
}

#[test]
fn no_end_of_access_takes_the_text_from_its_author() {
    let channel = json!({"channel": "cofre"});
    for (author, service, destination) in [
        ("ana", "archive", &channel),
        ("ana", "remove", &channel),
        ("bia", "leave", &channel),
        ("ana", "delete_channel", &channel),
        ("caio", "forget", &json!({"dst": "caio"})),
    ] {
        let chat = &mut team();
        schedule(chat, destination.clone()).unwrap();
        let user = (service == "remove").then_some("bia");
        chat.must(author, service, json!({"channel": "cofre", "user": user}));
        chat.time = chat.time.plus(HOUR);
        for due in due(chat) {
            let refusal =
                due.message(&chat.state).and_then(|message| send(chat, &due, &message)).unwrap_err();
            chat.log_all(vec![due.returned(refusal)]);
        }
        let returned = &chat.ask("bia", "scheduled", json!({})).unwrap()["messages"][0];
        assert!(returned["message"] == "surpresa" && returned["refused"].is_string(), "{service}");
    }
}
