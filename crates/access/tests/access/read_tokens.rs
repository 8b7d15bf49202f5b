//! Tokens that only read.

use papo_protocol::Refusal;
use papo_protocol::wire::reply::Reason;
use serde_json::json;

use crate::permissions::{add_the_rest, fill, rows, team};
use crate::servidor::{CLIENT, GATEWAY, OPEN, PASSWORD, ask, send};

#[test]
fn no_request_with_a_read_token_changes_anything_or_returns_a_credential() {
    let (mut chat, values) = team();
    add_the_rest(&mut chat);
    for (user, bot) in [("ana", None), ("mara", None), ("ana", Some("robo"))] {
        let token =
            ask(&mut chat, user, "read_token", json!({"name": "x", "bot": bot})).unwrap()["token"].take();
        let before = (chat.state.last_applied(), format!("{:?}", chat.live));
        for [_, service, template] in rows() {
            let mut keys = fill(template, &values);
            keys["session"] = token.clone();
            for access in [CLIENT, GATEWAY, OPEN] {
                let answer = send(&mut chat, access, service, keys.clone()).unwrap_or_default();
                assert_eq!(
                    (chat.state.last_applied(), format!("{:?}", chat.live)),
                    before,
                    "{service} {template}"
                );
                assert!(answer["session"].is_null() || answer["session"] == token, "{service}");
                assert!(answer["secret"].is_null() && !answer.to_string().contains("convite."), "{service}");
            }
        }
    }
}

#[test]
fn a_read_token_reads_what_its_account_does_until_it_is_revoked() {
    let (mut chat, values) = team();
    let chat = &mut chat;
    ask(chat, "eva", "token", json!({"name": "laptop"})).unwrap();
    let keys = json!({"name": "assistente", "request_id": "1"});
    let made = ask(chat, "eva", "read_token", keys.clone()).unwrap();
    assert_eq!(ask(chat, "eva", "read_token", keys).unwrap(), made, "a retry gets the same");
    assert_eq!(ask(chat, "eva", "read_tokens", json!({})), Ok(json!({"ids": [made["id"]]})));
    assert_eq!(ask(chat, "mara", "read_tokens", json!({})), Ok(json!({"ids": []})));

    let keys = json!({
        "session": made["token"], "channel": "geral", "query": "oi", "file": values["file"], "message": "oi", "upto": 1, "password": PASSWORD,
    });
    for service in ["messages", "search", "unread", "download"] {
        let own = ask(chat, "eva", service, keys.clone()).expect(service);
        assert_eq!(send(chat, CLIENT, service, keys.clone()), Ok(own));
    }
    for service in ["publish", "read", "login"] {
        assert_eq!(
            send(chat, CLIENT, service, keys.clone()),
            Err(Refusal::ReadOnlyToken.into()),
            "{service}"
        );
    }
    ask(chat, "eva", "revoke_token", json!({"id": made["id"]})).unwrap();
    assert_eq!(send(chat, CLIENT, "messages", keys), Err(Reason::InvalidSession));
}
