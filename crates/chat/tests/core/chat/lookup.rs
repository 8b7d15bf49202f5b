//! `lookup`, and the tracker that keeps the answer to `unread` current with its help.

use std::collections::BTreeMap;

use papo_protocol::query::{Advance, UnreadConversation, UnreadCounts, UnreadTracker};
use papo_protocol::{ConversationName, Record};

use super::*;

fn look_up(chat: &mut MemoryChat, user: &str, targets: &[Index]) -> Value {
    chat.ask(user, "lookup", json!({ "targets": targets })).expect("a user")
}

#[test]
fn a_message_is_found_as_its_page_shows_it_and_only_by_its_readers() {
    let mut chat = team();
    let root = say(&mut chat, "ana", "geral", "oi");
    let answer = reply(&mut chat, "bia", root);
    let reaction = chat.must("caio", "react", json!({"target": answer, "emoji": "👍"}));
    let secret = say(&mut chat, "ana", "cofre", "segredo");
    let private = chat.must("ana", "message", json!({"dst": "bia", "message": "só nós"}));
    chat.tries("ana", "publish", json!({"channel": "nenhum", "message": "recusada"}))
        .expect_err("it is missing");
    let all = [private, secret, answer, root, reaction, chat.state.last_applied(), 0, Index::MAX];

    let found = look_up(&mut chat, "bia", &all);
    assert_eq!((indices(&found["messages"]), &found["removed"]), (all[..4].to_vec(), &json!([])));
    assert_eq!(
        (&found["messages"][0]["with"], &found["messages"][3]["revision"]),
        (&json!("ana"), &json!(answer))
    );
    let mut expected = page(&mut chat, json!({ "thread": root }))["messages"][0].take();
    (expected["channel"], expected["revision"], expected["followers"]) =
        (json!("geral"), json!(reaction), json!(["ana"]));
    assert_eq!(found["messages"][2], expected);
    assert_eq!(indices(&look_up(&mut chat, "caio", &all)["messages"]), [answer, root]);

    for target in [root, secret] {
        chat.must("ana", "delete", json!({ "target": target }));
    }
    let found = look_up(&mut chat, "caio", &[root, secret]);
    assert_eq!((&found["messages"][0]["message"], &found["removed"]), (&Value::Null, &json!([])));
    chat.must("bia", "delete", json!({ "target": answer }));
    assert_eq!(
        indices(&look_up(&mut chat, "bia", &[root, answer, secret])["removed"]),
        [root, answer, secret]
    );
}

#[test]
fn a_link_shows_its_message_only_to_its_readers_and_only_while_it_exists() {
    let mut chat = team();
    let root = say(&mut chat, "ana", "geral", "oi");
    let answer = reply(&mut chat, "bia", root);
    let secret = say(&mut chat, "ana", "cofre", "segredo");
    let private = chat.must("ana", "message", json!({"dst": "bia", "message": "só nós"}));
    let by_index = look_up(&mut chat, "bia", &[private, secret, answer, root]);
    let real = by_index["messages"].as_array().expect("a list").iter().map(|it| it["link"].clone());
    let links: Vec<_> = real.chain(["", "1-1", "é-", "ffffffffffffffff-0"].map(Value::from)).collect();
    let follow =
        |chat: &mut MemoryChat, user| chat.ask(user, "lookup", json!({ "links": links })).expect("a user");

    assert_eq!(follow(&mut chat, "bia"), by_index);
    assert_eq!(indices(&follow(&mut chat, "caio")["messages"]), [answer, root]);
    chat.must("ana", "remove", json!({"channel": "cofre", "user": "bia"}));
    chat.must("ana", "delete", json!({ "target": private }));
    assert_eq!(indices(&follow(&mut chat, "bia")["messages"]), [answer, root]);
    assert_eq!(follow(&mut chat, "caio")["removed"], json!([]));
}

#[test]
fn what_does_not_fit_is_named() {
    let mut chat = team();
    let targets: Vec<_> = (0..50).map(|_| say(&mut chat, "ana", "geral", &"a".repeat(20_000))).collect();
    let found = look_up(&mut chat, "bia", &targets);
    let rest: Vec<Index> = serde_json::from_value(found["rest"].clone()).expect("some are left");
    assert_eq!([indices(&found["messages"]), rest].concat(), targets);
}

fn counts(chat: &mut MemoryChat, user: &str) -> BTreeMap<ConversationName, UnreadConversation> {
    let answer = chat.ask(user, "unread", json!({})).expect("a user");
    let counts: UnreadCounts = serde_json::from_value(answer).expect("its reply");
    let name = |it: &UnreadConversation| ConversationName::of_keys(it.channel.as_deref(), it.with.as_deref());
    counts.conversations.into_iter().map(|it| (name(&it).expect("it has one"), it)).collect()
}

fn tracker(chat: &mut MemoryChat) -> UnreadTracker {
    let geral = counts(chat, "bia").remove(&ConversationName::Channel("geral".to_owned()));
    UnreadTracker::new(geral.expect("she is a member"), chat.state.last_applied())
}

fn apply(chat: &mut MemoryChat, tracker: &mut UnreadTracker, record: &Record) -> Advance {
    let followers = look_up(chat, "bia", &[record.index])["messages"][0]["followers"].clone();
    tracker.apply("bia", record, Some(followers.as_array().is_some_and(|all| all.contains(&json!("bia")))))
}

/// Somebody does something in `geral`. Returns what that is to Bia's tracker.
fn step(
    chat: &mut MemoryChat,
    tracker: &mut UnreadTracker,
    random: &mut fastrand::Rng,
    reads: u8,
) -> Advance {
    assert_eq!(tracker.pack().unpack(), *tracker);
    let messages: Vec<_> =
        chat.records().rev().filter(|it| it.text().is_some()).take(random.usize(1..90)).collect();
    let (target, author) = (random.choice(&messages), USERS[random.usize(..3)]);
    let mentions = if random.u8(..4) == 0 { json!(["bia"]) } else { json!([]) };
    let mut keys = json!({"channel": "geral", "message": "oi", "mentions": mentions, "emoji": "👍"});
    let (author, service) = match (random.u8(..20 + reads), target) {
        (8..12, Some(target)) => {
            (keys["reply_to"], keys["also_to_channel"]) = (json!(target.index), json!(random.u8(..4) == 0));
            (author, "publish")
        }
        (kind @ 12..20, Some(target)) => {
            keys["target"] = json!(target.index);
            (target.from.as_str(), ["edit", "edit", "delete", "react"][usize::from(kind % 4)])
        }
        (20.., Some(target)) => {
            let (thread, upto) = (target.thread(), target.index);
            chat.ask("bia", "read", json!({"channel": "geral", "thread": thread, "upto": upto}))
                .expect("she may");
            return tracker.mark_read(thread, upto);
        }
        _ => {
            keys["mentions_all"] = json!(random.u8(..8) == 0);
            (author, "publish")
        }
    };
    let record = chat.tries(author, service, keys).ok().and_then(|index| chat.record(index));
    record.map_or(Advance::Unchanged, |record| apply(chat, tracker, &record))
}

#[test]
fn a_tracker_equals_a_new_answer_until_it_reports_a_gap() {
    let (mut changes, mut gaps, mut longest) = (0, 0, 0);
    for seed in 0..12 {
        let (mut chat, mut random) = (team(), fastrand::Rng::with_seed(seed));
        let mut tracked = tracker(&mut chat);
        for number in 0..400 {
            // After these, a gateway reads the counts again.
            if seed >= 8 && number % 25 == 24 {
                let target = chat.records().rfind(|it| it.text().is_some()).map(|it| it.index);
                let service = ["follow", "mark_unread", "mark_read", "notify"][random.usize(..4)];
                let level = random.choice(["all", "default"]);
                chat.must(
                    "bia",
                    service,
                    json!({"target": target, "remove": random.bool(), "channel": "geral", "level": level}),
                );
                tracked = tracker(&mut chat);
            }
            let (before, applied) = (tracked.counts().clone(), chat.state.last_applied());
            // At first some readers read nothing, so that the list has no room for all that is unread.
            let advance =
                step(&mut chat, &mut tracked, &mut random, if number < 300 { seed as u8 % 3 * 2 } else { 3 });
            let fresh = tracker(&mut chat);
            let last =
                chat.record(chat.state.last_applied()).filter(|it| it.index > applied).map(|it| it.operation);
            let is_edit_with_mention = matches!(last, Some(papo_protocol::Operation::EditMessage(edit)) 
                if !edit.mentions.is_empty() || before.newest.iter().any(|unread| unread.index == edit.target && unread.mention));
            match advance {
                // Only a servidor knows whether the mention in an edit is new, and whether a keyword remains.
                Advance::Gap if is_edit_with_mention => tracked = fresh.clone(),
                Advance::Gap => (gaps, tracked) = (gaps + 1, fresh.clone()),
                Advance::Changed => changes += 1,
                Advance::Unchanged => assert_eq!(*tracked.counts(), before, "seed {seed}, step {number}"),
            }
            let (tracked, fresh) = (tracked.counts(), fresh.counts());
            assert!(
                fresh.newest.ends_with(&tracked.newest) && tracked.last >= fresh.last,
                "seed {seed}, step {number}"
            );
            let comparable =
                UnreadConversation { last: fresh.last, newest: fresh.newest.clone(), ..tracked.clone() };
            assert_eq!(comparable, *fresh, "seed {seed}, step {number}");
            longest = longest.max(fresh.unread);
        }
    }
    assert!(
        longest > 50 && gaps > 0 && changes > 10 * gaps,
        "{changes} changes, {gaps} gaps, {longest} unread"
    );
}

#[test]
fn a_marker_may_overtake_the_messages_that_it_covers() {
    let mut chat = team();
    let root = say(&mut chat, "bia", "geral", "oi");
    let mut tracked = tracker(&mut chat);
    let later = [
        reply(&mut chat, "ana", root),
        say(&mut chat, "ana", "geral", "lida"),
        reply(&mut chat, "ana", root),
    ];
    for (thread, upto) in [(Some(root), later[0]), (None, later[1])] {
        assert_ne!(tracked.mark_read(thread, upto), Advance::Gap);
    }
    for index in later {
        let record = chat.record(index).expect("it is there");
        assert_ne!(apply(&mut chat, &mut tracked, &record), Advance::Gap);
    }
    let unread: Vec<_> = tracked.counts().newest.iter().map(|message| message.index).collect();
    assert_eq!((tracked.counts().unread, unread), (0, vec![later[2]]));
}
