//! Pages of present messages.

use papo_protocol::query::PAGE_BYTES;

use super::*;

/// Fills `geral`. Returns the indices of the messages that are shown, and of the events.
fn fill(chat: &mut MemoryChat, seed: u64) -> (Vec<Index>, Vec<Index>) {
    let (mut random, mut messages) = (fastrand::Rng::with_seed(seed), Vec::new());
    let mut events = indices(&page(chat, json!({}))["events"]);
    for _ in 0..60 {
        match (random.u8(..9), messages.last().copied()) {
            (0, _) => {
                events.push(chat.must("ana", "subject", json!({"channel": "geral", "subject": "tudo"})));
            }
            (1, Some(last)) => _ = reply(chat, "bia", last),
            (2, Some(last)) => _ = chat.must("bia", "react", json!({"target": last, "emoji": "👍"})),
            (3, _) => {
                let said = say(chat, "ana", "geral", "ops");
                chat.must("ana", "delete", json!({"target": said}));
            }
            (4, _) => _ = say(chat, "ana", "cofre", "segredo"),
            (5, _) => {
                chat.must("caio", "leave", json!({"channel": "geral"}));
                events.push(chat.must("caio", "join", json!({"channel": "geral"})));
            }
            _ => messages.push(say(chat, "ana", "geral", "oi")),
        }
    }
    (messages, events)
}

/// Reads all of `geral` from one end to the other.
fn walk(chat: &mut MemoryChat, direction: &str, limit: usize) -> (Vec<Index>, Vec<Index>) {
    let (mut messages, mut events) = (Vec::new(), Vec::new());
    let mut from = if direction == "after" { 0 } else { u64::MAX };
    loop {
        let page = page(chat, json!({direction: from, "limit": limit, "all_events": true}));
        assert!(page["messages"].to_string().len() <= PAGE_BYTES);
        let found = indices(&page["messages"]);
        assert!(found.is_sorted() && found.len() <= limit);
        messages.extend(&found);
        events.extend(indices(&page["events"]));
        let found = if found.is_empty() { indices(&page["events"]) } else { found };
        if page["more"] == false {
            messages.sort_unstable();
            events.sort_unstable();
            return (messages, events);
        }
        from = if direction == "after" { found[found.len() - 1] } else { found[0] };
    }
}

#[test]
fn pages_in_either_direction_hold_every_message_and_event_once() {
    for seed in 0..5 {
        let mut chat = team();
        let all = fill(&mut chat, seed);
        for limit in [1, 2, 7, 200] {
            assert_eq!(walk(&mut chat, "before", limit), all);
            assert_eq!(walk(&mut chat, "after", limit), all);
        }
    }
}

#[test]
fn any_number_of_events_in_a_row_can_be_reached() {
    let mut chat = team();
    let (mut messages, mut events) = (Vec::new(), indices(&page(&mut chat, json!({}))["events"]));
    for run in [130, 1100, 501, 500] {
        for number in 0..run {
            if number % 3 == 0 {
                chat.must("caio", "leave", json!({"channel": "geral"}));
            }
            let (user, service) = if number % 3 == 0 { ("caio", "join") } else { ("ana", "subject") };
            events.push(chat.must(user, service, json!({"channel": "geral", "subject": "tudo"})));
        }
        if run == 130 {
            let whole = page(&mut chat, json!({}));
            assert_eq!((indices(&whole["events"]), &whole["events_omitted"]), (events.clone(), &Value::Null));
        }
        messages.push(say(&mut chat, "ana", "geral", "oi"));
    }
    // Clients of earlier releases could not go on from a page without messages.
    let plain = page(&mut chat, json!({}));
    assert_eq!((indices(&plain["messages"]), list(&plain["events"]).len()), (messages.clone(), 500));
    assert_eq!((&plain["older"], &plain["events_omitted"]), (&json!(false), &json!(true)));
    for (direction, limit) in [("before", 1), ("before", 50), ("after", 1), ("after", 50)] {
        assert_eq!(
            walk(&mut chat, direction, limit),
            (messages.clone(), events.clone()),
            "{limit} {direction}"
        );
    }
}

#[test]
fn a_page_around_an_index_is_full_and_says_on_which_sides_there_is_more() {
    let mut chat = team();
    let (all, _) = fill(&mut chat, 1);
    for (around, limit) in (0..chat.state.last_applied() + 2).flat_map(|it| [(it, 1_usize), (it, 4), (it, 5)])
    {
        let page = page(&mut chat, json!({"around": around, "limit": limit}));
        let split = all.partition_point(|index| *index <= around);
        let first = split.saturating_sub(limit.div_ceil(2)).min(all.len() - limit);
        assert_eq!(indices(&page["messages"]), all[first..first + limit], "{limit} around {around}");
        assert_eq!((&page["older"], &page["newer"]), (&json!(first > 0), &json!(first + limit < all.len())));
    }
}

#[test]
fn long_messages_make_short_pages() {
    let mut chat = team();
    let all: Vec<_> = (0..150).map(|_| say(&mut chat, "ana", "geral", &"m".repeat(8192))).collect();
    assert_eq!(walk(&mut chat, "before", 200).0, all);
    assert_eq!(walk(&mut chat, "after", 200).0, all);
    let page = page(&mut chat, json!({"around": all[75], "limit": 200}));
    assert!(
        page["messages"].to_string().len() <= PAGE_BYTES && indices(&page["messages"]).contains(&all[75])
    );
    assert_eq!((&page["older"], &page["newer"]), (&json!(true), &json!(true)));
}

#[test]
fn sixty_deletions_in_a_row_hide_nothing_else() {
    let mut chat = team();
    let said: Vec<_> = (0..61).map(|_| say(&mut chat, "ana", "geral", "oi")).collect();
    for target in &said[1..] {
        chat.must("ana", "delete", json!({"target": target}));
    }
    assert_eq!(indices(&page(&mut chat, json!({}))["messages"]), said[..1]);
}

#[test]
fn a_link_opens_its_message_in_its_conversation_or_thread() {
    let mut chat = team();
    let root = say(&mut chat, "ana", "geral", "oi");
    let answer = reply(&mut chat, "caio", root);
    let private = chat.must("ana", "message", json!({"dst": "bia", "message": "psiu"}));
    chat.must("bia", "pin", json!({"target": answer}));
    for (index, key, value, thread) in [
        (root, "channel", "geral", None),
        (answer, "channel", "geral", Some(root)),
        (private, "with", "ana", None),
    ] {
        let link = chat.record(index).expect("a message").link();
        let page = chat.ask("bia", "messages", json!({"link": link})).expect("she may read it");
        assert_eq!((&page["found"], &page[key]), (&json!(index), &json!(value)));
        assert_eq!((indices(&page["messages"]), page["root"]["index"].as_u64()), (vec![index], thread));
    }
    assert_eq!(indices(&page(&mut chat, json!({"pinned": true}))["messages"]), [answer]);
}

proptest::proptest! {
    #[test]
    fn no_other_text_is_a_link(link in "[0-9a-f+-]{0,36}|.{0,20}") {
        let found = team().ask("bia", "messages", json!({"link": link}));
        assert_eq!(found, Err(papo_protocol::Refusal::NoSuchMessage));
    }
}
