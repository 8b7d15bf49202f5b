//! Guests over time, deactivation, the directory, and the audit trail.

use std::time::Duration;

use papo_chat::{accounts, channels, credentials};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::name;
use papo_protocol::clock::timestamp;
use papo_protocol::operation::Login;
use papo_protocol::{Operation, PasswordHash, Refusal};
use serde_json::{Value, json};

use super::{is_stored, list, reply, say, team};

/// Eva administers it, and is in no channel.
fn administered() -> MemoryChat {
    let mut chat = team();
    chat.invite("eva", true);
    chat
}

fn register(chat: &mut MemoryChat, user: &str, link: u64) {
    let grant = chat
        .state
        .invitations
        .invitation_link_grant(&chat.state.invitations.invitation_link_at(link).unwrap(), chat.time);
    chat.write(user, false, Login { hash: Some(PasswordHash::new("$argon2id$")), grant }.into()).unwrap();
}

fn channels(chat: &mut MemoryChat, user: &str) -> Value {
    chat.ask(user, "channels", json!({})).unwrap()["channels"].take()
}

/// The oldest first, read in pages of two.
fn trail(chat: &mut MemoryChat, reader: &str, mut keys: Value) -> Vec<String> {
    keys["limit"] = 2.into();
    let page = chat.ask(reader, "audit", keys.clone()).unwrap();
    keys["before"] = page["next"].clone();
    let older = if page["next"].is_null() { Vec::new() } else { trail(chat, reader, keys) };
    let line = |it: &Value| {
        [&it["by"], &it["action"], &it["user"], &it["channels"][0]]
            .map(|it| it.as_str().unwrap_or("-"))
            .join(" ")
    };
    older.into_iter().chain(list(&page["events"]).iter().rev().map(line)).collect()
}

#[test]
fn a_guest_ends_at_the_date_unless_it_is_moved_and_comes_back_as_a_guest() {
    let mut chat = administered();
    chat.must("eva", "channel", json!({"channel": "todos"}));
    chat.must("eva", "default_channel", json!({"channel": "todos"}));
    let [now, soon, later] = [0, 1, 2].map(|hours| chat.time.plus(Duration::from_hours(hours)));
    let keys = |until| json!({"guest_of": ["geral"], "guest_until": timestamp::format(until)});
    assert_eq!(chat.tries("eva", "invitation_link", keys(now)), Err(Refusal::EndInThePast));
    let link = chat.must("eva", "invitation_link", keys(soon));
    register(&mut chat, "gil", link);
    let session = credentials::sign_session(&chat.state, &name("gil"), now, 1).unwrap();
    assert_eq!(
        [now, soon].map(|time| credentials::verify_session(&chat.state, &session, time).is_some()),
        [true, false]
    );

    let end = Operation::from(channels::ended_guests(&chat.state, soon).next().unwrap());
    chat.must("eva", "guest", json!({"user": "gil", "until": timestamp::format(later)}));
    for (time, ends) in [(soon, false), (later, true)] {
        chat.time = time;
        assert_eq!(chat.append(None, false, None, end.clone().into()).is_ok(), ends);
    }
    chat.must("eva", "reactivate", json!({"user": "gil"}));
    assert_eq!(
        (channels(&mut chat, "gil"), channels::ended_guests(&chat.state, later).count()),
        (json!(["geral"]), 0)
    );
    chat.must("eva", "guest", json!({"user": "gil", "remove": true}));
    assert_eq!(channels(&mut chat, "gil"), json!(["geral", "todos"]));
}

#[test]
fn a_link_opens_a_private_channel_only_while_its_author_is_there() {
    let mut chat = administered();
    chat.invite("bia", true);
    let link = chat.must("bia", "invitation_link", json!({"guest_of": ["cofre"]}));
    assert_eq!(chat.ask("eva", "invitations", json!({})).unwrap()["invitations"], json!([]));
    register(&mut chat, "gil", link);
    chat.must("bia", "leave", json!({"channel": "cofre"}));
    register(&mut chat, "ivo", link);
    assert_eq!(["gil", "ivo"].map(|user| channels(&mut chat, user)), [json!(["cofre"]), json!([])]);
    assert_eq!(chat.tries("ana", "leave", json!({"channel": "cofre"})), Err(Refusal::LastInChannel));
}

#[test]
fn a_private_conversation_of_a_guest_stays_readable_without_a_shared_channel() {
    let mut chat = administered();
    chat.must("eva", "guest", json!({"user": "caio"}));
    let to = |dst| json!({"dst": dst, "message": "oi"});
    chat.must("ana", "message", to("caio"));
    chat.must("ana", "leave", json!({"channel": "geral"}));
    assert_eq!(chat.tries("ana", "message", to("caio")), Err(Refusal::GuestOutOfReach));
    assert_eq!(chat.tries("caio", "message", to("ana")), Err(Refusal::NoSuchRecipient));
    let page = chat.ask("caio", "messages", json!({"with": "ana"})).unwrap();
    assert_eq!((list(&page["messages"]).len(), &page["may"]["here"]), (1, &json!([])));
    assert_eq!(chat.ask("caio", "about", json!({"channel": "geral"})).unwrap()["owner"], Value::Null);
}

#[test]
fn a_departure_is_foretold_and_reactivating_brings_back_no_credentials() {
    let mut chat = administered();
    chat.invite("ana", true);
    chat.must("ana", "bot", json!({"name": "robo"}));
    chat.must("ana", "token", json!({"name": "x", "bot": "robo"}));
    chat.must("ana", "hook", json!({"name": "alertas", "channel": "cofre"}));
    chat.must("ana", "sso_login", json!({"identity": "7"}));
    let told = chat.ask("eva", "departure", json!({"person": "ana"})).unwrap();
    assert!(told["hidden_channels"] == 1 && !told.to_string().contains("cofre"), "{told}");
    let expected = json!({
        "channels": [{"channel": "geral", "abandoned": false}, {"channel": "cofre", "to": "bia", "abandoned": false}],
        "hooks": [{"name": "alertas", "channel": "cofre", "to": "bia"}], "bots": ["robo"], "bot_tokens": ["robo"],
        "hidden_channels": 0, "tokens": 0, "invitation_links": 0,
    });
    assert_eq!(chat.ask("", "departure", json!({"person": "ana"})), Ok(expected));

    let session = credentials::sign_session(&chat.state, &name("ana"), chat.time, 1).unwrap();
    chat.must("eva", "deactivate", json!({"user": "ana"}));
    assert_eq!(chat.tries("ana", "sso_login", json!({"identity": "7"})), Err(Refusal::Denied));
    chat.must("eva", "reactivate", json!({"user": "ana"}));
    assert_eq!(chat.ask("ana", "about", json!({"channel": "cofre"})).unwrap()["owner"], "bia");
    assert_eq!(chat.ask("eva", "tokens", json!({})).unwrap()["tokens"], json!([]));
    let (state, ana) = (&chat.state, name("ana"));
    assert!(
        credentials::verify_session(state, &session, chat.time).is_none()
            && accounts::password(state, &ana).is_none()
    );
    assert!(!accounts::is_admin(state, &ana) && credentials::account_of_identity(state, "7") == Some(ana));
}

#[test]
fn a_claim_shows_no_address_in_a_channel_and_deleting_the_account_erases_all() {
    let mut chat = administered();
    chat.must("eva", "default_channel", json!({"channel": "geral"}));
    chat.must("eva", "provision", json!({"name": "nina", "user_name": "nina-1", "external_id": "nina-2"}));
    chat.must("eva", "email", json!({"user": "nina", "email": "nina@example.org"}));
    assert_eq!(chat.tries("nina", "login", json!({"hash": "$argon2id$"})), Err(Refusal::UserExists));
    let claim = |identity| json!({"identity": identity, "email": "nina@example.org"});
    chat.must("nina", "sso_email", claim("1"));
    assert_eq!(chat.tries("nina", "sso_email", claim("2")), Err(Refusal::Denied));
    for (reader, service, sees) in [
        ("bia", "messages", false),
        ("bia", "people", false),
        ("nina", "people", true),
        ("eva", "people", true),
        ("eva", "audit", false),
    ] {
        let keys = if service == "messages" { json!({"channel": "geral"}) } else { json!({}) };
        let answer = chat.ask(reader, service, keys).unwrap().to_string();
        assert!(answer.contains("nina") && answer.contains("example.org") == sees, "{reader}: {answer}");
    }
    chat.must("eva", "forget", json!({"user": "nina"}));
    assert!(!is_stored(&chat, "nina"));
}

#[test]
fn the_trail_says_who_did_what_to_whom_without_erased_names_or_foreign_private_channels() {
    let mut chat = administered();
    let (root, own) = (say(&mut chat, "caio", "geral", "oi"), say(&mut chat, "ana", "geral", "oi"));
    for target in [reply(&mut chat, "bia", root), root, own] {
        chat.must("ana", "delete", json!({"target": target}));
    }
    chat.must("eva", "role", json!({"user": "bia", "admin": true}));
    assert_eq!(
        trail(&mut chat, "bia", json!({"channel": "cofre"})),
        ["ana create_channel - cofre", "ana add_member bia cofre"]
    );
    chat.must("eva", "role", json!({"user": "bia", "admin": false}));
    chat.must("eva", "forget", json!({"user": "caio"}));
    assert_eq!(chat.tries("bia", "deactivate", json!({"user": "ana"})), Err(Refusal::Denied));
    let expected = [
        "ana create_channel - geral",
        "- appoint eva -",
        "ana delete_message bia geral",
        "ana delete_message (conta apagada) geral",
        "eva appoint bia -",
        "eva dismiss bia -",
        "eva delete_account (conta apagada) -",
    ];
    assert_eq!(trail(&mut chat, "eva", json!({})), expected);
    chat.must("ana", "delete_channel", json!({"channel": "cofre"}));
    chat.purge();
    assert_eq!(trail(&mut chat, "eva", json!({})), expected);
    assert_eq!(trail(&mut chat, "", json!({"action": "delete_channel"})), ["ana delete_channel - "]);
    assert_eq!(trail(&mut chat, "eva", json!({"actor": "eva", "person": "bia"})), expected[4..6]);
    assert_eq!(trail(&mut chat, "eva", json!({"until": "2020-01-01T00:00:00Z"})), [""; 0]);
}

#[test]
fn only_administrators_see_whose_files_take_the_room() {
    let mut chat = administered();
    for (user, bytes) in [("ana", &b"a"[..]), ("bia", b"abc")] {
        chat.upload(user, "a", bytes, true).unwrap();
    }
    let told = ["eva", "ana"].map(|user| chat.ask(user, "storage", json!({})).unwrap()["accounts"].take());
    assert_eq!(told, [json!([{"user": "bia", "bytes": 3}, {"user": "ana", "bytes": 1}]), Value::Null]);
}

#[test]
fn whoever_takes_the_name_of_a_hook_gets_none_of_its_messages() {
    let mut chat = administered();
    chat.must("ana", "hook", json!({"name": "alertas", "channel": "cofre"}));
    say(&mut chat, "alertas", "cofre", "sigilo");
    let id = chat.ask("ana", "tokens", json!({"channel": "cofre"})).unwrap()["tokens"][0]["id"].take();
    chat.must("ana", "revoke_token", json!({"id": id}));
    chat.must("alertas", "login", json!({"hash": "$argon2id$"}));
    let own = say(&mut chat, "alertas", "geral", "oi");
    assert_eq!(super::indices(&chat.ask("alertas", "own_messages", json!({})).unwrap()["messages"]), [own]);
}
