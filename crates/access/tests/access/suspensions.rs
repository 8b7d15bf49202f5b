//! Only `reinstate` lifts a suspension, and a review points to what a thief has really reached.

use papo_chat::{credentials, logins};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::name;
use papo_protocol::operation::SsoClaims;
use papo_protocol::query::PAGE_ITEMS;
use papo_protocol::{CLUSTER_VERSION, Operation, Refusal};
use serde_json::{Value, json};

use crate::mailed_invitations::{accept, chat, deliver, make};
use crate::servidor::{GATEWAY, OPERATOR, PASSWORD, ask, send};

const THIEF: &str = "thief@example.net";

/// The thief of Bia's account has set Hugo's address.
fn robbed() -> MemoryChat {
    let mut chat = chat(CLUSTER_VERSION);
    chat.invite("hugo", false);
    chat.must("bia", "email", json!({"user": "hugo", "email": THIEF}));
    chat
}

fn recover(chat: &mut MemoryChat) {
    chat.must("ana", "end_sessions", json!({"user": "bia"}));
}

fn suspensions(chat: &mut MemoryChat, reader: &str) -> Value {
    chat.ask(reader, "suspensions", json!({})).unwrap()["suspensions"].take()
}

fn items(chat: &mut MemoryChat, kind: &str, keys: [&str; 2]) -> Vec<Value> {
    let page = chat.ask("ana", "review", json!({"person": "bia"})).unwrap();
    let of_kind = page["items"].as_array().unwrap().iter().filter(|item| item["kind"] == kind);
    of_kind.map(|item| json!(keys.map(|key| &item[key]))).collect()
}

fn reset(chat: &mut MemoryChat, user: &str) {
    send(chat, GATEWAY, "forgot_password", json!({ "account": user })).unwrap();
    let code = deliver(chat, &Ok(())).pop().unwrap();
    accept(chat, user, &code).unwrap();
}

#[test]
fn nobody_sets_a_suspended_address_again_but_it_can_be_replaced_erased_or_reinstated() {
    let chat = &mut robbed();
    chat.must("bia", "email", json!({"user": "bia", "email": "bia@example.net"}));
    recover(chat);
    let suspended = Err(Refusal::AddressSuspended.into());
    let again = json!({"user": "hugo", "email": " THIEF@example.net"});
    assert_eq!(ask(chat, "ana", "email", again.clone()), suspended);
    assert_eq!(send(chat, OPERATOR, "email", again), suspended);
    assert_eq!(ask(chat, "bia", "email", json!({"email": "bia@example.net"})), suspended);
    assert_eq!(ask(chat, "hugo", "request_email", json!({"email": THIEF, "password": PASSWORD})), suspended);
    let guess = json!({"user": "bia", "email": "bia@example.net"});
    assert_eq!(ask(chat, "hugo", "email", guess), Err(Refusal::Denied.into()));

    let marked = |user| json!({"user": user, "address": true, "login": false});
    assert_eq!(suspensions(chat, "ana"), json!([marked("bia"), marked("hugo")]));
    assert_eq!(suspensions(chat, "hugo"), json!([marked("hugo")]));
    assert_eq!(chat.ask("hugo", "own_mail", json!({})).unwrap()["suspended"], true);
    for (service, email) in
        [("email", json!("hugo@example.org")), ("email", Value::Null), ("reinstate", Value::Null)]
    {
        let chat = &mut chat.clone();
        ask(chat, "ana", service, json!({"user": "hugo", "email": email})).unwrap();
        assert_eq!(suspensions(chat, "hugo"), json!([]));
    }
}

#[test]
fn a_provider_that_repeats_a_suspended_address_does_not_lift_the_suspension() {
    let chat = &mut robbed();
    chat.must("nina", "sso_login", json!({"identity": "own"}));
    chat.must("bia", "email", json!({"user": "nina", "email": "nina@example.net"}));
    recover(chat);
    let mut claims = SsoClaims::new("own".to_owned());
    (claims.0.email, claims.0.verified) = (Some("nina@example.net".into()), true);
    let step = logins::sign_on_step(&chat.state, &claims.0, &name("nina"), true);
    assert!(step.refusal.is_none() && !matches!(step.write, Some(Operation::SsoEmail(_))), "{step:?}");
}

#[test]
fn a_suspended_login_is_marked_and_only_reinstate_connects_it_again() {
    let chat = &mut robbed();
    let refuse = |chat: &mut MemoryChat| {
        let refused = Operation::read("login_refused", json!({"identity": "thief", "user": "hugo"}));
        chat.append(None, false, None, chat.authorize("", refused.unwrap().unwrap()).unwrap()).unwrap();
    };
    let keys = json!({"identity": "thief", "user": "hugo", "login": true});
    refuse(chat);
    chat.must("bia", "connect_login", keys.clone());
    recover(chat);
    let step =
        logins::sign_on_step(&chat.state, &SsoClaims::new("thief".to_owned()).0, &name("somebody"), true);
    assert_eq!(step.refusal, Some(Refusal::LoginSuspended));
    refuse(chat);

    assert_eq!(chat.ask("ana", "refused_logins", json!({})).unwrap()["logins"][0]["suspended"], true);
    assert_eq!(suspensions(chat, "ana")[0]["login"], true);
    assert_eq!(chat.tries("ana", "connect_login", keys.clone()), Err(Refusal::LoginSuspended));
    assert_eq!(chat.tries("hugo", "sso_login", keys.clone()), Err(Refusal::LoginSuspended));
    chat.must("ana", "reinstate", keys);
    assert_eq!(credentials::account_of_identity(&chat.state, "thief"), Some(name("hugo")));
}

#[test]
fn many_suspensions_come_in_pages() {
    let chat = &mut robbed();
    for number in 0..PAGE_ITEMS {
        let user = format!("p{number}");
        chat.must("ana", "provision", json!({ "name": user }));
        chat.must("bia", "email", json!({"user": user, "email": format!("{user}@example.net")}));
    }
    recover(chat);
    let first = chat.ask("ana", "suspensions", json!({})).unwrap();
    let last = chat.ask("ana", "suspensions", json!({"after": first["next"]})).unwrap();
    assert_eq!([&first, &last].map(|page| page["suspensions"].as_array().unwrap().len()), [PAGE_ITEMS, 1]);
    assert!(last["next"].is_null());
}

#[test]
fn a_review_marks_the_reset_through_the_thiefs_address_and_no_other() {
    let chat = &mut robbed();
    reset(chat, "hugo");
    recover(chat);
    assert_eq!(items(chat, "password", ["user", "through_address"]), [json!(["hugo", true])]);
    ask(chat, "ana", "email", json!({"user": "hugo", "email": "hugo@example.org"})).unwrap();
    reset(chat, "hugo");
    assert_eq!(
        items(chat, "password", ["through_address", "replaced"]),
        [json!([true, true]), json!([null, false])]
    );
}

#[test]
fn a_review_has_only_the_people_of_links_that_the_account_could_copy() {
    let chat = &mut chat(CLUSTER_VERSION);
    let link = make(chat, "ana", "invitation_link", json!({}));
    accept(chat, "early", &link).unwrap();
    chat.must("ana", "role", json!({"user": "bia", "admin": false}));
    chat.must("ana", "forget", json!({"user": "bia"}));
    chat.invite("bia", false);
    accept(chat, "before", &link).unwrap();
    chat.must("ana", "role", json!({"user": "bia", "admin": true}));
    accept(chat, "after", &link).unwrap();
    recover(chat);
    assert_eq!(items(chat, "account", ["user", "link_by"]), [json!(["after", "ana"])]);
}
