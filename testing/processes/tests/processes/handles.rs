//! Handles over the HTTP API, with the texts that people type.

use papo_kit::cluster::Gateway;
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::conversations::wait_until_erased;

#[test]
fn a_handle_calls_its_members_and_tells_only_them_who_is_missing() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let [ana, bia, caio, dora] = ["ana", "bia", "caio", "dora"].map(|user| gateway.session(user));
    let call = |session: &str, service: &str, keys: Value| gateway.call(session, service, &keys);
    call(&ana, "channel", json!({"channel": "geral"})).ok();
    call(&ana, "channel", json!({"channel": "arte", "private": true})).ok();
    for (channel, user) in [("geral", "bia"), ("geral", "caio"), ("arte", "bia"), ("arte", "dora")] {
        call(&ana, "invite", json!({"channel": channel, "user": user})).ok();
    }
    for (handle, reason) in
        [("BIA", "handle_taken"), ("todos", "bad_request"), ("a b", "bad_request"), ("@", "bad_request")]
    {
        assert_eq!(
            call(&ana, "handle", json!({"channel": "arte", "handle": handle})).refusal().1,
            reason,
            "{handle}"
        );
    }
    call(&ana, "handle", json!({"channel": "arte", "handle": " @Criação-Visual "})).ok();
    let login = call("none", "login", json!({"user": "CRIAÇÃO-VISUAL", "password": "um bom segredo"}));
    assert_ne!(login.status, 200);

    let say = |session: &str, text: &str| {
        call(session, "publish", json!({"channel": "geral", "message": text})).ok()
    };
    let calls = |session: &str| {
        call(session, "activity", json!({"unread": true})).ok()["messages"].as_array().map(Vec::len)
    };
    say(&caio, "`@criação-visual`");
    let of_outsider = say(&caio, "(@criação-visual, vejam)");
    let of_member = say(&ana, "@criação-visual!");
    assert_eq!(of_outsider["uncalled"], json!([{"text": "@Criação-Visual"}]));
    assert_eq!(of_member["uncalled"], json!([{"text": "@Criação-Visual", "user": "dora"}]));
    assert_eq!([&bia, &caio, &dora].map(|session| calls(session)), [2, 0, 0].map(Some));

    call(&dora, "join", json!({"channel": "geral"})).ok();
    assert_eq!(
        call(&caio, "mention", json!({"target": of_outsider["index"], "user": "dora"})).refusal().1,
        "denied"
    );
    call(&ana, "mention", json!({"target": of_member["index"], "user": "dora"})).ok();
    assert_eq!(calls(&dora), Some(1));

    call(&ana, "handle", json!({"channel": "arte", "remove": true})).ok();
    wait_until_erased(&cluster, &["Criação-Visual"]);
    assert_eq!(say(&caio, "@criação-visual")["uncalled"][0]["text"], "@criação-visual");
}
