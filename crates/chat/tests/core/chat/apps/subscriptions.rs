//! A bot gets the events that it has asked for, and only for real changes.

use papo_chat::apps;
use papo_protocol::SUBSCRIPTIONS;
use papo_protocol::clock::Lamport;
use papo_protocol::log::MessageExtras;

use super::*;

fn subscribed_to(events: &[&str]) -> MemoryChat {
    let mut chat = team_with_bot();
    chat.must("ana", "bot_settings", json!({"bot": "robo", "events": events}));
    chat
}

/// Returns the names of what waits for `robo`, which has then heard it.
fn hear(chat: &mut MemoryChat) -> String {
    let all = events(chat);
    assert_eq!(events_in_pages(chat, 1), all);
    assert_eq!(chat.ask("ana", "bot_status", json!({"bot": "robo"})).unwrap()["behind"], all.len());
    chat.must("robo", "heard", json!({"upto": chat.state.last_applied()}));
    let names = all.iter().flat_map(|event| list(&event["subscriptions"]));
    names.filter_map(Value::as_str).collect::<Vec<_>>().join(" ")
}

/// Lets Ana write, and says what a servidor would about the text.
fn write(chat: &mut MemoryChat, service: &str, keys: &Value, unchanged_at: Option<Index>) -> Index {
    let operation = Operation::read(service, keys).unwrap().unwrap();
    let Ok(Payload::Chat(operation)) = chat.authorize("ana", operation) else {
        panic!("{service} is refused")
    };
    let is_repeat = apps::repeats_text(&chat.state, &operation, chat.user("ana").unwrap());
    let extras = MessageExtras {
        unchanged_at: unchanged_at.or(is_repeat.then_some(chat.state.last_applied())),
        ..MessageExtras::default()
    };
    chat.append(Some(&name("ana")), true, None, Payload::message(operation, extras)).expect(service)
}

#[test]
fn talk_outside_the_subscriptions_is_neither_heard_nor_counted_but_passed() {
    let chat = &mut subscribed_to(&["app_mention", "message.im"]);
    let last = (0..1100).map(|_| say(chat, "bia", "geral", "almoço?")).max();
    let page = chat.ask("robo", "bot_events", json!({"since": 0})).unwrap();
    assert_eq!(pick(&page, "events passed more"), json!([[], last, false]));
    chat.must("ana", "channel", json!({"channel": "obras"}));
    for channel in ["obras", "geral"] {
        chat.must("ana", "publish", json!({"channel": channel, "message": "@robo", "mentions": ["robo"]}));
    }
    chat.must("bia", "message", json!({"dst": "robo", "message": "@robo", "mentions": ["robo"]}));
    assert_eq!(hear(chat), "app_mention message.im");
}

#[test]
fn a_write_that_is_made_twice_is_one_event() {
    let chat = &mut subscribed_to(SUBSCRIPTIONS);
    let target = say(chat, "ana", "geral", "oi");
    hear(chat);
    let profile = "user_change user_profile_changed";
    for (service, keys, expected) in [
        ("react", json!({"target": target, "emoji": "👍"}), "reaction_added"),
        ("react", json!({"target": target, "emoji": "👍", "remove": true}), "reaction_removed"),
        ("pin", json!({"target": target}), "pin_added"),
        ("pin", json!({"target": target, "remove": true}), "pin_removed"),
        ("delete", json!({"target": target}), "message.channels"),
        ("invite", json!({"channel": "geral", "user": "eva"}), "member_joined_channel message.channels"),
        ("remove", json!({"channel": "geral", "user": "eva"}), "member_left_channel message.channels"),
        ("subject", json!({"channel": "geral", "subject": "Tudo"}), "message.channels"),
        ("subject", json!({"channel": "geral"}), "message.channels"),
        ("rename", json!({"channel": "geral", "title": "todos", "name": "todos"}), "channel_rename"),
        ("archive", json!({"channel": "geral"}), "channel_archive"),
        ("unarchive", json!({"channel": "geral"}), "channel_unarchive"),
        ("profile", json!({"display_name": "Ana Lima"}), profile),
        ("display_name", json!({"user": "eva", "display_name": "Eva Reis"}), profile),
        ("time_zone", json!({"time_zone": "Asia/Tokyo"}), profile),
        ("set_status", json!({"text": "Fora"}), "user_change user_profile_changed user_status_changed"),
        ("deactivate", json!({"user": "eva"}), profile),
        ("reactivate", json!({"user": "eva"}), profile),
    ] {
        let [first, _] = [(); 2].map(|()| write(chat, service, &keys, None));
        assert_eq!(waiting(chat), [first], "{service}");
        assert_eq!(hear(chat), expected, "{service}");
    }
}

#[test]
fn a_repeated_invitation_stays_no_event_after_its_person_has_come_back() {
    let chat = &mut team_with_bot();
    chat.must("ana", "invite", json!({"channel": "geral", "user": "bia"}));
    let [_, joined] = ["leave", "join"].map(|service| chat.must("bia", service, json!({"channel": "geral"})));
    assert_eq!(waiting(chat), [joined]);
}

#[test]
fn an_equal_text_is_a_change_only_if_another_has_overtaken_it() {
    let chat = &mut team_with_bot();
    let said = say(chat, "ana", "geral", "um");
    let edit = |text| json!({"target": said, "message": text});
    let changed = write(chat, "edit", &edit("dois"), None);
    for _ in 0..2 {
        write(chat, "edit", &edit("dois"), Some(changed));
    }
    assert_eq!(waiting(chat), [said, changed]);
    write(chat, "edit", &edit("três"), None);
    let overtaken = write(chat, "edit", &edit("dois"), Some(changed));
    assert_eq!(waiting(chat), [said, overtaken]);
}

#[test]
fn an_edit_that_adds_the_mention_calls_once_whenever_the_bot_reads_it() {
    for chat in &mut [team_with_bot(), subscribed_to(&["app_mention"])] {
        let said = say(chat, "ana", "geral", "Quem?");
        let mut added = None;
        for text in ["@robo Qem?", "@robo Quem?"] {
            let edit =
                chat.must("ana", "edit", json!({"target": said, "message": text, "mentions": ["robo"]}));
            chat.must("ana", "mention", json!({"target": said, "user": "robo"}));
            let mut calls = events(chat);
            calls.retain(|event| list(&event["subscriptions"]).contains(&json!("app_mention")));
            let shown: Value = calls.iter().map(|call| pick(call, "index about/message")).collect();
            assert_eq!(shown, json!([[added.get_or_insert(edit), text]]));
        }
    }
}

#[test]
fn a_bot_hears_of_a_private_channel_only_from_inside() {
    let chat = &mut subscribed_to(SUBSCRIPTIONS);
    for (services, expected) in [
        ("channel archive unarchive", ""),
        ("archive unarchive invite", "member_joined_channel message.groups"),
        ("archive unarchive", "group_archive group_unarchive"),
        ("archive unarchive remove", "group_left"),
        ("invite delete_channel", "group_deleted"),
        ("channel delete_channel", ""),
    ] {
        for service in services.split(' ') {
            chat.must("ana", service, json!({"channel": "sala", "private": true, "user": "robo"}));
        }
        assert_eq!(hear(chat), expected, "{services}");
    }
}

#[test]
fn what_is_deleted_is_named_only_by_its_id() {
    let chat = &mut subscribed_to(SUBSCRIPTIONS);
    chat.must("ana", "bot", json!({"name": "zeca"}));
    let created = chat.must("ana", "channel", json!({"channel": "obras"}));
    chat.live.announce(&chat.state, chat.accepted.last().unwrap());
    assert_eq!(signal_for(chat, "robo"), json!({"service": "bot_event", "at": created}));
    assert_eq!(hear(&mut chat.clone()), "team_join channel_created");
    let ids = chat.ask("robo", "ids", json!({"users": ["zeca"], "channels": ["obras"]})).unwrap();
    chat.must("ana", "forget", json!({"user": "zeca"}));
    chat.must("ana", "delete_channel", json!({"channel": "obras"}));
    let heard = Value::from(events(chat));
    assert_eq!(pick(&heard, "0/gone 1/gone"), pick(&ids, "ids/users/1/id ids/channels/0/id"));
    assert!(["zeca", "obras"].iter().all(|name| !heard.to_string().contains(name)), "{heard}");
}

#[test]
fn imports_and_bots_without_subscriptions_have_no_events_about_people_or_channels() {
    let [plain, subscribed] = &mut [team_with_bot(), subscribed_to(SUBSCRIPTIONS)];
    for service in ["login", "channel"] {
        let keys = json!({"channel": "obras"});
        let operation = Operation::read(service, &keys).unwrap().unwrap();
        let imported = Payload::Imported { operation, time: TIME, clock: Lamport::new(1) };
        subscribed.append(Some(&name("zeca")), false, None, imported).expect(service);
        plain.must("zeca", service, keys);
    }
    assert_eq!([hear(plain), hear(subscribed)], ["", ""]);
}

#[test]
fn an_unacknowledged_event_waits_for_a_minute_or_with_subscriptions_until_it_is_skipped() {
    let kept = |chat: &mut MemoryChat| {
        chat.ask("robo", "bot_socket", json!({"socket": 1, "with_retries": true})).unwrap()["retries"].take()
    };
    for (chat, lapses) in [(&mut team_with_bot(), true), (&mut subscribed_to(&["message.channels"]), false)] {
        let [first, _, last] = ["um", "dois", "três"].map(|text| say(chat, "ana", "geral", text));
        let retries = json!([first, last].map(|index| json!({"index": index, "part": 1, "left": 3})));
        chat.must("robo", "heard", json!({"upto": last, "retries": retries}));
        assert_eq!(kept(chat), retries);
        pass(chat, 61);
        assert_eq!(kept(chat).is_null(), lapses);

        let again = json!({"since": 0, "again": [first, last]});
        chat.must("ana", "delete", json!({"target": last}));
        assert_eq!(indices(&chat.ask("robo", "bot_events", again.clone()).unwrap()["events"]), [first]);
        chat.must("ana", "skip_backlog", json!({"bot": "robo"}));
        chat.must("robo", "heard", json!({"upto": last, "retries": retries}));
        assert_eq!(kept(chat), Value::Null);
        assert_eq!(chat.ask("robo", "bot_events", again).unwrap()["events"], json!([]));
    }
}
