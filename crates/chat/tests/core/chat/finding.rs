//! The reads by which a client asks only for what it shows.

use std::time::Duration;

use papo_protocol::Refusal;
use papo_protocol::clock::timestamp;

use super::*;

/// The team, whose administrator is Eva, with these display names.
fn company(display_names: &[(&str, &str)]) -> MemoryChat {
    let mut chat = team();
    chat.invite("eva", true);
    for (user, display_name) in display_names {
        chat.must(user, "profile", json!({"display_name": display_name}));
    }
    chat
}

fn names<'a>(items: &'a Value, key: &str) -> Vec<&'a str> {
    list(items).iter().map(|item| item[key].as_str().expect("a name")).collect()
}

fn find_people(chat: &mut MemoryChat, asker: &str, keys: Value) -> String {
    let found = chat.ask(asker, "find_people", keys).expect("they may ask");
    format!("{} of {}", names(&found["people"], "user").join(" "), found["total"])
}

fn find_channels(chat: &mut MemoryChat, asker: &str, keys: Value) -> String {
    let found = chat.ask(asker, "find_channels", keys).expect("they may ask");
    format!("{} of {}", names(&found["channels"], "channel").join(" "), found["total"])
}

#[test]
fn people_are_found_by_either_name_the_best_first() {
    let mut chat = company(&[("bia", "Mariana Sá"), ("caio", "Zé Ânant"), ("dora", "Anabela")]);
    for (keys, expected) in [
        (json!({"query": " ANA "}), "ana dora caio bia of 4"),
        (json!({"query": "ana", "offset": 1, "limit": 2}), "dora caio of 4"),
        (json!({"query": "ana", "offset": usize::MAX}), " of 4"),
        (json!({"query": "sa"}), "bia of 1"),
        (json!({"query": "caio"}), "caio of 1"),
        (json!({}), "ana dora eva bia caio of 5"),
        (json!({"channel": "cofre"}), "ana bia of 2"),
        (json!({"admins": true}), "eva of 1"),
        (json!({"query": "mraiana"}), " of 0"),
        (json!({"query": "mraiana", "similar": true}), "bia of 1"),
        (json!({"query": "marrianna", "similar": true}), "bia of 1"),
        (json!({"query": "mrx", "similar": true}), " of 0"),
    ] {
        assert_eq!(find_people(&mut chat, "bia", keys.clone()), expected, "{keys}");
    }
}

#[test]
fn a_search_follows_renamed_deactivated_and_deleted_accounts() {
    let mut chat = company(&[("bia", "Lima"), ("caio", "Lima"), ("dora", "Lima")]);
    let search = |chat: &mut MemoryChat, keys| find_people(chat, "ana", keys);
    chat.must("dora", "profile", json!({"display_name": "Souza"}));
    chat.must("eva", "deactivate", json!({"user": "bia"}));
    assert_eq!(search(&mut chat, json!({"query": "lima"})), "caio of 1");
    assert_eq!(search(&mut chat, json!({"query": "lima", "channel": "geral"})), "bia caio of 2");
    chat.must("caio", "forget", json!({}));
    chat.must("eva", "reactivate", json!({"user": "bia"}));
    assert_eq!(search(&mut chat, json!({"query": "lima"})), "bia of 1");
    assert_eq!(search(&mut chat, json!({"query": "caio"})), " of 0");
}

#[test]
fn a_search_counts_only_the_kinds_of_accounts_that_it_asks_for() {
    let mut chat = company(&[]);
    chat.must("ana", "hook", json!({"name": "alertas", "channel": "geral"}));
    chat.must("ana", "hook", json!({"name": "segredos", "channel": "cofre"}));
    chat.must("eva", "guest", json!({"user": "caio"}));
    chat.must("eva", "deactivate", json!({"user": "bia"}));
    for (asker, keys, expected) in [
        ("ana", json!({"outside": "cofre"}), "caio dora eva of 3"),
        ("ana", json!({"outside": "cofre", "kinds": ["person"], "offset": 1}), "eva of 2"),
        ("ana", json!({"channel": "geral", "kinds": ["person", "guest"], "others": true}), "caio of 1"),
        ("ana", json!({"kinds": ["deactivated", "hook"]}), "alertas bia segredos of 3"),
        ("dora", json!({"kinds": ["hook"]}), "alertas of 1"),
        ("caio", json!({"kinds": ["hook"]}), "alertas of 1"),
    ] {
        assert_eq!(find_people(&mut chat, asker, keys.clone()), expected, "{keys}");
    }
    let found = chat.ask("dora", "find_people", json!({"kinds": ["person", "hook"]})).expect("she may ask");
    assert_eq!(found["hooks"], json!(["alertas"]));
    assert_eq!(chat.ask("dora", "find_people", json!({"outside": "cofre"})), Err(Refusal::NoSuchChannel));
}

#[test]
fn only_administrators_find_accounts_by_their_addresses() {
    let mut chat = company(&[]);
    chat.must("eva", "provision", json!({"name": "nova"}));
    chat.must("eva", "email", json!({"user": "nova", "email": "Contato@obras.example"}));
    for (asker, keys, expected) in [
        ("eva", json!({"query": "contato@obras", "by_address": true}), "nova of 1"),
        ("eva", json!({"query": "contato@obras"}), " of 0"),
        ("ana", json!({"query": "contato@obras", "by_address": true, "similar": true}), " of 0"),
        ("eva", json!({"unclaimed": true}), "nova of 1"),
    ] {
        assert_eq!(find_people(&mut chat, asker, keys.clone()), expected, "{asker}: {keys}");
    }
}

#[test]
fn one_read_lists_the_hooks_of_all_channels_that_the_asker_moderates() {
    let mut chat = company(&[]);
    chat.must("ana", "hook", json!({"name": "alertas", "channel": "geral"}));
    chat.must("ana", "hook", json!({"name": "segredos", "channel": "cofre"}));
    chat.must("ana", "token", json!({"name": "script"}));
    for (asker, expected) in [("ana", "alertas segredos"), ("eva", "alertas"), ("bia", "")] {
        let found = chat.ask(asker, "tokens", json!({"hooks": true})).expect("they may ask");
        assert_eq!(names(&found["tokens"], "name").join(" "), expected, "{asker}");
    }
}

#[test]
fn numbers_in_names_are_listed_by_their_values() {
    let mut chat =
        company(&[("ana", "Sala 10"), ("bia", "Sala 9b"), ("caio", "Sala 009"), ("dora", "Sala A")]);
    assert_eq!(find_people(&mut chat, "ana", json!({"query": "sala"})), "caio bia ana dora of 4");
}

#[test]
fn a_lookup_names_who_is_missing_and_leaves_out_who_has_not_changed() {
    let mut chat = company(&[]);
    let since = chat.state.last_applied();
    chat.must("caio", "profile", json!({"display_name": "Caio Lima"}));
    chat.must("dora", "forget", json!({}));
    let users = json!(["ana", "CAIO", "dora", "zeca"]);
    assert_eq!(find_people(&mut chat, "bia", json!({"users": users})), "ana caio of 2");
    let changed = own(&mut chat, "find_people", json!({"users": users, "since": since}));
    assert_eq!(changed["people"], json!([{"user": "caio", "display_name": "Caio Lima"}]));
    assert_eq!((&changed["missing"], &changed["accounts"]), (&json!(["dora", "zeca"]), &json!(4)));

    chat.must("eva", "role", json!({"user": "bia", "admin": true}));
    assert_eq!(find_people(&mut chat, "bia", json!({"users": users, "since": since})), "ana caio of 2");
}

#[test]
fn a_display_name_that_imitates_somebody_is_ambiguous() {
    for (imitation, is_ambiguous) in [
        ("Mário Lima", true),
        ("mario  l1ma", true),
        ("Мariо Lima", true),
        ("rnario-lima", true),
        ("E V A", true),
        ("Maria Lima", false),
    ] {
        let mut chat = company(&[("ana", "Mario Lima"), ("caio", imitation)]);
        let found = own(&mut chat, "find_people", json!({"users": ["caio"]}));
        assert_eq!(found["ambiguous"] == json!(["caio"]), is_ambiguous, "{imitation}");
    }
}

#[test]
fn a_guest_learns_nothing_about_other_people_and_channels() {
    let mut chat = company(&[("ana", "Lima"), ("dora", "Lima")]);
    chat.must("ana", "channel", json!({"channel": "praca"}));
    chat.must("eva", "guest", json!({"user": "caio"}));
    let found = chat.ask("caio", "find_people", json!({"users": ["ana", "dora"]}));
    let expected =
        json!({"people": [{"user": "ana", "display_name": "Lima"}], "missing": ["dora"], "total": 1});
    assert_eq!(found, Ok(expected));
    assert_eq!(find_people(&mut chat, "caio", json!({})), "bia caio ana of 3");
    assert_eq!(find_people(&mut chat, "caio", json!({"query": "dorra", "similar": true})), " of 0");
    assert_eq!(find_channels(&mut chat, "caio", json!({})), "geral of 1");
    for (service, channel) in [("find_people", "praca"), ("find_people", "cofre"), ("short_about", "praca")] {
        assert_eq!(chat.ask("caio", service, json!({"channel": channel})), Err(Refusal::NoSuchChannel));
    }
}

#[test]
fn channels_are_found_by_their_names_before_their_subjects() {
    let mut chat = company(&[]);
    for channel in ["obras", "antigo", "sobras", "obras-2025"] {
        chat.must("ana", "channel", json!({"channel": channel}));
    }
    chat.must("ana", "rename", json!({"channel": "antigo", "title": "Óbras novas"}));
    chat.must("ana", "archive", json!({"channel": "obras-2025"}));
    chat.must("eva", "default_channel", json!({"channel": "sobras"}));
    chat.must("ana", "subject", json!({"channel": "geral", "subject": "Obras"}));
    chat.must("ana", "group", json!({"users": ["bia", "caio"]}));
    for (asker, keys, expected) in [
        ("bia", json!({"query": "obras"}), "obras antigo obras-2025 sobras geral of 5"),
        ("bia", json!({"query": "antigo"}), "antigo of 1"),
        ("bia", json!({"limit": 2}), "cofre geral of 6"),
        ("bia", json!({"query": "obras", "offset": 3, "limit": 1}), "sobras of 5"),
        ("bia", json!({"query": "obras", "by_name": true, "kinds": ["public"]}), "obras antigo sobras of 3"),
        ("bia", json!({"kinds": ["private", "archived"]}), "cofre obras-2025 of 2"),
        ("bia", json!({"default": true}), "sobras of 1"),
        ("ana", json!({"member": "bia"}), "cofre geral of 2"),
        ("caio", json!({"member": "bia"}), "geral of 1"),
        ("caio", json!({"member": "ninguem"}), " of 0"),
        ("bia", json!({"limit": 2, "largest": true}), "geral cofre of 6"),
        ("bia", json!({"query": "cofer", "similar": true}), "cofre of 1"),
        ("caio", json!({"query": "cofre", "similar": true}), " of 0"),
    ] {
        assert_eq!(find_channels(&mut chat, asker, keys.clone()), expected, "{keys}");
    }
}

#[test]
fn a_short_description_differs_only_in_its_members() {
    let mut chat = team();
    let mut expected = own(&mut chat, "about", json!({"channel": "geral"}));
    expected["users"] = json!(["ana", "bia"]);
    expected["members"] = 3.into();
    assert_eq!(own(&mut chat, "short_about", json!({"channel": "geral", "limit": 2})), expected);
}

fn reply_in(list: &Value) -> Value {
    serde_json::from_str(list["reply"].as_str().expect("a text")).expect("it is JSON")
}

#[test]
fn lists_that_follow_changed_lists_equal_fresh_ones() {
    let services = [
        "apps",
        "custom_emoji",
        "full_preferences",
        "handles",
        "notices",
        "own_mail",
        "retention_policy",
        "scheduled",
        "sidebar",
        "team",
    ];
    let (mut chat, mut random) = (team(), fastrand::Rng::with_seed(1));
    let mut known: Value = services.iter().map(|service| (*service, json!(""))).collect();
    let mut kept = json!({});
    for _ in 0..300 {
        let Ok(changes) = chat.ask("bia", "changed_lists", json!({"known": known})) else { break };
        for (service, list) in changes["lists"].as_object().expect("a map") {
            assert_ne!(kept[service], reply_in(list), "{service} is sent again");
            known[service] = list["tag"].clone();
            kept[service] = reply_in(list);
        }
        for service in services {
            assert_eq!(kept[service], own(&mut chat, service, json!({"limit": 200})), "{service}");
        }
        chat.act(&mut random);
    }
    assert!(kept["team"].is_object());
}

#[test]
fn only_the_list_that_has_changed_is_sent() {
    let mut chat = company(&[]);
    let first = own(&mut chat, "changed_lists", json!({"known": {"team": "", "scheduled": ""}}));
    let known =
        json!({"team": first["lists"]["team"]["tag"], "scheduled": first["lists"]["scheduled"]["tag"]});
    chat.must("eva", "team_name", json!({"name": "Obras Lima"}));
    let lists = own(&mut chat, "changed_lists", json!({"known": known}))["lists"].take();
    assert_eq!(
        (&reply_in(&lists["team"])["name"], &lists["scheduled"]),
        (&json!("Obras Lima"), &Value::Null)
    );
}

#[test]
fn a_list_that_has_no_room_is_only_named() {
    let mut chat = company(&[]);
    let at = timestamp::format(chat.time.plus(Duration::from_hours(1)));
    // As JSON, a quotation mark takes two bytes.
    let message = "\"".repeat(8000);
    for _ in 0..40 {
        chat.must("bia", "schedule", json!({"channel": "geral", "at": at, "message": message}));
    }
    let lists =
        own(&mut chat, "changed_lists", json!({"known": {"scheduled": "", "team": ""}}))["lists"].take();
    assert!(lists["scheduled"]["tag"].is_string());
    assert_eq!(lists["scheduled"]["reply"], Value::Null);
    assert_eq!(reply_in(&lists["team"])["has_admin"], true);
}

#[test]
fn members_come_in_parts_or_singly() {
    let mut chat = team();
    for (mut keys, users, skipped) in [
        (json!({"count": 0}), json!([]), json!(null)),
        (json!({"skip": 1, "count": 1}), json!(["bia"]), json!(1)),
        (json!({"skip": usize::MAX, "count": 1}), json!([]), json!(3)),
        (json!({"member": "CAIO"}), json!(["caio"]), json!(null)),
        (json!({"member": "dora"}), json!([]), json!(null)),
        (json!({"member": "ninguem"}), json!([]), json!(null)),
    ] {
        keys["channel"] = "geral".into();
        let about = own(&mut chat, "about", keys.clone());
        assert_eq!(
            [&about["users"], &about["skipped"], &about["members"]],
            [&users, &skipped, &json!(3)],
            "{keys}"
        );
    }
}

#[test]
fn a_part_of_the_directory_has_only_what_the_asker_may_see() {
    let mut chat = company(&[]);
    for channel in ["praca", "antigo"] {
        chat.must("ana", "channel", json!({"channel": channel}));
        chat.must("bia", "join", json!({"channel": channel}));
    }
    chat.must("ana", "archive", json!({"channel": "antigo"}));
    chat.must("eva", "guest", json!({"user": "caio"}));
    for (asker, keys, expected) in [
        ("bia", json!({"skip": 1, "count": 2}), "cofre praca"),
        ("dora", json!({"skip": 1, "count": 2}), "praca antigo"),
        ("bia", json!({"kinds": ["public"], "active": true}), "geral praca"),
        ("bia", json!({"kinds": ["private", "group"]}), "cofre"),
        ("dora", json!({"kinds": ["private"]}), ""),
        ("ana", json!({"member": "bia"}), "geral cofre praca antigo"),
        ("dora", json!({"member": "bia"}), "geral praca antigo"),
        ("caio", json!({"member": "bia"}), "geral"),
        ("bia", json!({"member": "ninguem"}), ""),
    ] {
        let listed = chat.ask(asker, "directory", keys.clone()).expect("they may ask");
        assert_eq!(names(&listed["channels"], "channel").join(" "), expected, "{asker} {keys}");
    }
    assert_eq!(chat.ask("dora", "directory", json!({"skip": 9})).expect("she may ask")["skipped"], 3);
}

#[test]
fn one_person_is_described_only_to_those_who_see_them() {
    let mut chat = company(&[]);
    chat.must("eva", "guest", json!({"user": "caio"}));
    for (asker, only, expected) in [("bia", "DORA", "dora"), ("caio", "dora", ""), ("bia", "ninguem", "")] {
        let page = chat.ask(asker, "people", json!({"only": only})).expect("they may ask");
        assert_eq!(names(&page["people"], "user").join(" "), expected, "{asker} {only}");
    }
}
