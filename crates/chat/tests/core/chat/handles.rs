//! Whom a handle calls, and what it keeps to itself.

use papo_chat::handles;
use papo_protocol::Refusal;

use super::*;

/// `@rh` means the private `cofre`, in which Ana and Bia are.
fn team_with_handle() -> MemoryChat {
    let mut chat = team();
    chat.must("ana", "handle", json!({"channel": "cofre", "handle": "rh"}));
    chat
}

fn call(chat: &mut MemoryChat, reply_to: Option<Index>) -> Index {
    chat.must(
        "caio",
        "publish",
        json!({"channel": "geral", "message": "ajuda", "mentions": ["rh"], "reply_to": reply_to}),
    )
}

fn unread_calls(chat: &mut MemoryChat, user: &str) -> Vec<Index> {
    indices(&chat.ask(user, "activity", json!({"unread": true})).unwrap()["messages"])
}

#[test]
fn a_handle_calls_a_thousand_members_and_its_message_names_none() {
    let chat = &mut team_with_handle();
    let people: Vec<_> = (0..1000).map(|number| format!("pessoa{number}")).collect();
    for user in &people {
        chat.must(user, "login", json!({"hash": "$argon2id$"}));
        chat.must(user, "join", json!({"channel": "geral"}));
        chat.must("ana", "invite", json!({"channel": "cofre", "user": user}));
    }
    chat.must("dora", "join", json!({"channel": "geral"}));
    let root = call(chat, None);
    let reply = call(chat, Some(root));
    for user in &people {
        assert_eq!(unread_calls(chat, user), [reply, root], "{user}");
    }
    assert!(unread_calls(chat, "dora").is_empty());
    let found = chat.ask("dora", "lookup", json!({"targets": [root, reply]})).unwrap();
    assert_eq!(found["messages"][1]["mentions"], json!(["rh"]));
    assert!(!found.to_string().contains("pessoa"));
    assert_eq!(chat.ask("dora", "handles", json!({})), Ok(json!({"handles": [{"handle": "rh"}]})));
    assert_eq!(
        own(chat, "search", json!({"query": "mentions:me"}))["messages"].as_array().map(Vec::len),
        Some(2)
    );
}

#[test]
fn a_handle_calls_nobody_into_a_conversation_that_they_cannot_read() {
    let chat = &mut team();
    chat.must("ana", "handle", json!({"channel": "geral", "handle": "pessoal"}));
    let secret =
        chat.must("ana", "publish", json!({"channel": "cofre", "message": "oi", "mentions": ["pessoal"]}));
    chat.must("ana", "message", json!({"dst": "dora", "message": "oi", "mentions": ["pessoal"]}));
    assert_eq!(listed(chat, "activity"), [secret]);
    assert_eq!(chat.ask("caio", "activity", json!({})).unwrap()["messages"], json!([]));
}

#[test]
fn an_edit_calls_only_by_a_handle_that_it_adds() {
    let chat = &mut team_with_handle();
    chat.must("dora", "join", json!({"channel": "geral"}));
    let target = call(chat, None);
    own(chat, "read", json!({"channel": "geral", "upto": target}));
    chat.must("ana", "invite", json!({"channel": "cofre", "user": "dora"}));
    for (mentions, expected) in
        [(json!(["rh"]), [1, 0, 0]), (json!([]), [0, 0, 0]), (json!(["rh"]), [1, 1, 1])]
    {
        chat.must("caio", "edit", json!({"target": target, "message": "ajuda!", "mentions": mentions}));
        assert_eq!(["ana", "bia", "dora"].map(|user| unread_calls(chat, user).len()), expected);
    }
}

#[test]
fn handles_and_accounts_share_their_names_until_a_handle_is_erased() {
    for (service, keys) in [
        ("handle", json!({"channel": "cofre", "remove": true})),
        ("handle", json!({"channel": "cofre", "handle": "outro"})),
        ("delete_channel", json!({"channel": "cofre"})),
    ] {
        let chat = &mut team_with_handle();
        let target = call(chat, None);
        for name in ["rh", "bia"] {
            assert_eq!(
                chat.tries("ana", "handle", json!({"channel": "geral", "handle": name})),
                Err(Refusal::HandleTaken)
            );
        }
        assert_eq!(chat.tries("rh", "login", json!({})), Err(Refusal::UserExists));
        assert_eq!(
            chat.tries("ana", "message", json!({"dst": "rh", "message": "oi"})),
            Err(Refusal::NoSuchRecipient)
        );
        assert_eq!(chat.tries("bia", service, keys.clone()), Err(Refusal::Denied));
        assert!(is_stored(chat, "rh"));

        chat.must("ana", service, keys);
        assert!(!is_stored(chat, "rh"));
        assert_eq!(unread_calls(chat, "bia"), [target]);
        chat.must("rh", "login", json!({}));
    }
}

#[test]
fn a_guest_knows_only_the_handles_of_their_channels() {
    let chat = &mut team_with_handle();
    chat.invite("ana", true);
    chat.must("ana", "handle", json!({"channel": "geral", "handle": "pessoal"}));
    chat.must("ana", "guest", json!({"user": "caio"}));
    let known = json!([{"handle": "pessoal", "channel": "geral", "members": 3, "joined": true}]);
    assert_eq!(chat.ask("caio", "handles", json!({})).unwrap()["handles"], known);
    assert_eq!(
        handles::find_handle(&chat.state, chat.user("caio").unwrap(), &papo_fuzz::samples::name("rh")),
        None
    );
}

#[test]
fn the_followers_of_a_thread_do_not_tell_who_is_in_a_handle() {
    let chat = &mut team_with_handle();
    chat.must("dora", "join", json!({"channel": "geral"}));
    let root = say(chat, "caio", "geral", "raiz");
    let target = call(chat, Some(root));
    chat.must("caio", "edit", json!({"target": target, "message": "oi", "mentions": ["rh", "bia", "dora"]}));
    let last = reply(chat, "caio", root);
    assert_eq!(
        own(chat, "lookup", json!({"targets": [last]}))["messages"][0]["followers"],
        json!(["bia", "dora"])
    );
}
