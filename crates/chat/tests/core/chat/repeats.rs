//! Scheduled messages and reminders that repeat.

use std::time::Duration;

use papo_chat::schedule;
use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Salt;

use super::*;

fn move_to(chat: &mut MemoryChat, time: &str) {
    chat.time = timestamp::parse_with_zone(time).expect("a time");
}

/// Bia's message, which is first due at that time.
fn repeating(chat: &mut MemoryChat, at: &str, rule: Value) -> Index {
    let at = timestamp::format(timestamp::parse_with_zone(at).expect("a time"));
    let target =
        chat.must("bia", "schedule", json!({"channel": "geral", "message": "troca de turno", "at": at}));
    let mut request = json!({ "target": target });
    request["rule"] = rule;
    chat.must("bia", "repeat", request);
    target
}

fn on_mondays() -> Value {
    json!({"weekdays": [1], "time": "09:00", "time_zone": "Europe/Berlin"})
}

fn waiting(chat: &mut MemoryChat) -> Value {
    own(chat, "scheduled", json!({}))["messages"][0].take()
}

/// Sends the message at its time, and returns the next one, to the minute in UTC.
fn send_and_wait(chat: &mut MemoryChat) -> String {
    let at = waiting(chat)["at"].take();
    chat.time = chat.time.max(timestamp::parse(at.as_str().expect("a time")).expect("a time"));
    chat.send_due_message();
    chat.log_next_times();
    assert!(schedule::due_messages(&chat.state, chat.time).is_none());
    waiting(chat)["at"].as_str().expect("it waits again")[..16].to_owned()
}

#[test]
fn the_times_follow_the_authors_zone_and_the_length_of_each_month() {
    let at_night = json!({"weekdays": [6, 7], "time": "02:30", "time_zone": "Europe/Berlin"});
    let monthly = json!({"day_of_month": 31, "time": "23:00", "time_zone": "America/Sao_Paulo"});
    for (first, rule, later) in [
        (
            "2026-03-16T09:00:00+01:00",
            on_mondays(),
            ["2026-03-23T08:00", "2026-03-30T07:00", "2026-04-06T07:00"],
        ),
        // Berlin skips this time in spring, and has it twice in autumn.
        (
            "2026-03-28T02:30:00+01:00",
            at_night.clone(),
            ["2026-03-29T01:30", "2026-04-04T00:30", "2026-04-05T00:30"],
        ),
        ("2026-10-24T02:30:00+02:00", at_night, ["2026-10-25T00:30", "2026-10-31T01:30", "2026-11-01T01:30"]),
        ("2026-01-31T23:00:00-03:00", monthly, ["2026-03-01T02:00", "2026-04-01T02:00", "2026-05-01T02:00"]),
    ] {
        let chat = &mut team();
        repeating(chat, first, rule);
        assert_eq!([(); 3].map(|()| send_and_wait(chat)), later);
    }
}

#[test]
fn after_an_outage_it_is_sent_once_even_by_two_coordinators() {
    let chat = &mut team();
    repeating(chat, "2026-01-05T09:00:00+01:00", on_mondays());
    move_to(chat, "2026-02-04T12:00:00Z");
    let due = schedule::due_messages(&chat.state, chat.time).expect("it is due").run(&chat.tables).remove(0);
    let message = due.message(&chat.state).expect("it waits");
    chat.send_due_message();
    for number in 0..2 {
        let (id, payload) = due.attempt(&chat.state, message.clone(), Salt([number; 16]));
        let author = chat.state.accounts.account_name(due.author());
        assert_eq!(chat.append(Some(&author), true, Some(id), payload), Err(Refusal::NotScheduled));
        chat.log_all(vec![due.returned(Refusal::NotScheduled)]);
        chat.log_next_times();
    }
    assert_eq!(chat.records().filter(|it| it.text() == Some("troca de turno")).count(), 1);
    let next = waiting(chat);
    assert_eq!((&next["at"], &next["refused"]), (&json!("2026-02-09T08:00:00.000000Z"), &Value::Null));
}

#[test]
fn the_rule_stays_with_a_changed_message_and_is_erased_with_it() {
    let ends: [fn(&mut MemoryChat, Index) -> Index; 4] = [
        |chat, target| chat.must("bia", "unschedule", json!({"target": target})),
        |chat, target| chat.must("bia", "repeat", json!({"target": target})),
        |chat, _| chat.must("ana", "delete_channel", json!({"channel": "geral"})),
        |chat, _| chat.must("bia", "forget", json!({})),
    ];
    for (number, end) in ends.into_iter().enumerate() {
        let chat = &mut team();
        let first = repeating(chat, "2026-01-05T09:00:00+01:00", on_mondays());
        let mut keys = json!({"channel": "geral", "message": "agora", "now": true, "target": first});
        let target = chat.must("bia", "schedule", keys.clone());
        assert_eq!(send_and_wait(chat), "2025-11-10T08:00");
        assert_eq!(waiting(chat)["repeats"]["time_zone"], "Europe/Berlin");
        assert_eq!(chat.tries("ana", "repeat", json!({"target": target})), Err(Refusal::NotScheduled));
        keys["target"] = target.into();
        keys["files"] = json!([chat.upload("bia", "a.gif", b"GIF", true).expect("it is stored")]);
        assert_eq!(chat.tries("bia", "schedule", keys), Err(Refusal::CannotRepeat));
        end(chat, target);
        assert!(!is_in_log(chat, "Berlin"), "case {number}");
    }
}

#[test]
fn a_deactivated_author_sends_nothing_more() {
    let chat = &mut team();
    chat.invite("eva", true);
    repeating(chat, "2026-01-05T09:00:00+01:00", on_mondays());
    send_and_wait(chat);
    chat.must("eva", "deactivate", json!({"user": "bia"}));
    move_to(chat, "2026-01-12T08:00:00Z");
    let due = schedule::due_messages(&chat.state, chat.time).expect("it is due").run(&chat.tables).remove(0);
    let (id, payload) = due.attempt(&chat.state, due.message(&chat.state).expect("it waits"), Salt([1; 16]));
    let author = chat.state.accounts.account_name(due.author());
    let refusal = chat.append(Some(&author), true, Some(id), payload).expect_err("she is deactivated");
    chat.log_all(vec![due.returned(refusal)]);
    assert!(schedule::due_messages(&chat.state, chat.time.plus(Duration::from_hours(1000))).is_none());
}

#[test]
fn a_reminder_appears_at_each_time_and_once_after_an_outage() {
    let chat = &mut team();
    let target = say(chat, "ana", "geral", "revisar os alertas");
    assert_eq!(
        chat.tries("bia", "repeat", json!({"target": target, "rule": on_mondays()})),
        Err(Refusal::NotScheduled)
    );
    chat.must("bia", "save", json!({"target": target, "remind_at": "2026-01-05T08:00:00.000000Z"}));
    chat.must("bia", "repeat", json!({"target": target, "rule": on_mondays()}));
    for (now, next) in [
        ("2026-01-05T08:00:00Z", "2026-01-12"),
        ("2026-01-12T08:00:00Z", "2026-01-19"),
        ("2026-03-04T08:00:00Z", "2026-03-09"),
    ] {
        move_to(chat, now);
        chat.remind();
        chat.log_next_times();
        let unread = own(chat, "activity", json!({"unread": true}))["messages"].take();
        assert_eq!(indices(&unread), [target]);
        assert_eq!(unread[0]["remind_at"], format!("{next}T08:00:00.000000Z"));
        chat.must("bia", "mark_read", json!({"target": target}));
        chat.remind();
        assert_eq!(own(chat, "activity", json!({"unread": true}))["messages"], json!([]));
    }
    chat.must("bia", "save", json!({"target": target, "remove": true}));
    assert!(!is_in_log(chat, "Berlin"));
}
