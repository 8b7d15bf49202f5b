//! Edits, reactions, pins, replies and deletions.

use papo_fuzz::samples::name;
use papo_protocol::operation::{DeleteMessage, EditMessage, React};
use papo_protocol::{Operation, Refusal};

use super::*;

const SERVICES: [&str; 5] = ["edit", "react", "pin", "delete", "publish"];

/// Tries an operation on a message. `publish` is a reply in `geral`.
fn on(chat: &mut MemoryChat, user: &str, service: &str, target: Index) -> Result<Index, Refusal> {
    let keys =
        json!({"target": target, "reply_to": target, "message": "novo", "emoji": "👍", "channel": "geral"});
    chat.tries(user, service, keys)
}

#[test]
fn a_target_that_one_may_not_read_is_refused_like_one_that_does_not_exist() {
    let mut chat = team();
    let secret = say(&mut chat, "ana", "cofre", "segredo");
    let private = chat.must("ana", "message", json!({"dst": "bia", "message": "psiu"}));
    let no_message = chat.must("caio", "subject", json!({"channel": "geral", "subject": "tudo"}));
    chat.must("caio", "channel", json!({"channel": "obras"}));
    let gone = say(&mut chat, "ana", "obras", "oi");
    chat.must("caio", "archive", json!({"channel": "obras"}));
    assert!(chat.tries("caio", "publish", json!({"channel": "obras", "message": "tarde"})).is_err());
    let refused = chat.state.last_applied();
    let last = chat.must("caio", "delete_channel", json!({"channel": "obras"}));
    for target in [0, 1, secret, private, no_message, gone, refused, last + 1, u64::MAX] {
        for service in SERVICES {
            assert_eq!(
                on(&mut chat, "caio", service, target),
                Err(Refusal::NoSuchMessage),
                "{service} {target}"
            );
        }
        let thread = chat.ask("caio", "messages", json!({"channel": "geral", "thread": target}));
        assert_eq!(thread, Err(Refusal::NoSuchMessage), "{target}");
        let link = chat.record(target).map_or_else(|| format!("{target:x}-0"), |record| record.link());
        assert_eq!(
            chat.ask("caio", "messages", json!({"link": link})),
            Err(Refusal::NoSuchMessage),
            "{target}"
        );
    }
    assert_eq!(chat.state.last_applied(), last, "nothing was written");
}

#[test]
fn a_reply_stays_in_the_conversation_and_the_thread_of_its_target() {
    let mut chat = team();
    let secret = say(&mut chat, "ana", "cofre", "segredo");
    let private = chat.must("ana", "message", json!({"dst": "bia", "message": "psiu"}));
    for elsewhere in [secret, private] {
        assert_eq!(on(&mut chat, "bia", "publish", elsewhere), Err(Refusal::NoSuchMessage));
    }
    let answer = |dst| json!({"dst": dst, "message": "sim", "reply_to": private});
    assert_eq!(chat.tries("bia", "message", answer("caio")), Err(Refusal::NoSuchMessage));
    chat.must("bia", "message", answer("ana"));

    let root = say(&mut chat, "ana", "geral", "oi");
    let first = reply(&mut chat, "bia", root);
    let second = reply(&mut chat, "caio", first);
    assert_eq!(indices(&page(&mut chat, json!({"thread": root}))["messages"]), [first, second]);
    let channel = page(&mut chat, json!({}));
    assert_eq!((indices(&channel["messages"]), &channel["messages"][0]["replies"]), (vec![root], &json!(2)));
}

#[test]
fn a_deleted_message_takes_nothing_more_and_stays_only_while_it_has_replies() {
    let mut chat = team();
    let root = say(&mut chat, "ana", "geral", "oi");
    let answer = reply(&mut chat, "bia", root);
    for service in ["edit", "react", "pin", "delete"] {
        on(&mut chat, "ana", service, root).expect(service);
    }
    for service in ["edit", "react", "pin", "publish"] {
        assert_eq!(on(&mut chat, "ana", service, root), Err(Refusal::NoSuchMessage), "{service}");
    }
    assert_eq!(on(&mut chat, "ana", "publish", answer), Err(Refusal::NoSuchMessage));
    let mut left = page(&mut chat, json!({}))["messages"][0].take();
    assert_eq!(left["last_reply"]["index"], answer);
    left.as_object_mut()
        .expect("a message")
        .retain(|key, _| !["timestamp", "link", "last_reply", "repliers"].contains(&key.as_str()));
    assert_eq!(
        left,
        json!({"index": root, "user": "ana", "message": null, "files": [], "reactions": {}, "replies": 1})
    );
    assert_eq!(page(&mut chat, json!({"pinned": true}))["messages"], json!([]));

    on(&mut chat, "bia", "delete", answer).expect("it is hers");
    assert_eq!(on(&mut chat, "bia", "delete", answer), Err(Refusal::NoSuchMessage), "clients count it once");
    assert_eq!(page(&mut chat, json!({}))["messages"], json!([]));
}

#[test]
fn only_the_author_edits_and_nobody_changes_an_archived_channel() {
    let mut chat = team();
    let said = say(&mut chat, "bia", "geral", "oi");
    assert_eq!(on(&mut chat, "ana", "edit", said), Err(Refusal::Denied), "not even the owner");
    chat.must("ana", "archive", json!({"channel": "geral"}));
    for service in ["edit", "react", "pin", "publish"] {
        assert_eq!(on(&mut chat, "bia", service, said), Err(Refusal::Archived), "{service}");
    }
    assert_eq!(page(&mut chat, json!({}))["messages"][0]["message"], "oi");
    for service in ["join", "leave"] {
        chat.must("dora", service, json!({"channel": "geral"}));
    }
    chat.must("ana", "unarchive", json!({"channel": "geral"}));
    on(&mut chat, "bia", "edit", said).expect("it is open again");
}

/// All three are authorized before the first is applied.
#[test]
fn two_edits_and_a_deletion_leave_only_the_last_text_in_any_order() {
    for order in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
        let mut chat = team();
        let said = say(&mut chat, "bia", "geral", "versão original");
        let texts = [Some("versão um"), Some("versão dois"), None];
        let racing = texts.map(|text| {
            let edit = |text: &str| Operation::from(EditMessage::new(said, text.into()));
            chat.authorize("bia", text.map_or_else(|| DeleteMessage::new(said).into(), edit))
                .expect("it is hers")
        });
        let mut present = Some("versão original");
        for step in order {
            let outcome = chat.append(Some(&name("bia")), true, None, racing[step].clone());
            assert_eq!(outcome.err(), present.is_none().then_some(Refusal::NoSuchMessage), "{order:?}");
            present = present.and(texts[step]);
            assert_eq!(page(&mut chat, json!({}))["messages"][0]["message"].as_str(), present);
            for text in ["versão original", "versão um", "versão dois"] {
                assert_eq!(is_stored(&chat, text), present == Some(text), "{text} in {order:?}");
            }
        }
    }
}

fn react(
    chat: &mut MemoryChat,
    user: &str,
    target: Index,
    emoji: usize,
    remove: bool,
) -> Result<Index, Refusal> {
    chat.write(user, true, React::new(target, &emoji.to_string(), remove).into())
}

#[test]
fn a_message_takes_fifty_different_emoji() {
    let mut chat = team();
    let said = say(&mut chat, "ana", "cofre", "oi");
    for emoji in 0..50 {
        react(&mut chat, "ana", said, emoji, false).expect("there is room");
    }
    assert_eq!(react(&mut chat, "bia", said, 50, false), Err(Refusal::TooManyReactions));
    assert_eq!(react(&mut chat, "caio", said, 50, false), Err(Refusal::NoSuchMessage), "he learns nothing");
    for (user, emoji, remove) in [("bia", 7, false), ("ana", 7, false), ("ana", 8, true), ("bia", 50, false)]
    {
        react(&mut chat, user, said, emoji, remove).expect("it adds no emoji beyond the limit");
    }
    let page = chat.ask("bia", "messages", json!({"channel": "cofre"})).expect("she is a member");
    let reactions = &page["messages"][0]["reactions"];
    assert_eq!((&reactions["7"], &reactions["8"]), (&json!(["ana", "bia"]), &Value::Null));
}

#[test]
fn a_message_takes_a_thousand_reactions() {
    let mut chat = team();
    let said = say(&mut chat, "ana", "geral", "oi");
    for user in (0..25).map(|number| format!("pessoa{number}")) {
        chat.must(&user, "login", json!({}));
        assert!((0..40).all(|emoji| react(&mut chat, &user, said, emoji, false).is_ok()));
    }
    assert_eq!(react(&mut chat, "bia", said, 0, false), Err(Refusal::TooManyReactions));
    react(&mut chat, "pessoa0", said, 0, false).expect("it is there already");
    react(&mut chat, "pessoa0", said, 0, true).expect("it can be taken back");
    react(&mut chat, "bia", said, 0, false).expect("there is room again");
}
