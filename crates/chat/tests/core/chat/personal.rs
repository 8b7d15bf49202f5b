//! Saved messages, reminders, the sidebar, the status and working hours.

use std::time::Duration;

use papo_chat::attention;
use papo_protocol::clock::timestamp;
use papo_protocol::{Operation, Refusal};

use super::*;

const HOUR: Duration = Duration::from_hours(1);

fn in_an_hour(chat: &MemoryChat) -> String {
    timestamp::format(chat.time.plus(HOUR))
}

#[test]
fn a_reminder_appears_once_at_its_time() {
    let mut chat = team();
    let [first, second] =
        ["um", "dois"].map(|text| chat.must("ana", "message", json!({"dst": "bia", "message": text})));
    let keys = json!({"target": first, "remind_at": in_an_hour(&chat)});
    chat.must("bia", "save", keys.clone());
    chat.must("bia", "mark_all_read", json!({}));
    assert!(chat.tries("bia", "remind", json!({"target": first})).is_err(), "it is too early");
    chat.time = chat.time.plus(HOUR);
    chat.remind();
    assert_eq!(listed(&mut chat, "activity"), [first, second]);
    assert_eq!(own(&mut chat, "unread", json!({}))["reminders"], json!([first]));
    chat.must("bia", "mark_read", json!({"target": first}));
    chat.must("bia", "save", keys);
    assert!(
        chat.tries("bia", "remind", json!({"target": first})).is_err(),
        "a second coordinator is too late"
    );
    assert_eq!(own(&mut chat, "activity", json!({"unread": true}))["messages"], json!([]));
    chat.must("bia", "save", json!({"target": first, "remove": true}));
    assert_eq!(listed(&mut chat, "activity"), [second, first]);
}

#[test]
fn what_can_no_longer_be_read_leaves_all_lists() {
    let endings = [
        ("remove", json!({"channel": "cofre", "user": "bia"})),
        ("delete_channel", json!({"channel": "cofre"})),
        ("retention", json!({"channel": "cofre", "days": 1})),
        ("delete", json!({})),
    ];
    for (service, mut keys) in endings {
        let mut chat = team();
        let target = say(&mut chat, "ana", "cofre", "segredo");
        let mark = json!({"target": target, "remind_at": in_an_hour(&chat)});
        for service in ["save", "follow", "mark_unread", "mark_read"] {
            assert_eq!(chat.tries("caio", service, mark.clone()), Err(Refusal::NoSuchMessage));
            chat.must("bia", service, mark.clone());
        }
        chat.time = chat.time.plus(48 * HOUR);
        chat.remind();
        let lengths = |chat: &mut MemoryChat| {
            ["saved", "threads", "activity"].map(|service| listed(chat, service).len())
        };
        assert_eq!(lengths(&mut chat), [1; 3]);
        keys["target"] = target.into();
        chat.must("ana", service, keys);
        chat.time = chat.time.plus(48 * HOUR);
        chat.expire();
        assert_eq!(lengths(&mut chat), [0; 3], "{service}");
        assert_eq!(own(&mut chat, "unread", json!({})).get("reminders"), None, "{service}");
    }
}

#[test]
fn limits_are_kept_and_what_is_hidden_takes_no_room() {
    for (service, refusal) in [("save", Refusal::TooManySaved), ("arrange", Refusal::TooManyArranged)] {
        let mut chat = team();
        let add = |chat: &mut MemoryChat, number: u32| {
            let channel = format!("sala{number}");
            chat.must("ana", "channel", json!({"channel": channel}));
            let target = say(chat, "ana", &channel, "oi");
            chat.tries("bia", service, json!({"target": target, "channel": channel, "favourite": true})).err()
        };
        assert_eq!((0..1000).find_map(|number| add(&mut chat, number)), None);
        assert_eq!(add(&mut chat, 1000), Some(refusal));
        chat.must("ana", "delete_channel", json!({"channel": "sala7"}));
        assert_eq!([add(&mut chat, 1001), add(&mut chat, 1002)], [None, Some(refusal)]);
    }
    let mut chat = team();
    (0..50).for_each(|_| _ = chat.must("bia", "section", json!({"name": "Obras"})));
    assert_eq!(chat.tries("bia", "section", json!({"name": "a mais"})), Err(Refusal::TooManySections));
    assert!(!is_stored(&chat, "a mais"));
}

#[test]
fn a_sidebar_is_private_and_keeps_what_a_request_leaves_out() {
    let mut chat = team();
    let [one, two] = ["Primeira", "Segunda"].map(|name| chat.must("bia", "section", json!({"name": name})));
    chat.must("bia", "section", json!({"section": two, "name": "Topo", "position": 0}));
    chat.must("bia", "arrange", json!({"channel": "cofre", "section": one}));
    chat.must("bia", "arrange", json!({"channel": "cofre", "favourite": true}));
    let closed = chat.must("bia", "arrange", json!({"with": "ana", "closed": true, "section": two}));
    let expected = json!({
        "sections": [{"id": two, "name": "Topo"}, {"id": one, "name": "Primeira"}],
        "conversations": [{"channel": "cofre", "favourite": true, "section": one}, {"with": "ana", "section": two, "closed": closed}],
    });
    assert_eq!(own(&mut chat, "sidebar", json!({})), expected);
    assert_eq!(
        chat.tries("ana", "section", json!({"section": one, "remove": true})),
        Err(Refusal::NoSuchSection)
    );
    assert_eq!(chat.tries("caio", "arrange", json!({"channel": "cofre"})), Err(Refusal::NoSuchChannel));
    assert_eq!(
        chat.tries("bia", "arrange", json!({"channel": "geral", "closed": true})),
        Err(Refusal::NotClosable)
    );
    chat.must("bia", "section", json!({"section": two, "remove": true}));
    chat.must("bia", "leave", json!({"channel": "cofre"}));
    assert_eq!(
        own(&mut chat, "sidebar", json!({}))["conversations"],
        json!([{"with": "ana", "closed": closed}])
    );
    assert!(!is_stored(&chat, "Segunda") && !is_stored(&chat, "Topo"));
}

#[test]
fn a_status_ends_and_everything_goes_with_the_account() {
    let mut chat = team();
    let (target, time) = (say(&mut chat, "ana", "geral", "oi"), in_an_hour(&chat));
    let status = json!({"text": "de férias", "until": time});
    chat.must("bia", "set_status", status.clone());
    chat.must("bia", "section", json!({"name": "Médicos"}));
    chat.must(
        "bia",
        "working_hours",
        json!({"time_zone": "Asia/Tokyo", "days": [1], "start": "09:00", "end": "18:00"}),
    );
    chat.must("bia", "save", json!({"target": target, "remind_at": time}));
    assert_eq!(own(&mut chat, "people", json!({}))["people"][1]["status"], status);
    chat.time = chat.time.plus(HOUR);
    assert_eq!(own(&mut chat, "people", json!({}))["people"][1].get("status"), None);
    let traces = |chat: &MemoryChat| {
        (
            ["férias", "Médicos", "Tokyo"].map(|text| is_stored(chat, text)),
            attention::due_reminders(&chat.state, chat.time).count(),
        )
    };
    assert_eq!(traces(&chat), ([true; 3], 1));
    chat.must("bia", "forget", json!({}));
    assert_eq!(traces(&chat), ([false; 3], 0));
}

#[test]
fn working_hours_follow_the_zone_over_midnight_and_summer_time() {
    let mut chat = team();
    // Berlin's clocks go forward in the night after Saturday, 28 March 2026.
    chat.must(
        "bia",
        "working_hours",
        json!({"time_zone": "Europe/Berlin", "days": [6], "start": "22:00", "end": "06:00"}),
    );
    for (now, is_off, change) in [
        ("03-28T20:59", true, "03-28T21:00"),
        ("03-28T21:00", false, "03-29T04:00"),
        ("03-29T03:59", false, "03-29T04:00"),
        ("03-29T04:00", true, "04-04T20:00"),
    ] {
        chat.time = timestamp::parse(&format!("2026-{now}:00Z")).expect("a time");
        let chosen = own(&mut chat, "preferences", json!({}));
        assert_eq!(chosen["off_hours"] == true, is_off, "{now}");
        assert_eq!(chosen["hours_change_at"], format!("2026-{change}:00.000000Z"));
    }
}

#[test]
fn others_see_only_the_time_zone_that_was_set_for_them_and_an_earlier_one_is_erased() {
    let mut chat = team();
    let zone = |chat: &mut MemoryChat| own(chat, "local_time", json!({"person": "caio"}));
    chat.must(
        "caio",
        "working_hours",
        json!({"time_zone": "UTC", "days": [1], "start": "09:00", "end": "18:00"}),
    );
    let monday = "2025-11-10T09:00:00.000000Z";
    assert_eq!(zone(&mut chat), json!({"off_until": monday}));
    for name in ["Asia/Tokyo", "Europe/Lisbon"] {
        chat.must("caio", "time_zone", json!({"time_zone": name}));
        assert_eq!(zone(&mut chat), json!({"time_zone": name, "off_until": monday}));
    }
    assert!(!is_stored(&chat, "Tokyo") && is_stored(&chat, "Lisbon"));
    chat.must("caio", "forget", json!({}));
    assert!(!is_stored(&chat, "Lisbon"));
}

#[test]
fn a_bad_value_is_refused_with_its_key() {
    for (service, key, value) in [
        ("save", "remind_at", json!("amanhã")),
        ("set_status", "until", json!("2026-13-01T00:00:00Z")),
        ("set_status", "text", json!("é".repeat(101))),
        ("section", "name", json!(" \n")),
        ("working_hours", "time_zone", json!("Mars/Olympus")),
        ("time_zone", "time_zone", json!("Mars/Olympus")),
        ("working_hours", "days", json!([0])),
        ("working_hours", "end", json!("25:00")),
    ] {
        let check = |keys: &Value| {
            let mut operation = Operation::read(service, keys).expect("its keys").expect("an operation");
            operation.handler_mut().check(false).map_err(|invalid| invalid.key)
        };
        let mut keys = json!({"target": 1, "name": "Obras", "time_zone": "UTC", "days": [1], "start": "9:00", "end": "18:00"});
        assert_eq!(check(&keys), Ok(()));
        keys[key] = value;
        assert_eq!(check(&keys), Err(key));
    }
}
