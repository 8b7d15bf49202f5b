//! What calls a person, and how they mark it.

use papo_protocol::Refusal;
use papo_protocol::log::Payload;

use super::*;

fn mention(chat: &mut MemoryChat, channel: &str) -> Index {
    chat.must("ana", "publish", json!({"channel": channel, "message": "@bia", "mentions": ["bia"]}))
}

fn read(chat: &mut MemoryChat, thread: Option<Index>, upto: Index) {
    own(chat, "read", json!({"channel": "geral", "thread": thread, "upto": upto}));
}

/// Bia's unread messages and replies in `geral`. Logging the markers must change nothing.
fn unread(chat: &mut MemoryChat) -> Vec<Index> {
    let counts = own(chat, "unread", json!({}));
    let mut logged = chat.clone();
    logged.save_markers();
    assert_eq!(own(&mut logged, "unread", json!({})), counts);
    counts["conversations"][0].get("newest").map(indices).unwrap_or_default()
}

#[test]
fn activity_lists_each_kind_of_call_and_nothing_else() {
    let mut chat = team();
    let root = say(&mut chat, "bia", "geral", "pergunta");
    let (answer, named) = (reply(&mut chat, "ana", root), mention(&mut chat, "cofre"));
    let to_all = json!({"channel": "geral", "message": "@all", "mentions_all": true});
    let all = chat.must("ana", "publish", to_all.clone());
    chat.must("bia", "publish", to_all);
    let other = say(&mut chat, "ana", "geral", "outra");
    reply(&mut chat, "caio", other);
    let private = chat.must("caio", "message", json!({"dst": "bia", "message": "oi"}));
    let under = chat.must("caio", "message", json!({"dst": "bia", "message": "e mais", "reply_to": private}));
    read(&mut chat, None, all);
    let page = own(&mut chat, "activity", json!({}));
    let calls: Vec<_> =
        list(&page["messages"]).iter().map(|it| json!([it["index"], it["call"], it["unread"]])).collect();
    let expected = json!([
        [under, "reply", true],
        [private, "private", true],
        [all, "mention", false],
        [named, "mention", true],
        [answer, "reply", true]
    ]);
    assert_eq!(json!(calls), expected);

    chat.must("dora", "join", json!({"channel": "geral"}));
    assert_eq!(chat.ask("dora", "activity", json!({})).expect("she may")["messages"], json!([]));
    chat.must("ana", "remove", json!({"channel": "cofre", "user": "bia"}));
    chat.must("caio", "delete", json!({"target": under}));
    assert_eq!(listed(&mut chat, "activity"), [private, all, answer]);
    chat.must("bia", "mark_all_read", json!({}));
    assert_eq!(own(&mut chat, "activity", json!({"unread": true}))["messages"], json!([]));
}

#[test]
fn paging_by_the_last_index_finds_every_call_once_behind_a_noisy_channel() {
    let mut chat = team();
    chat.must("ana", "channel", json!({"channel": "obras"}));
    let (edited, mut calls) = (say(&mut chat, "ana", "geral", "quem?"), Vec::new());
    for round in 0..5 {
        for channel in ["geral"].into_iter().chain(["obras"; 40]) {
            let index = chat.must(
                "ana",
                "publish",
                json!({"channel": channel, "message": "@all", "mentions_all": true}),
            );
            calls.extend((channel == "geral").then_some(index));
        }
        if round == 3 {
            chat.must("ana", "edit", json!({"target": edited, "message": "@bia", "mentions": ["bia"]}));
            calls.push(edited);
        }
    }
    calls.reverse();
    for unread in [false, true] {
        let mut found = Vec::new();
        for _ in 0..calls.len() {
            let page =
                own(&mut chat, "activity", json!({"limit": 2, "before": found.last(), "unread": unread}));
            found.extend(indices(&page["messages"]));
        }
        assert_eq!(found, calls);
    }
}

#[test]
fn no_repeated_read_undoes_marking_as_unread() {
    for is_thread in [false, true] {
        let mut chat = team();
        let thread = is_thread.then(|| say(&mut chat, "bia", "geral", "raiz"));
        let keys = json!({"channel": "geral", "message": "oi", "reply_to": thread});
        let [_, mine, third, last] =
            ["ana", "bia", "ana", "ana"].map(|user| chat.must(user, "publish", keys.clone()));
        read(&mut chat, thread, last);
        chat.must("bia", "mark_unread", json!({"target": mine}));
        let marked = chat.must("bia", "mark_unread", json!({"target": last}));
        read(&mut chat, thread, last);
        assert_eq!(unread(&mut chat), [mine, third, last]);
        chat.must("bia", "mark_read", json!({"target": third, "earlier": true}));
        assert_eq!(unread(&mut chat), [last]);
        read(&mut chat, thread, marked);
        assert!(unread(&mut chat).is_empty());
    }
}

#[test]
fn history_from_before_joining_or_from_an_import_can_be_marked_as_unread() {
    let mut chat = team();
    chat.must("bia", "leave", json!({"channel": "geral"}));
    let operation = papo_fuzz::samples::operation_at(1, "publish", "geral", "", "de 2019");
    let old = Payload::Imported { operation, time: TIME.shifted(-1), clock: Default::default() };
    let import = |chat: &mut MemoryChat| {
        chat.append(Some(&papo_fuzz::samples::name("caio")), false, None, old.clone())
    };
    let [_, target, later] = [(); 3].map(|()| import(&mut chat).expect("it is imported"));
    assert_eq!(chat.tries("bia", "mark_unread", json!({"target": target})), Err(Refusal::NotAMember));
    chat.must("bia", "join", json!({"channel": "geral"}));
    chat.must("bia", "mark_unread", json!({"target": target}));
    import(&mut chat).expect("it is imported");
    assert_eq!(unread(&mut chat), [target, later]);
}

#[test]
fn an_edit_calls_whom_it_adds_once() {
    let mut chat = team();
    let said =
        chat.must("ana", "publish", json!({"channel": "geral", "message": "@all", "mentions_all": true}));
    let later = say(&mut chat, "ana", "geral", "depois");
    let edit = json!({"target": said, "message": "@all @bia", "mentions": ["bia"], "mentions_all": true});
    chat.must("ana", "edit", edit.clone());
    read(&mut chat, None, later);
    assert_eq!(unread(&mut chat), [said]);
    chat.must("bia", "mark_read", json!({"target": said}));
    chat.must("ana", "edit", edit);
    assert!(unread(&mut chat).is_empty());
}

#[test]
fn mentions_stay_marked_behind_more_than_is_counted() {
    let mut chat = team();
    let [root, busy] = ["raiz", "outra"].map(|text| say(&mut chat, "bia", "geral", text));
    let named = mention(&mut chat, "geral");
    let inside = chat.must(
        "ana",
        "publish",
        json!({"channel": "geral", "message": "@bia", "mentions": ["bia"], "reply_to": root}),
    );
    let replies: Vec<_> = (0..10_001).map(|_| reply(&mut chat, "ana", busy)).collect();
    (0..1000).for_each(|_| _ = say(&mut chat, "ana", "geral", "depois"));
    let counts = own(&mut chat, "unread", json!({}))["conversations"][0].take();
    assert!(counts["mentions"] == 1 && counts["upto"].as_u64() < Some(named), "{counts}");
    let threads = json!([
        {"thread": root, "unread": 1, "mentions": 1, "first": inside},
        {"thread": busy, "unread": 1000, "mentions": 0, "first": replies[0]},
    ]);
    assert_eq!(counts["threads"], threads);
}

#[test]
fn following_is_a_private_choice_and_read_threads_stay_listed() {
    let mut chat = team();
    let [theirs, mine] = ["ana", "bia"].map(|user| say(&mut chat, user, "geral", "raiz"));
    read(&mut chat, None, mine);
    chat.must("bia", "follow", json!({"target": theirs}));
    let [to_mine, to_theirs] = [mine, theirs].map(|root| reply(&mut chat, "caio", root));
    assert_eq!(unread(&mut chat), [to_mine, to_theirs]);
    let found =
        chat.ask("caio", "lookup", json!({"targets": [to_theirs, theirs]})).expect("he may")["messages"]
            .take();
    assert_eq!((&found[0]["followers"], &found[1]["last_reply"]["user"]), (&json!(["ana"]), &json!("caio")));
    read(&mut chat, Some(theirs), to_theirs);
    assert_eq!(listed(&mut chat, "threads"), [theirs, mine]);

    chat.must("bia", "follow", json!({"target": to_mine, "remove": true}));
    reply(&mut chat, "caio", mine);
    assert_eq!((unread(&mut chat), listed(&mut chat, "threads")), (vec![], vec![theirs]));
    assert_eq!(
        [theirs, mine].map(|root| page(&mut chat, json!({"thread": root}))["following"] == true),
        [true, false]
    );
}

#[test]
fn a_reply_to_the_channel_too_is_shown_twice_and_counted_once() {
    let mut chat = team();
    let root = say(&mut chat, "bia", "geral", "raiz");
    let both = chat.must(
        "ana",
        "publish",
        json!({"channel": "geral", "message": "sim", "reply_to": root, "also_to_channel": true}),
    );
    let shown = |chat: &mut MemoryChat| {
        [None, Some(root)].map(|thread| indices(&page(chat, json!({"thread": thread}))["messages"]))
    };
    assert_eq!((shown(&mut chat), unread(&mut chat)), ([vec![root, both], vec![both]], vec![both]));
    chat.must("ana", "delete", json!({"target": both}));
    assert_eq!((shown(&mut chat), unread(&mut chat)), ([vec![root], vec![]], vec![]));
}

#[test]
fn an_upgrade_makes_nothing_unread() {
    let mut chat = team_of_version(2);
    let root = chat.must("ana", "message", json!({"dst": "bia", "message": "oi"}));
    own(&mut chat, "read", json!({"with": "ana", "upto": root}));
    chat.must("ana", "message", json!({"dst": "bia", "message": "e mais", "reply_to": root}));
    chat.must("ana", "edit", json!({"target": root, "message": "@bia", "mentions": ["bia"]}));
    chat.append(None, false, None, Payload::RaiseClusterVersion(3)).expect("it is supported");
    assert_eq!(listed(&mut chat, "activity"), [root]);
    assert_eq!(own(&mut chat, "activity", json!({"unread": true}))["messages"], json!([]));
}
