//! Finding the message at which a time begins, and the messages of a period.

use std::time::Duration;

use papo_fuzz::samples::{name, operation_at};
use papo_protocol::Refusal;
use papo_protocol::clock::{Lamport, WallTime, timestamp};
use papo_protocol::log::Payload;

use super::*;

fn import(chat: &mut MemoryChat, time: WallTime) -> Index {
    let operation = operation_at(1, "publish", "geral", "", "antiga");
    let payload = Payload::Imported { operation, time, clock: Lamport::new(chat.state.last_applied()) };
    chat.append(Some(&name("caio")), false, None, payload).expect("it is imported")
}

fn message_at(chat: &mut MemoryChat, time: Option<WallTime>) -> Value {
    own(chat, "message_at", json!({"channel": "geral", "at": time.map(timestamp::format)}))
}

/// Follows `next` in pages of three.
fn by_time(chat: &mut MemoryChat, mut keys: Value) -> Vec<Index> {
    keys["channel"] = "geral".into();
    keys["limit"] = 3.into();
    let mut all = Vec::new();
    loop {
        let mut page = own(chat, "messages_by_time", keys.clone());
        all.extend(
            page["messages"].as_array().expect("a list").iter().filter_map(|found| found["index"].as_u64()),
        );
        keys["after"] = page["next"].take();
        if keys["after"].is_null() {
            return all;
        }
    }
}

#[test]
fn imported_replies_are_read_by_time_and_only_in_their_conversation() {
    let mut chat = team();
    chat.time = chat.time.plus(Duration::from_secs(1));
    let root = say(&mut chat, "ana", "geral", "raiz");
    let live = reply(&mut chat, "bia", root);
    let mut operation = operation_at(1, "publish", "geral", "", "antiga");
    operation.extensions_mut().expect("a message").reply_to = Some(root);
    let time = WallTime::from_nanos(1000);
    let payload = Payload::Imported { operation, time, clock: Lamport::new(1) };
    let imported = chat.append(Some(&name("caio")), false, None, payload).expect("it is imported");
    assert_eq!(by_time(&mut chat, json!({"thread": root, "forwards": true})), [imported, live]);
    for key in ["thread", "after"] {
        let elsewhere = chat.ask("bia", "messages_by_time", json!({"with": "ana", key: root}));
        assert_eq!(elsewhere, Err(Refusal::NoSuchMessage));
    }
}

#[test]
fn a_time_leads_to_the_earliest_message_since_then_in_any_order_of_imports() {
    let minutes =
        |count| timestamp::parse("2025-11-03T00:00:00Z").expect("a time").plus(Duration::from_mins(count));
    for seed in 0..20 {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut chat = team();
        assert_eq!(message_at(&mut chat, Some(minutes(0))), json!({}));
        let mut shown = Vec::new();
        let mut imported = 0;
        for step in 0..60 {
            chat.time = minutes(2000 + 10 * step);
            match random.u8(..10) {
                0..3 => shown.push((chat.time, say(&mut chat, "ana", "geral", "nova"))),
                3 => imported = random.u64(..2000),
                4 if !shown.is_empty() => _ = reply(&mut chat, "bia", shown[0].1),
                5 if shown.len() > 1 => {
                    let (_, target) = shown.remove(random.usize(1..shown.len()));
                    chat.must("ana", "delete", json!({"target": target}));
                }
                _ => {
                    imported += random.u64(..30);
                    shown.push((minutes(imported), import(&mut chat, minutes(imported))));
                }
            }
        }
        assert_eq!(message_at(&mut chat, None)["found"], shown[0].1);
        shown.sort_unstable();
        let period = shown[random.usize(..5)].0..=shown[random.usize(5..shown.len())].0;
        let mut within: Vec<_> =
            shown.iter().filter(|(time, _)| period.contains(time)).map(|(_, index)| *index).collect();
        let [oldest, latest] = [*period.start(), *period.end()].map(timestamp::format);
        for forwards in [true, false] {
            let keys = json!({"oldest": oldest, "latest": latest, "forwards": forwards});
            assert_eq!(by_time(&mut chat, keys), within, "seed {seed}");
            within.reverse();
        }
        for time in shown.iter().flat_map(|(time, _)| [*time, time.plus(Duration::from_secs(1))]) {
            let (_, expected) =
                shown.iter().find(|(written, _)| *written >= time).or(shown.last()).expect("one");
            let found = message_at(&mut chat, Some(time));
            assert_eq!(found["found"], *expected, "seed {seed}");
            assert_eq!(
                own(&mut chat, "messages", json!({"link": found["link"], "limit": 1}))["found"],
                *expected
            );
        }
    }
}
