//! Finding the message at which a time begins.

use std::time::Duration;

use papo_core::clock::{Lamport, WallTime, timestamp};
use papo_core::log::Payload;
use papo_fuzz::samples::{name, operation_at};

use super::*;

fn import(chat: &mut MemoryChat, time: WallTime) -> Index {
    let operation = operation_at(1, "publish", "geral", "", "antiga");
    let payload = Payload::Imported { operation, time, clock: Lamport::new(chat.state.last_applied()) };
    chat.append(Some(&name("caio")), false, None, payload).expect("it is imported")
}

fn message_at(chat: &mut MemoryChat, time: Option<WallTime>) -> Value {
    own(chat, "message_at", json!({"channel": "geral", "at": time.map(timestamp::format)}))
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
