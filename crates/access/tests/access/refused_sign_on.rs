//! What the provider says about somebody's role counts even if they are not let in.

use papo_chat::accounts;
use papo_chat::views::Tables;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use papo_protocol::{CLUSTER_VERSION, OLDEST_SERVED_VERSION};
use serde_json::json;

use crate::servidor::{GATEWAY, OPERATOR, send};

#[test]
fn a_refusal_takes_the_role_that_a_login_would_and_writes_nothing_else() {
    for version in OLDEST_SERVED_VERSION..=CLUSTER_VERSION {
        let chat = &mut MemoryChat::of_version(version, TIME);
        for user in ["ana", "bia", "caio"] {
            chat.invite(user, user == "ana");
            chat.must(user, "sso_login", json!({"identity": user, "admin": user != "caio"}));
        }
        let before = chat.state.last_applied();
        for identity in ["stranger", "ana", "bia", "bia", "caio"] {
            let reply = send(chat, OPERATOR, "sso_dismiss", json!({"user": "nova", "identity": identity}));
            assert!(reply.unwrap()["session"].is_null());
        }
        assert_eq!(["ana", "bia"].map(|user| accounts::is_admin(&chat.state, &name(user))), [true, false]);
        assert_eq!(chat.state.last_applied(), before + 1);
        assert!(chat.tables.entry(before + 1).unwrap().payload.required_version() <= version);
        let event = chat.ask("ana", "audit", json!({})).unwrap()["events"][0].take();
        assert_eq!(["action", "source", "user"].map(|key| &event[key]), ["dismiss", "provider", "bia"]);
    }
}

#[test]
fn a_login_tells_an_ended_sign_on_from_one_that_has_merely_expired() {
    let mut chat = MemoryChat::new(TIME);
    chat.must("nina", "sso_login", json!({"identity": "nina"}));
    let [ended, expired] = [1, 2].map(|id| {
        let id = papo_protocol::SessionKind::SignOn.id(id);
        papo_chat::credentials::sign_session_until(&chat.state, &name("nina"), TIME, id, TIME).unwrap()
    });
    chat.must("nina", "logout", json!({"session_id": papo_protocol::SessionKind::SignOn.id(1)}));
    let is_ended = |chat: &mut MemoryChat, session: &str| {
        let refusal = send(chat, GATEWAY, "login", json!({"user": "nina", "session": session})).unwrap_err();
        refusal == papo_protocol::wire::reply::Reason::InvalidSession
    };
    assert_eq!([&ended, &expired].map(|session| is_ended(&mut chat, session)), [true, false]);
    chat.must("nina", "logout", json!({"all": true}));
    assert!(is_ended(&mut chat, &expired));
}
