//! `unread`, compared with a model that keeps a flag for each person and message.

use std::collections::BTreeSet;

use papo_chat::channels;
use papo_chat::views::{List, Rows};
use papo_fuzz::Unseen;
use papo_fuzz::samples::name;
use papo_protocol::Timeline;
use papo_protocol::log::{Name, NameKind, Payload};
use papo_protocol::query::{UnreadConversation, UnreadCounts, UnreadThread};

use super::*;

/// Checks the counts of one conversation. Returns its unread calls.
fn compare(chat: &mut MemoryChat, user: &str, counts: &UnreadConversation, case: &str) -> Vec<Index> {
    let reader = chat.user(user).expect("a user");
    let id = |kind, key: &Option<String>| channels::id_of(&chat.state, kind, &name(key.as_ref()?));
    let with = id(NameKind::User, &counts.with).or_else(|| Name::id_in_handle(counts.with.as_ref()?));
    let timeline = id(NameKind::Channel, &counts.channel)
        .map(Timeline::Channel)
        .or(with.map(|it| Timeline::pair(reader, it)));
    let mut unseen: Vec<Unseen> = chat.marks.unseen(&chat.state, reader, |_| 0);
    unseen.retain(|it| Some(it.timeline) == timeline);
    let messages: Vec<_> = unseen.iter().map(|it| it.message).collect();
    assert_eq!(counts.newest, messages[messages.len().saturating_sub(50)..], "{case}: {counts:?}");
    let within = |thread| messages.iter().filter(move |it| it.thread == thread);
    let count =
        |thread| (within(thread).count() as u64, within(thread).filter(|it| it.mention).count() as u64);
    assert_eq!((counts.unread, counts.mentions), count(None), "{case}");
    let roots: BTreeSet<_> = messages.iter().filter_map(|it| it.thread).collect();
    assert!(counts.threads.iter().map(|it| it.thread).eq(roots), "{case}");
    for &UnreadThread { thread, unread, mentions, first, .. } in &counts.threads {
        assert_eq!(
            ((unread, mentions), Some(first)),
            (count(Some(thread)), within(Some(thread)).next().map(|it| it.index))
        );
    }
    let page = chat
        .ask(user, "messages", json!({"channel": counts.channel, "with": counts.with}))
        .expect("they may");
    let last =
        indices(&page["messages"]).into_iter().rfind(|it| chat.tables.get(List::Revisions, *it) != Some(0));
    assert_eq!(counts.last, last.unwrap_or(0), "{case}");
    unseen.iter().filter(|it| it.calls).map(|it| it.message.index).collect()
}

#[test]
fn counts_and_activity_equal_those_of_a_naive_model_before_and_after_markers_are_logged() {
    let mut totals = [0; 5];
    for seed in 0..papo_fuzz::seed_count(70) {
        let (mut chat, mut random) =
            (busy_team(seed, if seed < 25 { 300 } else { 0 }), fastrand::Rng::with_seed(seed));
        if seed % 2 == 1 && seed >= 25 {
            // So many get their calls through a roster.
            bystanders(&mut chat, 33);
            chat.must("ana", "handle", json!({"channel": "geral", "handle": "equipe"}));
        }
        (0..seed * 5).for_each(|_| chat.act_as_reader(&mut random));
        let before = USERS.map(|user| chat.ask(user, "unread", json!({})));
        chat.save_markers();
        for (user, before) in USERS.into_iter().zip(before) {
            let case = format!("seed {seed}, {user}");
            assert_eq!(chat.ask(user, "unread", json!({})), before, "{case}");
            let Ok(answer) = before else { continue };
            let UnreadCounts { conversations, reminders } = serde_json::from_value(answer).expect("its keys");
            let channels = conversations.iter().filter_map(|it| it.channel.as_deref());
            assert!(channels.eq(channels::joined(&chat.state, &name(user)).map(|(_, channel)| channel)));
            let mut calls = BTreeSet::from_iter(reminders);
            for counts in &conversations {
                calls.extend(compare(&mut chat, user, counts, &case));
                let kinds = [
                    counts.unread,
                    counts.mentions,
                    counts.marked,
                    counts.threads.len() as u64,
                    counts.late.len() as u64,
                ];
                totals.iter_mut().zip(kinds).for_each(|(total, count)| *total += count.min(1));
            }
            let mut activity = |unread| {
                chat.ask(user, "activity", json!({"unread": unread, "limit": 200})).expect("they may")
            };
            assert_eq!(BTreeSet::from_iter(indices(&activity(true)["messages"])), calls, "{case}");
            for listed in list(&activity(false)["messages"])
                .iter()
                .filter(|it| it["call"] != "reminder" && it["also_to_channel"] != true)
            {
                assert_eq!(
                    listed["unread"],
                    calls.contains(&listed["index"].as_u64().expect("an index")),
                    "{case}: {listed}"
                );
            }
        }
    }
    assert!(
        papo_fuzz::has_few_seeds() || totals.iter().all(|total| *total >= 10),
        "too little was compared: {totals:?}"
    );
}

fn in_geral(chat: &mut MemoryChat, user: &str) -> Value {
    chat.ask(user, "unread", json!({})).expect("a user")["conversations"][0].take()
}

#[test]
fn what_was_there_before_joining_is_read_in_threads_too() {
    let mut chat = team();
    let root = say(&mut chat, "ana", "geral", "oi");
    chat.must(
        "ana",
        "publish",
        json!({"channel": "geral", "message": "@dora", "mentions": ["dora"], "reply_to": root}),
    );
    chat.must("dora", "join", json!({"channel": "geral"}));
    let counts = in_geral(&mut chat, "dora");
    assert_eq!((&counts["unread"], &counts["threads"]), (&json!(0), &json!([])));
    let last = reply(&mut chat, "ana", root);
    assert_eq!(
        in_geral(&mut chat, "dora")["threads"],
        json!([{"thread": root, "unread": 1, "mentions": 0, "first": last}])
    );
    chat.ask("dora", "read", json!({"channel": "geral", "thread": root, "upto": last}))
        .expect("it is public");
    assert_eq!(in_geral(&mut chat, "dora")["threads"], json!([]));
}

#[test]
fn an_import_changes_no_count_however_large_it_is() {
    let mut chat = team();
    let import = |chat: &mut MemoryChat, count| {
        let operation = papo_fuzz::samples::operation_at(1, "publish", "geral", "", "de 2019");
        let old = Payload::Imported { operation, time: TIME.shifted(-1), clock: Default::default() };
        let indices = (0..count).map(|_| chat.append(Some(&name("caio")), false, None, old.clone()));
        indices.collect::<Result<Vec<_>, _>>().expect("they are imported")
    };
    let counts =
        |chat: &mut MemoryChat| ["unread", "mentions", "upto"].map(|key| in_geral(chat, "bia")[key].as_u64());
    let before = import(&mut chat, 2)[1];
    let mention = json!({"channel": "geral", "message": "@bia", "mentions": ["bia"]});
    let (mut calls, mut last) = (Vec::new(), 0);
    for count in [1, 10_001, 2] {
        calls.push(chat.must("ana", "publish", mention.clone()));
        last = import(&mut chat, count)[count - 1];
    }
    assert_eq!(counts(&mut chat), [3, 3, before].map(Some));
    chat.ask("bia", "read", json!({"channel": "geral", "upto": calls[1]})).expect("she is a member");
    assert_eq!(counts(&mut chat), [1, 1, calls[2] - 1].map(Some));
    chat.ask("bia", "read", json!({"channel": "geral", "upto": calls[2]})).expect("she is a member");
    assert_eq!(counts(&mut chat), [0, 0, last].map(Some));
}

#[test]
fn messages_before_the_upgrade_are_read_and_counts_stop_at_a_thousand() {
    let mut chat = MemoryChat::of_version(1, TIME);
    chat.must("bia", "login", json!({}));
    for service in ["channel", "join"] {
        chat.must("bia", service, json!({"channel": "geral"}));
    }
    say(&mut chat, "ana", "geral", "antes");
    chat.append(None, false, None, Payload::RaiseClusterVersion(2)).expect("it is supported");
    for (more, unread) in [(0, 0), (1, 1), (1000, 1000)] {
        (0..more).for_each(|_| _ = say(&mut chat, "ana", "geral", "depois"));
        assert_eq!(in_geral(&mut chat, "bia")["unread"], unread);
    }
}
