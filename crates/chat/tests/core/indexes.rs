//! The indexes find what a look at all people and channels finds, also after a start from a snapshot.

use std::cmp::Reverse;

use fastrand::Rng;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::TIME;
use papo_protocol::Operation;
use papo_protocol::name_search::{Fit, NameQuery, fold};
use serde_json::{Value, json};

use crate::snapshots::{snapshot_of, start};

/// None has a digit, so names are ordered as plain strings are.
const PARTS: [&str; 14] = [
    "ana",
    "Mari",
    "ângela",
    "lima",
    "O'Brien",
    "obras",
    "straße",
    "c++",
    "東京",
    "김민",
    "हिंदी",
    "ाब",
    "🎉",
    "x",
];
/// Enough for some channels to be small, and for the catalogs to have several blocks.
const NAMES: usize = 70;

fn any_text(random: &mut Rng) -> String {
    let parts: Vec<_> = (0..random.usize(1..4)).map(|_| PARTS[random.usize(..PARTS.len())]).collect();
    parts.join(["", " ", "-"][random.usize(..3)])
}

/// A piece of a text, with up to two typos.
fn any_query(random: &mut Rng) -> String {
    let mut letters: Vec<_> =
        any_text(random).chars().skip(random.usize(..2)).take(random.usize(1..14)).collect();
    for _ in 0..random.usize(..3) {
        let at = random.usize(..letters.len().max(1));
        match random.u8(..5) {
            0 if at + 1 < letters.len() => letters.swap(at, at + 1),
            1 if at < letters.len() => _ = letters.remove(at),
            2 => letters.insert(at, random.lowercase()),
            _ => {}
        }
    }
    if random.u8(..3) == 0 { String::new() } else { letters.into_iter().collect() }
}

fn name_number(number: usize) -> String {
    format!("{}{}", ["ana", "lima", "obras", "mari", "x"][number % 5], char::from(b'a' + (number / 5) as u8))
}

/// The first channel is large. `chefe` administers the chat, and is never removed.
fn company(random: &mut Rng) -> MemoryChat {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("chefe", true);
    for name in (0..NAMES).map(name_number) {
        chat.must(&name, "login", json!({"hash": "$argon2id$"}));
        chat.must(
            &name,
            "channel",
            json!({"channel": name, "private": name != name_number(0) && random.u8(..4) == 0}),
        );
        chat.must(&name, "join", json!({"channel": name_number(0)}));
    }
    chat
}

fn act(chat: &mut MemoryChat, random: &mut Rng) {
    // A few channels get most of the attention, so that they have several members.
    let among = [8, NAMES][random.usize(..2)];
    let [channel, user, other] = [among, NAMES, among].map(|among| name_number(random.usize(..among)));
    let by_user = ["profile", "join", "join", "leave", "forget", "login", "channel", "group", "bot"];
    let by_owner =
        ["invite", "invite", "rename", "subject", "archive", "unarchive", "transfer", "delete_channel"];
    let by_admin = ["deactivate", "reactivate", "guest", "bot", "role"];
    let (author, services) = match random.u8(..20) {
        0..8 => (&*user, &by_user[..]),
        8..15 => (&*channel, &by_owner[..]),
        15..19 => ("chefe", &by_admin[..]),
        _ => ("", &["make_public"][..]),
    };
    let service = services[random.usize(..services.len())];
    let keys = json!({
        "channel": channel, "user": if service == "forget" { &user } else { &other }, "users": [other, channel],
        "name": user, "title": any_text(random), "subject": any_text(random), "display_name": any_text(random),
        "private": random.bool(), "remove": random.u8(..3) == 0, "admin": random.bool(), "hash": "$argon2id$",
    });
    if author.is_empty() {
        let operation = Operation::read(service, keys).expect("its keys").expect("an operation");
        _ = chat.authorize("", operation).map(|payload| chat.append(None, false, None, payload));
    } else {
        _ = chat.tries(author, service, keys);
    }
}

fn items(chat: &mut MemoryChat, asker: &str, service: &str, keys: Value, list: &str) -> Option<Vec<Value>> {
    chat.ask(asker, service, keys).ok()?[list].as_array().cloned()
}

fn best_fit(query: &NameQuery, is_near: bool, texts: &[&Value]) -> Option<Fit> {
    let folded = texts.iter().filter_map(|text| text.as_str()).map(fold);
    folded.filter_map(|text| if is_near { query.near_fit(&text) } else { query.fit(&text) }).min()
}

fn shown(item: &Value, later: &str, first: &str) -> String {
    fold(item[later].as_str().or(item[first].as_str()).expect("a name"))
}

fn is_of_kinds(keys: &Value, kind: &str) -> Option<bool> {
    let kinds = keys["kinds"].as_array().filter(|kinds| !kinds.is_empty())?;
    Some(kinds.contains(&json!(kind)))
}

/// The page and the total that `keys` ask for. `rank` gets whether typos are forgiven.
fn scan<R: Ord>(
    all: &[Value],
    keys: &Value,
    rank: impl Fn(&Value, bool) -> Option<R>,
) -> (Vec<Value>, Value) {
    let ranked = |is_near| Vec::from_iter(all.iter().filter_map(|item| Some((rank(item, is_near)?, item))));
    let mut results = ranked(false);
    if results.is_empty() && keys["similar"] == true {
        results = ranked(true);
    }
    results.sort_by(|(one, _), (other, _)| one.cmp(other));
    let [offset, limit] = ["offset", "limit"].map(|key| keys[key].as_u64().expect("a number") as usize);
    (results.iter().skip(offset).take(limit).map(|(_, item)| (*item).clone()).collect(), results.len().into())
}

fn any_keys(random: &mut Rng, kinds: &[&str]) -> Value {
    let kinds: Vec<_> = kinds.iter().filter(|_| random.u8(..3) == 0).collect();
    json!({
        "query": any_query(random), "similar": random.bool(), "kinds": kinds,
        "offset": random.usize(..3), "limit": random.usize(1..9),
    })
}

/// Returns whether the search has found anything.
fn check_channels(chat: &mut MemoryChat, asker: &str, random: &mut Rng) -> bool {
    let mut keys = any_keys(random, &["public", "private", "archived"]);
    (keys["largest"], keys["by_name"]) = (random.bool().into(), random.bool().into());
    let all = items(chat, asker, "directory", json!({}), "channels").expect("anybody may ask");
    let query = NameQuery::new(keys["query"].as_str().expect("a text"));
    let (expected, total) = scan(&all, &keys, |channel, is_near| {
        let kind = ["archived", "private"].into_iter().find(|key| channel[key] == true).unwrap_or("public");
        let by_name = best_fit(&query, is_near, &[&channel["channel"], &channel["title"]]);
        let by_subject =
            best_fit(&query, is_near, &[&channel["subject"]]).filter(|_| keys["by_name"] != true);
        let size = channel["members"].as_u64().filter(|_| keys["largest"] == true).unwrap_or(0);
        let name = shown(channel, "title", "channel");
        let rank = (by_name.is_none(), by_name.or(by_subject)?, kind == "archived", Reverse(size), name);
        (channel["group"] != true && is_of_kinds(&keys, kind) != Some(false)).then_some(rank)
    });
    let found = chat.ask(asker, "find_channels", keys.clone()).expect("anybody may ask");
    assert_eq!((&found["channels"], &found["total"]), (&json!(expected), &total), "{asker}: {keys}");
    !expected.is_empty()
}

/// Returns whether the search has found anybody.
fn check_people(chat: &mut MemoryChat, asker: &str, random: &mut Rng) -> bool {
    let mut keys = any_keys(random, &["person", "guest", "bot", "deactivated"]);
    (keys["others"], keys["admins"]) = (random.bool().into(), (random.u8(..8) == 0).into());
    let [among, outside] = ["channel", "outside"].map(|key| {
        let channel = name_number(random.usize(..3));
        let keys_of_about = Some(json!({"channel": channel})).filter(|_| random.u8(..3) == 0)?;
        let members = items(chat, asker, "about", keys_of_about, "users")?;
        keys[key] = channel.into();
        Some(members)
    });
    let all = items(chat, asker, "people", json!({}), "people").expect("anybody may ask");
    let query = NameQuery::new(keys["query"].as_str().expect("a text"));
    let (expected, total) = scan(&all, &keys, |person, is_near| {
        let kinds = [("removed", "deactivated"), ("bot", "bot"), ("guest", "guest")];
        let kind = kinds.into_iter().find(|(key, _)| person[key] == true).map_or("person", |(_, kind)| kind);
        let is_wanted = is_of_kinds(&keys, kind).unwrap_or(among.is_some() || kind != "deactivated")
            && among.as_ref().is_none_or(|members| members.contains(&person["user"]))
            && outside.as_ref().is_none_or(|members| !members.contains(&person["user"]))
            && (keys["others"] != true || person["user"] != asker)
            && (keys["admins"] != true || person["admin"] == true);
        let fit = best_fit(&query, is_near, &[&person["user"], &person["display_name"]])?;
        is_wanted.then(|| (fit, shown(person, "display_name", "user")))
    });
    let found = chat.ask(asker, "find_people", keys.clone()).expect("anybody may ask");
    assert_eq!((&found["people"], &found["total"]), (&json!(expected), &total), "{asker}: {keys}");
    !expected.is_empty()
}

/// The other checks start from this list.
fn check_directory(chat: &mut MemoryChat, asker: &str) {
    let mut readable: Vec<_> = chat.state.channels.channels().map(|name| json!(name)).collect();
    readable.retain(|name| chat.ask(asker, "short_about", json!({"channel": name, "limit": 1})).is_ok());
    let listed = items(chat, asker, "directory", json!({}), "channels").expect("anybody may ask");
    assert_eq!(Vec::from_iter(listed.iter().map(|entry| entry["channel"].clone())), readable);
}

#[test]
fn searches_agree_with_a_scan_after_any_change() {
    let (mut people, mut channels) = (0, 0);
    for seed in 0..4 {
        let random = &mut Rng::with_seed(seed);
        let mut chat = company(random);
        for round in 0..10 {
            (0..40).for_each(|_| act(&mut chat, random));
            // A start builds the indexes by looking at everything.
            let started = start(&snapshot_of(&chat.tables.log), &chat.tables.log).expect("it is whole");
            assert!(*started.chat() == chat.state, "seed {seed}, round {round}");
            if round == 6 {
                chat.state = started.chat().clone();
            }
            for asker in (0..8).map(name_number).chain(["chefe".to_owned()]) {
                if chat.user(&asker).is_none() {
                    continue;
                }
                check_directory(&mut chat, &asker);
                for _ in 0..3 {
                    people += usize::from(check_people(&mut chat, &asker, random));
                    channels += usize::from(check_channels(&mut chat, &asker, random));
                }
            }
        }
    }
    assert!(people > 200 && channels > 200, "only {people} and {channels} searches have found anything");
}

#[test]
fn a_numbered_name_is_a_possible_duplicate_whichever_account_came_first() {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("chefe", true);
    for user in ["Eva-2", "bia", "eva", "bia7", "caio1", "caio2", "evandro"] {
        chat.must(user, "login", json!({"hash": "$argon2id$"}));
    }
    let pairs = |chat: &mut MemoryChat| {
        let doubles = items(chat, "chefe", "doubles", json!({}), "doubles").expect("they may ask");
        Value::from_iter(doubles.iter().map(|pair| json!([pair["user"], pair["other"]])))
    };
    assert_eq!(pairs(&mut chat), json!([["Eva-2", "eva"], ["bia", "bia7"]]));
    chat.must("bia", "forget", json!({}));
    assert_eq!(pairs(&mut chat), json!([["Eva-2", "eva"]]));
    chat.must("bia", "login", json!({"hash": "$argon2id$"}));
    assert_eq!(pairs(&mut chat), json!([["Eva-2", "eva"], ["bia7", "bia"]]));
}
