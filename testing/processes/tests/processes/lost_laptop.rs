//! One action ends everything with which a person's devices could go on.

use papo_kit::cluster::PATIENCE;
use papo_kit::until;
use serde_json::{Value, json};

use crate::conversations::wait_until_erased;
use crate::push::service::PushService;
use crate::small_chat::Chat;

#[track_caller]
fn assert_ends_without(text: &str, mut read: impl FnMut() -> Option<Value>) {
    until("the connection ends", PATIENCE, || {
        let event = read();
        assert!(!format!("{event:?}").contains(text), "{event:?}");
        event.is_none().then_some(())
    });
}

#[test]
fn sessions_tokens_pages_streams_and_pushes_end_and_no_backup_brings_them_back() {
    let mut pushes = PushService::start();
    let chat = Chat::on(crate::push::start(&pushes, 1, &["--push-delay=0s"]));
    let gateway = &chat.gateway;
    let status = |chat: &Chat, bearer: &str| chat.gateway.call(bearer, "people", &json!({})).status;
    let (ana, cookie, bia) = (chat.administrator("ana"), gateway.register("bia"), gateway.session("bia"));
    let tell = |text| chat.call(&ana, "message", &json!({"dst": "bia", "message": text}));
    let token = gateway.token(&bia, None);
    chat.call(&bia, "channel", &json!({"channel": "cofre", "private": true}));
    chat.call(&bia, "invite", &json!({"channel": "cofre", "user": "ana"}));
    chat.call(&bia, "subscribe", &pushes.subscription("/perdido"));
    tell("antes");
    pushes.wait_for("/perdido", "antes", 1);
    let mut page = gateway.open(&cookie, &Value::Null);
    page.event("caught_up");
    let streams = [&bia, &token].map(|bearer| gateway.events(bearer, None).expect("it opens"));
    let older = chat.export("older");
    assert_eq!(gateway.call(&bia, "end_sessions", &json!({"user": "ana"})).refusal(), (403, "denied"));

    chat.call(&ana, "end_sessions", &json!({"user": "bia"}));
    tell("depois");
    assert_ends_without("depois", || page.read());
    assert_eq!(page.close_code(), Some(4401));
    for mut stream in streams {
        assert_ends_without("depois", || Some(stream.read()?.data));
    }
    wait_until_erased(&chat.cluster, &["/perdido"]);
    chat.transfer(&["import", &older]);
    assert_eq!([&bia, &token, &ana].map(|bearer| status(&chat, bearer)), [401, 401, 200]);

    let bia = gateway.session("bia");
    assert_eq!(chat.call(&bia, "about", &json!({"channel": "cofre"}))["owner"], "bia");
    chat.call(&bia, "subscribe", &pushes.subscription("/novo"));
    tell("de novo");
    pushes.wait_for("/novo", "de novo", 1);
    assert_eq!(pushes.texts("/perdido"), ["antes"]);
    let new_token = gateway.token(&bia, None);
    for chat in [&chat.restored(), &chat] {
        assert_eq!([&token, &new_token].map(|bearer| status(chat, bearer)), [401, 200]);
        assert_eq!(chat.notices(&new_token), [json!({"kind": "sessions_ended", "by": "ana"})]);
        chat.assert_prints("audit --action end_user_sessions", "ana end_user_sessions bia");
    }

    chat.call(&bia, "dismiss_notices", &json!({}));
    chat.assert_fails("logout nobody", "there is no account nobody");
    // An unset variable in a script must not log everybody out.
    chat.assert_fails("logout ", "name");
    chat.operate("logout bia");
    assert_eq!([&bia, &new_token, &ana].map(|bearer| status(&chat, bearer)), [401, 401, 200]);
    assert_eq!(chat.notices(&gateway.session("bia")), [json!({"kind": "sessions_ended"})]);
}

#[test]
fn an_operator_reviews_and_reinstates_and_a_backup_keeps_both() {
    let chat = Chat::start();
    let ana = chat.administrator("ana");
    for user in ["bia", "caio"] {
        chat.gateway.session(user);
        chat.call(&ana, "email", &json!({"user": user, "email": format!("{user}@example.net")}));
    }
    chat.call(&ana, "bot", &json!({"name": "spy"}));
    chat.operate("logout ana");
    chat.assert_prints("review ana reinstate address Caio", "The address of caio works again.");
    chat.assert_fails("review ana reinstate login bia", "no suspended login of bia");
    chat.assert_fails("review nobody", "there is no account nobody");
    for chat in [&chat.restored(), &chat] {
        for row in ["address suspended - bia - - bia@example.net", "address - - caio", "bot - - spy"] {
            chat.assert_prints("review ana", row);
        }
        chat.assert_prints("people", "address suspended");
        chat.operate("review ana reinstate address *");
        assert!(chat.list("review ana", "items").iter().all(|item| item["suspended"] == false));
    }
}

#[test]
fn a_restore_agrees_on_which_tokens_and_links_have_ended() {
    let chat = Chat::start();
    let (ana, gateway) = (chat.administrator("ana"), &chat.gateway);
    let [ended, kept] = [("bia", false), ("caio", true)].map(|(user, keep_tokens)| {
        let link = chat.call(&ana, "invitation_link", &json!({}))["invitation"].take();
        let login = json!({"user": user, "password": "uma frase inventada", "invitation": link});
        let session = chat.call(&ana, "login", &login)["session"].take();
        let session = session.as_str().expect("a session");
        let token = chat.call(session, "token", &json!({"name": "laptop"}))["token"].take();
        let reply = chat.call(session, "logout", &json!({"all": true, "keep_tokens": keep_tokens}));
        assert_eq!(reply["ended_tokens"], json!((!keep_tokens).then_some(["laptop"])));
        assert!(reply["warnings"].is_null(), "{reply}");
        token.as_str().expect("a token").to_owned()
    });
    assert_eq!(gateway.call(&ended, "people", &json!({})).status, 401);
    let own = gateway.token(&ana, None);
    chat.assert_prints("deactivate bia", "1 invitation link(s) end");
    for chat in [&chat.restored(), &chat] {
        let status = |token: &str| chat.gateway.call(token, "people", &json!({})).status;
        assert_eq!([status(&ended), status(&kept)], [401, 200]);
        assert_eq!(
            chat.call(&own, "invitations", &json!({}))["invitations"].as_array().map(Vec::len),
            Some(1)
        );
    }
}

#[test]
fn an_operator_can_reset_the_same_password_twice() {
    let chat = Chat::start();
    chat.gateway.session("bia");
    for _ in 0..2 {
        chat.invite("bia");
    }
}
