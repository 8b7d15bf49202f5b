//! What a bot hears, and what it does not.

use papo_protocol::clock::Lamport;

use super::*;

#[test]
fn a_bot_hears_each_kind_of_event_in_order() {
    let chat = &mut team_with_bot();
    let root = say(chat, "bia", "geral", "oi");
    let answer = reply(chat, "caio", root);
    chat.must("dora", "message", json!({"dst": "robo", "message": "psiu"}));
    for remove in [false, true] {
        chat.must("ana", "react", json!({"target": answer, "emoji": "👍", "remove": remove}));
    }
    chat.must("ana", "pin", json!({"target": root}));
    chat.must("dora", "join", json!({"channel": "geral"}));
    for _ in 0..2 {
        chat.must("ana", "invite", json!({"channel": "geral", "user": "eva"}));
    }
    let shown = |event| pick(event, "service user channel with about/message thread/index by");
    assert_eq!(
        events(chat).iter().map(shown).collect::<Value>(),
        json!([
            ["message", "bia", "geral", null, "oi", null, null],
            ["message", "caio", "geral", null, "resposta", root, null],
            ["message", "dora", null, "dora", "psiu", null, null],
            ["reaction_added", "ana", "geral", null, "resposta", root, null],
            ["reaction_removed", "ana", "geral", null, "resposta", root, null],
            ["join", "dora", "geral", null, null, null, null],
            ["join", "eva", "geral", null, null, null, "ana"],
        ])
    );
    assert_eq!(chat.ask("bia", "bot_events", json!({"since": 0})), Err(Refusal::NotABot));
}

#[test]
fn a_page_has_the_ids_of_everybody_whom_it_names() {
    let chat = &mut team_with_bot();
    chat.must("Zé Lima", "login", json!({}));
    chat.must("Zé Lima", "publish", json!({"channel": "geral", "message": "@caio", "mentions": ["caio"]}));
    let page = chat.ask("robo", "bot_events", json!({"since": 0})).unwrap();
    let found = chat
        .ask("robo", "ids", json!({"users": ["caio", "zé lima"], "channels": ["geral", "cofre"]}))
        .unwrap();
    assert_eq!(page["ids"], found["ids"]);
    assert_eq!(["users", "channels"].map(|key| list(&page["ids"][key]).len()), [3, 1]);
}

#[test]
fn a_bot_hears_a_conversation_only_while_it_is_in_it() {
    let chat = &mut team_with_bot();
    chat.must("ana", "channel", json!({"channel": "obras"}));
    say(chat, "ana", "obras", "público");
    chat.must("ana", "message", json!({"dst": "bia", "message": "psiu"}));
    let earlier = say(chat, "ana", "cofre", "@robo");
    let invited = chat.must("ana", "invite", json!({"channel": "cofre", "user": "robo"}));
    let called = chat.must("ana", "mention", json!({"target": earlier, "user": "robo"}));
    let said = say(chat, "ana", "cofre", "segredo");
    assert_eq!(waiting(chat), [invited, called, said]);
    for service in ["remove", "delete_channel"] {
        let chat = &mut chat.clone();
        chat.must("ana", service, json!({"channel": "cofre", "user": "robo"}));
        assert_eq!(waiting(chat), [0; 0], "{service}");
    }
}

#[test]
fn no_erased_text_is_heard() {
    let chat = &mut team_with_bot();
    let edited = say(chat, "bia", "geral", "primeira");
    for message in ["segunda", "terceira"] {
        chat.must("bia", "edit", json!({"target": edited, "message": message}));
    }
    let deleted = say(chat, "bia", "geral", "engano");
    for service in ["react", "edit", "delete"] {
        chat.must("bia", service, json!({"target": deleted, "emoji": "👍", "message": "outro engano"}));
    }
    assert_eq!(
        events(chat).iter().map(|event| pick(event, "service about/index about/message")).collect::<Value>(),
        json!([["message", edited, "terceira"], ["edit", edited, "terceira"], ["delete", deleted, null]])
    );
    expire_messages(chat);
    assert_eq!(waiting(chat), [0; 0]);
}

#[test]
fn a_bot_pages_over_an_import_without_hearing_it() {
    let chat = &mut team_with_bot();
    for service in ["publish"; 20].into_iter().chain(["join"]) {
        let operation =
            Operation::read(service, json!({"channel": "geral", "message": "antiga"})).unwrap().unwrap();
        let imported = Payload::Imported { operation, time: TIME, clock: Lamport::new(1) };
        chat.append(Some(&name("dora")), false, None, imported).expect(service);
    }
    let said = say(chat, "bia", "geral", "nova");
    assert_eq!(indices(&events_in_pages(chat, 1).into()), [said]);
}

#[test]
fn an_index_beyond_the_log_finds_nothing() {
    let chat = &mut team_with_bot();
    let last = deploy(chat, "bia", "geral").unwrap();
    for since in [last, last + 1, 1 << 63, u64::MAX] {
        let page = chat.ask("robo", "bot_events", json!({"since": since})).unwrap();
        assert_eq!(pick(&page, "events more"), json!([[], false]));
    }
}

#[test]
fn long_messages_end_a_page_early_and_none_is_lost() {
    let chat = &mut team_with_bot();
    let said: Vec<_> = (0..80).map(|_| say(chat, "bia", "geral", &"a".repeat(8192))).collect();
    assert_eq!(chat.ask("robo", "bot_events", json!({"since": 0, "limit": 200})).unwrap()["more"], true);
    assert_eq!(waiting(chat), said);
}

#[test]
fn pages_of_any_size_bring_every_message_once_and_in_order() {
    for seed in 0..8 {
        let (chat, random) = (&mut team_with_bot(), &mut fastrand::Rng::with_seed(seed));
        chat.must("ana", "channel", json!({"channel": "obras"}));
        for channel in ["cofre", "obras"] {
            chat.must("ana", "invite", json!({"channel": channel, "user": "robo"}));
        }
        // A newcomer then joins two channels by one entry.
        for channel in ["geral", "obras"] {
            chat.must("ana", "default_channel", json!({"channel": channel}));
        }
        for step in 0..200 {
            match random.u8(..16) {
                0 => _ = chat.must(&format!("pessoa{step}"), "login", json!({})),
                1 => _ = chat.must("eva", "message", json!({"dst": "robo", "message": "psiu"})),
                2 => _ = deploy(chat, "eva", "geral").unwrap(),
                _ => chat.act_as_reader(random),
            }
        }
        let whole = events(chat);
        assert!(whole.is_sorted_by_key(|event| event["index"].as_u64()), "seed {seed}");
        let joined = ["geral", "cofre", "obras", "robo"];
        let messages = chat
            .records()
            .filter(|it| it.text().is_some() && joined.contains(&it.conversation().unwrap().name()));
        let heard = whole.iter().filter(|event| event["service"] == "message").cloned().collect();
        assert_eq!(indices(&heard), messages.map(|it| it.index).collect::<Vec<_>>(), "seed {seed}");
        for limit in [1, 2, random.usize(3..40)] {
            assert_eq!(events_in_pages(chat, limit), whole, "seed {seed}, limit {limit}");
        }
    }
}
