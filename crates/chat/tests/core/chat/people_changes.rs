//! A list of people that follows `people_changes` or `people_updates` equals a fresh one.

use std::collections::BTreeMap;

use super::*;

fn by_name(reply: &Value) -> BTreeMap<String, Value> {
    list(&reply["people"]).iter().map(|person| (person["user"].to_string(), person.clone())).collect()
}

#[test]
fn the_changes_of_any_operation_lead_to_the_new_list() {
    let mut changes = 0;
    for seed in 0..papo_fuzz::seed_count(40) {
        let (mut chat, mut random) = (team(), fastrand::Rng::with_seed(seed));
        chat.invite("chefe", true);
        for _ in 0..200 {
            let (since, user) = (chat.state.last_applied(), USERS[random.usize(..USERS.len())]);
            let lists = ["chefe", "ana"]
                .map(|asker| (asker, chat.user(asker).and(chat.ask(asker, "people", json!({})).ok())));
            if random.u8(..20) == 0 {
                chat.invite(user, random.bool());
            } else {
                chat.act(&mut random);
            }
            for (asker, before) in lists {
                let reply = chat.ask(asker, "people_changes", json!({"since": since})).ok();
                let Some((before, reply)) = before.zip(reply.filter(|it| it["stale"] != true)) else {
                    continue;
                };
                let (mut known, fresh) =
                    (by_name(&before), by_name(&chat.ask(asker, "people", json!({})).expect("a list")));
                changes += usize::from(known != fresh);
                known.extend(by_name(&reply));
                known.retain(|user, _| reply["deletions"] != true || fresh.contains_key(user));
                assert_eq!(known, fresh, "seed {seed}: {:?}", chat.tables.log.last());
            }
        }
    }
    assert!(papo_fuzz::has_few_seeds() || changes > 300, "only {changes} changes were tried");
}

#[test]
fn changes_that_are_forgotten_or_of_another_history_are_stale() {
    let mut chat = team();
    let first = chat.must("caio", "set_status", json!({"text": "fora"}));
    let last = (0..500).fold(0, |_, _| chat.must("bia", "set_status", json!({})));
    let mut changes =
        |since: Index| chat.ask("ana", "people_changes", json!({"since": since})).expect("she is there");
    assert_eq!(changes(first), json!({"people": [{"user": "bia"}]}));
    assert_eq!(changes(last), json!({"people": []}));
    for since in [first - 1, last + 1] {
        assert_eq!(changes(since), json!({"people": [], "stale": true}));
    }
}

#[test]
fn a_guest_learns_nothing_of_strangers() {
    let mut chat = team();
    chat.invite("eva", true);
    let since = chat.must("eva", "guest", json!({"user": "bia"}));
    chat.invite("chefe", false);
    assert_eq!(
        chat.ask("bia", "people_changes", json!({"since": since})),
        Ok(json!({"people": [], "stale": true}))
    );
}

/// Applies a reply of `people_updates`. Returns `None` if the client must ask `people` again.
fn updated(mut known: Vec<Value>, reply: &Value, asker: &str) -> Option<Vec<Value>> {
    let place = |known: &[Value], user: &Value| known.iter().position(|person| person["user"] == *user);
    let role = |known: &[Value]| {
        place(known, &json!(asker)).map(|me| json!([known[me]["admin"], known[me]["guest"]]))
    };
    let role_before = role(&known);
    for gap in reply["gaps"].as_array().into_iter().flatten() {
        let first = if gap["after"].is_null() { 0 } else { place(&known, &gap["after"])? + 1 };
        let end = if gap["before"].is_null() { known.len() } else { place(&known, &gap["before"])? };
        known.drain(first..end);
    }
    for person in list(&reply["people"]) {
        match place(&known, &person["user"]) {
            Some(at) => known[at] = person.clone(),
            None => known.push(person.clone()),
        }
    }
    (reply["stale"] != true && role(&known) == role_before).then_some(known)
}

fn people(chat: &mut MemoryChat, asker: &str) -> Vec<Value> {
    list(&chat.ask(asker, "people", json!({})).expect("a list")["people"]).to_vec()
}

#[test]
fn updates_remove_deleted_accounts_even_if_their_names_are_taken_again() {
    let mut chat = team();
    let mut random = fastrand::Rng::with_seed(1);
    for _ in 0..100 {
        let since = chat.state.last_applied();
        let known = people(&mut chat, "ana");
        for _ in 0..random.u8(1..6) {
            let user = format!("pessoa{}", random.u8(..6));
            let service = if chat.user(&user).is_some() { "forget" } else { "login" };
            chat.must(&user, service, json!({"hash": "$argon2id$"}));
        }
        chat.must("ana", "set_status", json!({"text": since.to_string()}));
        let reply = chat.ask("ana", "people_updates", json!({"since": since})).expect("she is there");
        assert_eq!(updated(known, &reply, "ana"), Some(people(&mut chat, "ana")), "{reply}");
    }
}

#[test]
fn a_guest_gets_updates_of_their_own_people_until_a_membership_changes() {
    let mut chat = team();
    chat.invite("chefe", true);
    let since = chat.must("chefe", "guest", json!({"user": "bia"}));
    let known = people(&mut chat, "bia");
    assert_eq!(known.iter().map(|person| person["user"].clone()).collect::<Vec<_>>(), ["ana", "bia", "caio"]);
    for user in ["caio", "chefe"] {
        chat.must(user, "set_status", json!({"text": "fora"}));
    }
    chat.must("eva", "forget", json!({}));
    let reply = own(&mut chat, "people_updates", json!({"since": since}));
    assert_eq!(reply.get("gaps"), None);
    assert_eq!(updated(known, &reply, "bia"), Some(people(&mut chat, "bia")));
    for (user, service) in [("chefe", "join"), ("caio", "leave"), ("bia", "leave")] {
        let since = chat.must(user, service, json!({"channel": "geral"})) - 1;
        let reply = own(&mut chat, "people_updates", json!({"since": since}));
        assert_eq!(reply, json!({"people": [], "stale": true}), "{user}");
    }
}
