//! Tokens, bots, hooks and single sign-on, from the bytes of a request to its answer.

use std::time::Duration;

use papo_chat::credentials;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use papo_protocol::Refusal;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Access;
use serde_json::{Value, json};

use crate::servidor::{CLIENT, GATEWAY, OPEN, OPERATOR, send};

const DENIED: Result<Value, Reason> = Err(Reason::Refused(Refusal::Denied));
const INVALID: Result<Value, Reason> = Err(Reason::InvalidSession);

/// Ana administers the chat. Bia owns `geral`, and the private `cofre`.
struct Chat(MemoryChat);

impl Chat {
    fn new() -> Self {
        let mut chat = MemoryChat::new(TIME);
        for (user, is_admin) in [("ana", true), ("bia", false), ("caio", false)] {
            chat.invite(user, is_admin);
        }
        chat.must("bia", "channel", json!({"channel": "geral"}));
        chat.must("bia", "channel", json!({"channel": "cofre", "private": true}));
        Self(chat)
    }

    fn session(&self, user: &str) -> Value {
        json!(credentials::sign_session(&self.0.state, &name(user), TIME, 1))
    }

    fn ask(&mut self, session: &Value, service: &str, mut keys: Value) -> Result<Value, Reason> {
        keys["session"] = session.clone();
        self.send(CLIENT, service, keys)
    }

    fn send(&mut self, access: Access, service: &str, keys: Value) -> Result<Value, Reason> {
        send(&mut self.0, access, service, keys)
    }

    fn token(&mut self, user: &str, service: &str, keys: Value) -> (Value, Value) {
        let mut made = self.ask(&self.session(user), service, keys).expect("it is allowed");
        (made["token"].take(), made["id"].take())
    }

    fn say(&mut self, session: &Value) -> Result<Value, Reason> {
        self.ask(session, "publish", json!({"channel": "geral", "message": "oi", "bot": true}))
            .map(|_| Value::Null)
    }

    fn last_message(&mut self, channel: &str) -> Value {
        let page =
            self.0.ask("bia", "messages", json!({"channel": channel, "limit": 1})).expect("it is hers");
        json!(["user", "bot", "color"].map(|key| &page["messages"][0][key]))
    }

    fn sign_on(&mut self, user: &str, subject: &str, mut keys: Value) -> Result<Value, Reason> {
        (keys["user"], keys["issuer"], keys["subject"]) =
            (json!(user), json!("https://sso.example"), json!(subject));
        keys["session_seconds"] = json!(3600);
        self.send(GATEWAY, "sso_login", keys)
    }
}

#[test]
fn a_repeated_logout_succeeds_again_and_ends_no_later_session() {
    for all in [false, true] {
        let mut chat = Chat::new();
        let ended = chat.session("bia");
        let logout = json!({"all": all, "request_id": "first"});
        let answer = chat.ask(&ended, "logout", logout.clone()).expect("the session is valid");
        let later = json!(credentials::sign_session(&chat.0.state, &name("bia"), TIME, 2));

        assert_eq!(chat.ask(&ended, "logout", logout), Ok(answer));
        assert_eq!(chat.ask(&ended, "logout", json!({"all": all, "request_id": "second"})), INVALID);
        assert_eq!(chat.say(&ended), INVALID);
        assert_eq!(chat.say(&later), Ok(Value::Null));
    }
}

#[test]
fn the_id_of_one_logout_does_not_confirm_the_end_of_all_sessions() {
    let mut chat = Chat::new();
    let session = chat.session("bia");
    chat.ask(&session, "logout", json!({"request_id": "same"})).expect("the session is valid");
    assert_eq!(chat.ask(&session, "logout", json!({"all": true, "request_id": "same"})), INVALID);
}

#[test]
fn a_token_is_shown_once_stored_hashed_and_revoked_singly() {
    let mut chat = Chat::new();
    let keys = json!({"name": "laptop", "request_id": "1"});
    let (token, id) = chat.token("bia", "token", keys.clone());
    assert_eq!(chat.token("bia", "token", keys), (token.clone(), id.clone()), "a retry gets the same");
    let (other, _) = chat.token("bia", "token", json!({"name": "ci"}));
    let secret = token.as_str().and_then(|token| token.strip_prefix("papo_")).expect("a token");
    let stored = rmp_serde::to_vec(&chat.0.tables.log).expect("plain data");
    assert!(!String::from_utf8_lossy(&stored).contains(secret));
    let listed = chat.ask(&token, "tokens", json!({})).expect("it proves her");
    assert!(listed["tokens"][0]["id"] == id && !listed.to_string().contains(secret));
    assert_eq!(
        chat.ask(&token, "login", json!({})).map(|it| json!([it["user"], it["session"]])),
        Ok(json!(["bia", token]))
    );
    assert_eq!((chat.say(&token), chat.last_message("geral")), (Ok(Value::Null), json!(["bia", null, null])));

    let by_another = chat.ask(&chat.session("caio"), "revoke_token", json!({"id": id}));
    assert_eq!(by_another, Err(Refusal::NoSuchToken.into()));
    chat.ask(&chat.session("bia"), "revoke_token", json!({"id": id})).expect("it is hers");
    chat.ask(&chat.session("bia"), "logout", json!({"all": true, "keep_tokens": true}))
        .expect("she has a password");
    assert_eq!(
        [chat.say(&token), chat.ask(&token, "login", json!({})), chat.say(&other)],
        [INVALID, INVALID, Ok(Value::Null)]
    );
    chat.0.must("ana", "remove", json!({"user": "bia"}));
    chat.0.invite("bia", false);
    assert_eq!(chat.say(&other), INVALID);
}

#[test]
fn a_token_gives_no_access_that_outlasts_it() {
    let mut chat = Chat::new();
    let (token, _) = chat.token("ana", "token", json!({"name": "laptop"}));
    for (service, keys) in [
        ("token", json!({"name": "x"})),
        ("read_token", json!({"name": "x"})),
        ("password", json!({"new": "x"})),
        ("invitation", json!({"for": "ana"})),
    ] {
        assert_eq!(chat.ask(&token, service, keys), DENIED, "{service}");
    }
    chat.ask(&token, "logout", json!({})).expect("it ends itself");
    assert_eq!(chat.say(&token), INVALID);
}

#[test]
fn a_bot_learns_that_its_index_is_from_before_a_restore() {
    let mut chat = Chat::new();
    let known = chat.0.must("ana", "bot", json!({"name": "robo"}));
    let at = papo_protocol::wire::timestamp::format(TIME.plus(Duration::from_secs(1)));
    chat.0.time = TIME.plus(Duration::from_secs(2));
    let (token, _) = chat.token("ana", "token", json!({"name": "x", "bot": "robo"}));
    for since in [0, known, known + 1, u64::MAX] {
        let page = chat.ask(&token, "bot_events", json!({"since": since, "at": at})).expect("it is a bot");
        assert_eq!(page["restored"] == true, since > known, "{since}");
    }
}

#[test]
fn a_bot_is_marked_and_nobody_else_speaks_for_it() {
    let mut chat = Chat::new();
    assert_eq!(chat.ask(&chat.session("bia"), "bot", json!({"name": "robo"})), DENIED);
    assert_eq!(
        chat.ask(&chat.session("ana"), "bot", json!({"name": "BIA"})),
        Err(Refusal::UserExists.into())
    );
    assert_eq!(chat.send(OPEN, "bot", json!({"name": "robo"})), INVALID);
    chat.send(OPERATOR, "bot", json!({"name": "robo"})).expect("operators may");
    for (user, bot) in [("bia", "robo"), ("ana", "bia")] {
        assert_eq!(chat.ask(&chat.session(user), "token", json!({"name": "x", "bot": bot})), DENIED);
    }
    let (token, _) = chat.token("ana", "token", json!({"name": "x", "bot": "robo"}));
    assert_eq!(
        (chat.say(&token), chat.last_message("geral")),
        (Ok(Value::Null), json!(["robo", true, null]))
    );
    assert_eq!(
        chat.send(OPEN, "publish", json!({"user": "robo", "channel": "geral", "message": "oi"})),
        INVALID
    );
    assert_eq!(chat.0.tries("ana", "role", json!({"user": "robo", "admin": true})), Err(Refusal::Denied));

    chat.0.must("ana", "forget", json!({"user": "robo"}));
    assert_eq!(
        (chat.say(&token), chat.last_message("geral")),
        (INVALID, json!(["(conta apagada)", true, null]))
    );
    assert!(
        !String::from_utf8_lossy(&rmp_serde::to_vec(&chat.0.tables.log).expect("plain data"))
            .contains("robo")
    );
}

#[test]
fn a_hook_posts_to_its_channel_and_does_nothing_else() {
    let mut chat = Chat::new();
    assert_eq!(
        chat.ask(&chat.session("caio"), "hook", json!({"channel": "geral", "name": "alertas"})),
        DENIED
    );
    let as_person = chat.ask(&chat.session("bia"), "hook", json!({"channel": "geral", "name": "caio"}));
    assert_eq!(as_person, Err(Refusal::UserExists.into()));
    let [(private, id), (public, _)] = ["cofre", "geral"]
        .map(|channel| chat.token("bia", "hook", json!({"channel": channel, "name": "alertas"})));
    chat.0.must("bia", "rename", json!({"channel": "cofre", "title": "sala"}));
    chat.ask(&private, "publish", json!({"channel": "geral", "message": "fogo", "color": "#A30200"}))
        .expect("it posts");
    assert_eq!(chat.last_message("sala"), json!(["alertas", true, "#a30200"]));
    assert_eq!(chat.last_message("geral"), json!([null, null, null]));
    for service in ["history", "messages", "login", "join", "message", "users", "logout"] {
        let keys = json!({"channel": "cofre", "dst": "ana", "message": "oi"});
        assert_eq!(chat.ask(&private, service, keys), INVALID, "{service}");
    }
    assert_eq!(chat.0.tries("alertas", "login", json!({})), Err(Refusal::UserExists));

    assert!(chat.ask(&private, "features", json!({})).is_ok(), "a gateway checks the token this way");

    chat.ask(&chat.session("bia"), "revoke_token", json!({"id": id})).expect("it is hers");
    assert_eq!(chat.ask(&private, "features", json!({})), INVALID);
    assert_eq!([chat.say(&private), chat.say(&public)], [INVALID, Ok(Value::Null)]);
    let on_its_way = chat.0.tries("alertas", "publish", json!({"channel": "cofre", "message": "oi"}));
    assert_eq!(on_its_way, Err(Refusal::NoSuchChannel));
    chat.0.must("bia", "delete_channel", json!({"channel": "geral"}));
    chat.0.must("caio", "channel", json!({"channel": "geral"}));
    assert_eq!(chat.say(&public), INVALID);
}

/// Earlier releases ignored the key.
#[test]
fn a_color_that_is_none_is_ignored() {
    let mut chat = Chat::new();
    for color in [json!("bad"), json!(3), json!({"r": [1]}), json!("#12345é")] {
        let keys = json!({"channel": "geral", "message": "oi", "color": color, "bot": "yes"});
        chat.ask(&chat.session("bia"), "publish", keys).expect("it is sent");
        assert_eq!(chat.last_message("geral"), json!(["bia", null, null]));
    }
}

#[test]
fn only_a_gateway_asserts_an_identity_and_a_name_links_no_account() {
    let mut chat = Chat::new();
    for access in [CLIENT, OPEN] {
        let keys = json!({"user": "dora", "issuer": "https://sso.example", "subject": "1"});
        assert_eq!(chat.send(access, "sso_login", keys), DENIED);
    }
    assert_eq!(chat.sign_on("Ana", "1", json!({})), Err(Refusal::UserExists.into()));
    let entered =
        |answer: Result<Value, Reason>| answer.map(|it| json!([it["user"], it["registered"], it["admin"]]));
    assert_eq!(entered(chat.sign_on("dora", "1", json!({"admin": true}))), Ok(json!(["dora", true, true])));
    assert_eq!(entered(chat.sign_on("ana", "1", json!({"admin": false}))), Ok(json!(["dora", null, null])));

    let linking = json!({"session": chat.session("ana"), "admin": false});
    assert_eq!(chat.sign_on("x", "1", linking.clone()), Err(Refusal::UserExists.into()), "it is Dora's");
    assert_eq!(entered(chat.sign_on("x", "2", linking)), Ok(json!(["ana", null, true])));
    assert_eq!(entered(chat.sign_on("x", "2", json!({}))), Ok(json!(["ana", null, true])));
    assert_eq!(chat.sign_on("x", "3", json!({"session": "v1.forged"})), INVALID);
    chat.0.must("ana", "remove", json!({"user": "dora"}));
    assert_eq!(chat.sign_on("eva", "1", json!({})), DENIED);
}

#[test]
fn a_session_from_single_sign_on_is_not_extended_and_sets_no_password() {
    let mut chat = Chat::new();
    let session = chat.sign_on("dora", "1", json!({})).expect("the name is free")["session"].take();
    assert_eq!(chat.0.tries("dora", "password", json!({"hash": "$argon2id$"})), Err(Refusal::Denied));
    chat.0.time = TIME.plus(Duration::from_secs(3599));
    let renewed = chat.ask(&session, "login", json!({})).expect("it is still valid")["session"].take();
    let token = chat.ask(&session, "token", json!({"name": "terminal"})).expect("she may")["token"].take();
    chat.0.time = TIME.plus(Duration::from_secs(3600));
    assert_eq!([chat.say(&renewed), chat.say(&token)], [INVALID, Ok(Value::Null)]);
}

#[test]
fn a_revoked_secret_never_comes_back() {
    let (mut chat, keys) =
        (Chat::new(), json!({"channel": "geral", "name": "alertas", "request_id": "setup"}));
    let (hook, id) = chat.token("bia", "hook", keys.clone());
    chat.0.time = TIME.plus(Duration::from_hours(48));
    chat.ask(&chat.session("bia"), "revoke_token", json!({"id": id})).expect("it is hers");
    assert_eq!([chat.ask(&chat.session("bia"), "hook", keys), chat.say(&hook)], [DENIED, INVALID]);
}

#[test]
fn a_removed_person_loses_the_tokens_of_their_bots_but_their_hooks_go_on() {
    let mut chat = Chat::new();
    chat.0.must("ana", "role", json!({"user": "bia", "admin": true}));
    chat.0.must("bia", "bot", json!({"name": "robo"}));
    let [(hers, _), (other, _)] =
        ["bia", "ana"].map(|user| chat.token(user, "token", json!({"name": "x", "bot": "robo"})));
    let (hook, _) = chat.token("bia", "hook", json!({"channel": "geral", "name": "alertas"}));
    chat.0.must("ana", "role", json!({"user": "bia", "admin": false}));
    chat.0.must("ana", "remove", json!({"user": "bia"}));
    assert_eq!([&hers, &other, &hook].map(|token| chat.say(token).is_ok()), [false, true, true]);
    chat.0.must("ana", "forget", json!({"user": "alertas"}));
    assert_eq!(chat.say(&hook), INVALID);
    chat.0.must("alertas", "login", json!({}));
}

#[test]
fn deleting_a_bot_leaves_the_channel_that_its_name_once_made() {
    let mut chat = Chat::new();
    let made = chat.0.must("deploy", "channel", json!({"channel": "obras"}));
    chat.0.must("ana", "bot", json!({"name": "deploy"}));
    chat.0.must("ana", "forget", json!({"user": "deploy"}));
    let left = chat.0.tables.log[made as usize - 1].clone().take_plaintexts();
    assert_eq!(left.iter().flatten().map(|it| &*it.text).collect::<Vec<_>>(), ["obras"]);
}

#[test]
fn an_invitation_disconnects_an_identity_and_nobody_without_a_password_invites_themselves() {
    let mut chat = Chat::new();
    chat.sign_on("x", "1", json!({"session": chat.session("bia")})).expect("it is connected");
    chat.0.invite("bia", false);
    assert_eq!(chat.sign_on("bia", "1", json!({})), Err(Refusal::UserExists.into()));
    let session = chat.sign_on("dora", "2", json!({"admin": true})).expect("it is free")["session"].take();
    assert_eq!(chat.ask(&session, "invitation", json!({"for": "dora"})), DENIED);
}
