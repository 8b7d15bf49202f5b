//! What many people share is stored once, gives the same answers, and is read at the cost of the answer.

use std::cell::Cell;
use std::ops::RangeInclusive;

use papo_chat::views::{self, List, Order, Row, Rows, RowsMut, Tables};
use papo_fuzz::MemoryRows;
use papo_fuzz::samples::{name, operation_at};
use papo_protocol::log::{Entry, Payload};

use super::*;

/// Counts the statements, and the rows and entries that are read.
struct Counted<T> {
    inner: T,
    steps: Cell<usize>,
    writes: usize,
}

impl<T> Counted<T> {
    const fn new(inner: T) -> Self {
        Self { inner, steps: Cell::new(0), writes: 0 }
    }
}

impl<T: Rows> Rows for Counted<T> {
    fn scan(
        &self,
        list: List,
        range: RangeInclusive<Index>,
        order: Order,
        each: &mut dyn FnMut(Row) -> bool,
    ) {
        self.steps.update(|steps| steps + 1);
        self.inner.scan(list, range, order, &mut |row| {
            self.steps.update(|steps| steps + 1);
            each(row)
        });
    }
}

impl<T: RowsMut> RowsMut for Counted<T> {
    fn put(&mut self, list: List, row: Row) {
        self.writes += 1;
        self.inner.put(list, row);
    }

    fn remove(&mut self, list: List, range: RangeInclusive<Index>) {
        self.writes += 1;
        self.inner.remove(list, range);
    }
}

impl<T: Tables> Tables for Counted<T> {
    fn applied(&self) -> Index {
        self.inner.applied()
    }

    fn entry(&self, index: Index) -> Option<Entry> {
        self.steps.update(|steps| steps + 1);
        self.inner.entry(index)
    }
}

/// How many writes and how many steps of reading the last accepted entry has cost the views.
fn cost_of_last_write(chat: &MemoryChat) -> (usize, usize) {
    let (last, earlier) = chat.accepted.split_last().expect("something was written");
    let mut rows = MemoryRows::default();
    earlier.iter().for_each(|update| views::index(&mut rows, update));
    let mut counted = Counted::new(rows);
    views::index(&mut counted, last);
    (counted.writes, counted.steps.get())
}

fn cost_of_read(chat: &mut MemoryChat, user: &str, service: &str, keys: Value) -> usize {
    let counted = Counted::new(chat.tables.clone());
    chat.ask_of(Some(&counted), user, service, keys).expect("they may ask");
    counted.steps.get()
}

fn unread_threads(chat: &mut MemoryChat, user: &str) -> Value {
    chat.ask(user, "unread", json!({})).expect("a user")["conversations"][0]["threads"].take()
}

/// Bia wants all messages of `geral`, so she follows its threads.
fn watched_team() -> MemoryChat {
    let mut chat = team();
    chat.must("bia", "notify", json!({"channel": "geral", "level": "all"}));
    chat
}

#[test]
fn a_crowd_that_follows_every_thread_changes_nobody_elses_answers() {
    let mut crowded_replies = 0;
    for seed in 0..papo_fuzz::seed_count(16) {
        // In both chats the crowd writes as many entries, so that the others do the same at the same indices.
        let [mut plain, mut crowded] = [false, true].map(|follows| {
            let (mut chat, mut random) = (team(), fastrand::Rng::with_seed(seed));
            let (crowd, other) = (bystanders(&mut chat, 17), say(&mut chat, "ana", "geral", "outra"));
            let mut roots = Vec::new();
            for step in 0..240 {
                if step % 40 == 0 {
                    roots.extend(chat.tries("ana", "publish", json!({"channel": "geral", "message": "raiz"})));
                }
                let Some(&root) = roots.last() else { continue };
                if step % 40 == seed % 20 {
                    for name in &crowd {
                        let _ = chat.tries(name, "follow", json!({"target": if follows { root } else { other }}));
                    }
                }
                if random.u8(..3) == 0 {
                    let to_channel = random.u8(..4) == 0;
                    let keys = json!({"channel": "geral", "message": "x", "reply_to": root, "also_to_channel": to_channel});
                    let _ = chat.tries(USERS[random.usize(..3)], "publish", keys);
                }
                chat.act_as_reader(&mut random);
            }
            chat
        });
        for user in USERS {
            for (service, keys) in [
                ("unread", json!({})),
                ("threads", json!({})),
                ("threads", json!({"limit": 2, "before": plain.state.last_applied() - 100})),
                ("activity", json!({"limit": 200})),
                ("activity", json!({"limit": 3, "before": plain.state.last_applied() - 100})),
                ("activity", json!({"limit": 200, "unread": true})),
            ] {
                let expected = plain.ask(user, service, keys.clone());
                assert_eq!(
                    crowded.ask(user, service, keys.clone()),
                    expected,
                    "seed {seed}, {user}, {service} {keys}"
                );
            }
            let own_calls =
                |chat: &MemoryChat| chat.tables.all(List::Calls(chat.user(user).expect("a user"))).len();
            crowded_replies += own_calls(&plain).saturating_sub(own_calls(&crowded));
        }
    }
    assert!(crowded_replies > 20, "too little was shared: {crowded_replies}");
}

#[test]
fn a_write_costs_the_same_however_many_follow_watch_or_react() {
    let costs = [40, 160].map(|count| {
        let mut chat = team();
        let root = say(&mut chat, "ana", "geral", "pergunta");
        for (number, name) in bystanders(&mut chat, count).iter().enumerate() {
            chat.must(name, "react", json!({"target": root, "emoji": "👍"}));
            if number % 2 == 0 {
                chat.must(name, "follow", json!({"target": root}));
            } else {
                chat.must(name, "notify", json!({"channel": "geral", "level": "all"}));
            }
        }
        let last = reply(&mut chat, "bia", root);
        let writes = [
            ("publish", json!({"channel": "geral", "message": "x", "reply_to": root})),
            (
                "publish",
                json!({"channel": "geral", "message": "x", "reply_to": root, "also_to_channel": true}),
            ),
            ("edit", json!({"target": last, "message": "y"})),
            ("delete", json!({"target": last})),
            ("react", json!({"target": root, "emoji": "👍"})),
            ("react", json!({"target": root, "emoji": "👍", "remove": true})),
        ];
        writes.map(|(service, keys)| {
            chat.must("bia", service, keys);
            cost_of_last_write(&chat)
        })
    });
    assert_eq!(costs[0], costs[1]);
}

#[test]
fn deleted_replies_cost_a_watcher_nothing() {
    let cost = |mut chat: MemoryChat, count| {
        for _ in 0..count {
            let root = say(&mut chat, "ana", "geral", "pergunta");
            let target = reply(&mut chat, "caio", root);
            chat.must("caio", "delete", json!({"target": target}));
        }
        cost_of_read(&mut chat, "bia", "unread", json!({}))
    };
    let costs = [10, 40].map(|count| cost(watched_team(), count) - cost(team(), count));
    assert_eq!(costs[0], costs[1]);
}

#[test]
fn a_large_handle_writes_no_rows_for_its_members() {
    let writes = [40, 160].map(|count| {
        let mut chat = team();
        bystanders(&mut chat, count);
        chat.must("ana", "handle", json!({"channel": "geral", "handle": "equipe"}));
        let mention = json!({"channel": "geral", "message": "@equipe", "mentions": ["equipe"]});
        let first = chat.must("ana", "publish", mention.clone());
        chat.must("dora", "join", json!({"channel": "geral"}));
        let second = chat.must("ana", "publish", mention);
        let posted = cost_of_last_write(&chat).0;
        chat.must("ana", "edit", json!({"target": second, "message": "@equipe!", "mentions": ["equipe"]}));
        let edited = cost_of_last_write(&chat).0;
        for (user, calls) in [("ana", vec![]), ("bia", vec![second, first]), ("dora", vec![second])] {
            assert_eq!(indices(&chat.ask(user, "activity", json!({})).expect("a user")["messages"]), calls);
            let counts = chat.ask(user, "unread", json!({})).expect("a user");
            assert_eq!(counts["conversations"][0]["mentions"], calls.len());
        }
        chat.must("ana", "delete", json!({"target": second}));
        assert_eq!(listed(&mut chat, "activity"), [first]);
        (posted, edited, cost_of_last_write(&chat).0)
    });
    assert_eq!(writes[0], writes[1]);
}

#[test]
fn reads_cost_the_same_however_long_a_thread_is() {
    let costs = [1100, 2200].map(|count| {
        let mut chat = watched_team();
        let root = say(&mut chat, "ana", "geral", "pergunta");
        let first = reply(&mut chat, "caio", root);
        (1..count).for_each(|_| _ = reply(&mut chat, "caio", root));
        for user in ["ana", "bia"] {
            let expected = json!([{"thread": root, "unread": 1000, "mentions": 0, "first": first}]);
            assert_eq!(unread_threads(&mut chat, user), expected);
        }
        assert_eq!(page(&mut chat, json!({}))["messages"][0]["replies"], count);
        let operation = operation_at(1, "publish", "geral", "", "de 2019");
        let old = Payload::Imported { operation, time: TIME.shifted(-1), clock: Default::default() };
        chat.append(Some(&name("caio")), false, None, old).expect("it is imported");
        let lookups = [1, 50]
            .map(|times| cost_of_read(&mut chat, "bia", "lookup", json!({"targets": vec![root; times]})));
        assert_eq!(lookups[0], lookups[1]);
        let reads = [
            ("ana", "unread", json!({})),
            ("bia", "activity", json!({})),
            ("bia", "threads", json!({})),
            ("bia", "repliers", json!({"targets": [root]})),
            ("bia", "messages_by_time", json!({"channel": "geral", "thread": root, "limit": 5})),
            ("ana", "own_messages", json!({})),
            ("bia", "messages", json!({"channel": "geral"})),
            ("bia", "messages", json!({"channel": "geral", "after": 0})),
        ];
        (lookups, reads.map(|(user, service, keys)| cost_of_read(&mut chat, user, service, keys)))
    });
    assert_eq!(costs[0], costs[1]);
}

#[test]
fn reads_cost_the_same_however_many_threads_somebody_has_read() {
    let costs = [30, 120].map(|count| {
        let mut chat = watched_team();
        let mut roots = Vec::new();
        for _ in 0..count {
            let root = say(&mut chat, "ana", "geral", "pergunta");
            roots.push((root, reply(&mut chat, "caio", root)));
        }
        let last = say(&mut chat, "caio", "geral", "fim");
        ["ana", "bia"].map(|user| {
            for (root, reply) in &roots[1..] {
                chat.ask(user, "read", json!({"channel": "geral", "thread": root, "upto": reply}))
                    .expect("a member");
            }
            chat.ask(user, "read", json!({"channel": "geral", "upto": last})).expect("a member");
            chat.save_markers();
            let oldest = json!([{"thread": roots[0].0, "unread": 1, "mentions": 0, "first": roots[0].1}]);
            assert_eq!(unread_threads(&mut chat, user), oldest);
            [("unread", json!({})), ("threads", json!({"limit": 5})), ("activity", json!({"limit": 5}))]
                .map(|(service, keys)| cost_of_read(&mut chat, user, service, keys))
        })
    });
    assert_eq!(costs[0], costs[1]);
}

#[test]
fn a_former_watcher_keeps_the_threads_and_replies_of_that_time() {
    let mut chat = watched_team();
    let roots = ["um", "dois"].map(|text| say(&mut chat, "ana", "geral", text));
    let replies = roots.map(|root| reply(&mut chat, "caio", root));
    chat.must("bia", "notify", json!({"channel": "geral", "level": "mentions"}));
    chat.must("ana", "notify", json!({"channel": "geral", "level": "all"}));
    reply(&mut chat, "caio", roots[0]);
    assert_eq!(listed(&mut chat, "threads"), [roots[1], roots[0]]);
    assert_eq!(listed(&mut chat, "activity"), [replies[1], replies[0]]);
    assert_eq!(unread_threads(&mut chat, "bia")[0]["unread"], 1);

    chat.must("bia", "notify_default", json!({"level": "all"}));
    chat.must("bia", "notify", json!({"channel": "geral", "level": "default"}));
    let last = reply(&mut chat, "caio", roots[0]);
    assert_eq!(listed(&mut chat, "threads"), roots);
    assert_eq!(listed(&mut chat, "activity"), [last, replies[1], replies[0]]);
    assert_eq!(unread_threads(&mut chat, "bia")[0]["unread"], 2);
}

#[test]
fn a_page_costs_the_same_however_many_messages_were_deleted_from_it() {
    let costs = [40, 160].map(|count| {
        let mut chat = team();
        let mut messages: Vec<_> = (0..count).map(|_| say(&mut chat, "ana", "geral", "oi")).collect();
        let kept = [count - 1, count / 2, 0].map(|position| messages.remove(position));
        fastrand::Rng::with_seed(1).shuffle(&mut messages);
        for message in messages {
            chat.must("ana", "delete", json!({"target": message}));
        }
        [json!({"channel": "geral"}), json!({"channel": "geral", "after": 0})].map(|keys| {
            assert_eq!(indices(&page(&mut chat, keys.clone())["messages"]), [kept[2], kept[1], kept[0]]);
            cost_of_read(&mut chat, "bia", "messages", keys)
        })
    });
    assert_eq!(costs[0], costs[1]);
}
