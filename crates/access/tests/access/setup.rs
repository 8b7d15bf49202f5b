//! Setup links on their way through a servidor.

use std::time::Duration;

use papo_chat::{SETUP_LINK_LIFETIME, accounts, credentials};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name, operation_at};
use papo_protocol::Refusal;
use papo_protocol::log::{Payload, RequestId};
use papo_protocol::operation::SetUp;
use papo_protocol::wire::reply::Reason;
use serde_json::{Value, json};

use crate::servidor::{CLIENT, GATEWAY, OPEN, OPERATOR, PASSWORD, ask, send};

fn link(chat: &mut MemoryChat) -> Value {
    chat.time = chat.time.plus(Duration::from_secs(1));
    send(chat, OPERATOR, "setup_link", json!({})).unwrap()["invitation"].take()
}

fn register(chat: &mut MemoryChat, user: &str, link: &Value) -> Result<(), Reason> {
    let keys = json!({"user": user, "password": "uma senha nova", "invitation": link});
    send(chat, CLIENT, "login", keys).map(drop)
}

fn set_up(chat: &mut MemoryChat, user: &str, link: &Value) -> Result<(), Reason> {
    ask(chat, user, "setup", json!({"invitation": link})).map(drop)
}

fn greeting(chat: &mut MemoryChat, link: &Value) -> Value {
    send(chat, GATEWAY, "greeting", json!({"link": link})).unwrap()
}

#[test]
fn a_link_makes_one_account_and_one_administrator() {
    let chat = &mut MemoryChat::new(TIME);
    let link = link(chat);
    let before = chat.state.last_applied();
    assert_eq!(greeting(chat, &link), json!({"empty": true}));
    assert_eq!(chat.state.last_applied(), before, "opening it writes nothing");

    register(chat, "ana", &link).unwrap();
    assert_eq!(register(chat, "bia", &link), Err(Refusal::InvitationUsed.into()));
    assert!(!chat.state.accounts.has_admin(), "registering appoints nobody");
    let keys = json!({"invitation": link, "request_id": "once"});
    ask(chat, "ana", "setup", keys.clone()).unwrap();
    assert!(accounts::is_admin(&chat.state, &name("ana")) && credentials::guards_passwords(&chat.state));

    ask(chat, "ana", "setup", keys).expect("a retry gets the same answer");
    assert_eq!(set_up(chat, "ana", &link), Err(Refusal::SetupEnded.into()));
    assert_eq!(greeting(chat, &link), json!({"empty": false, "ended": "setup_ended"}));
    assert_eq!(send(chat, OPERATOR, "setup_link", json!({})), Err(Refusal::SetupEnded.into()));
    let trail = chat.ask("ana", "audit_trail", json!({})).unwrap();
    let actions: Vec<_> = trail["events"].as_array().unwrap().iter().map(|it| &it["action"]).collect();
    assert_eq!(actions, ["appoint", "admin_invitation"]);
}

#[test]
fn an_existing_account_keeps_its_password_and_the_chat_its_rules() {
    let chat = &mut MemoryChat::new(TIME);
    chat.invite("ana", false);
    let password = accounts::password(&chat.state, &name("ana")).cloned();
    let link = link(chat);
    assert_eq!(register(chat, "ana", &link), Err(Refusal::UserExists.into()));
    send(chat, OPERATOR, "require_second_factor", json!({})).unwrap();
    send(chat, OPERATOR, "password_rules", json!({"guarded": false})).unwrap();
    set_up(chat, "ana", &link).unwrap();
    assert!(accounts::is_admin(&chat.state, &name("ana")) && !credentials::guards_passwords(&chat.state));
    assert_eq!(accounts::password(&chat.state, &name("ana")).cloned(), password);
}

#[test]
fn a_link_opens_an_unused_account_but_none_that_somebody_has() {
    let chat = &mut MemoryChat::new(TIME);
    chat.must("dora", "login", json!({}));
    for user in ["ana", "eva"] {
        send(chat, OPERATOR, "provision", json!({"name": user})).unwrap();
    }
    send(chat, OPERATOR, "deactivate", json!({"user": "eva"})).unwrap();
    let link = link(chat);
    for user in ["dora", "eva"] {
        assert_eq!(register(chat, user, &link), Err(Refusal::UserExists.into()), "{user}");
    }
    assert_eq!(set_up(chat, "dora", &link), Err(Refusal::NoPassword.into()));
    let account = chat.user("ana");
    register(chat, "ana", &link).unwrap();
    set_up(chat, "ana", &link).unwrap();
    assert_eq!(chat.user("ana"), account);
}

#[test]
fn only_an_operator_gets_a_link_and_nothing_else_takes_its_place() {
    let chat = &mut MemoryChat::new(TIME);
    chat.invite("ana", false);
    assert_eq!(ask(chat, "ana", "setup_link", json!({})), Err(Refusal::Denied.into()));
    for access in [CLIENT, OPEN, GATEWAY] {
        assert_eq!(send(chat, access, "setup_link", json!({})), Err(Reason::InvalidSession));
    }
    let ordinary = send(chat, OPERATOR, "invitation", json!({})).unwrap()["invitation"].take();
    let relabelled = json!(ordinary.as_str().unwrap().replace(".user.", ".setup."));
    for wrong in [ordinary, relabelled, Value::Null] {
        assert_eq!(set_up(chat, "ana", &wrong), Err(Refusal::InvitationUsed.into()), "{wrong}");
    }
    let link = link(chat);
    let token = ask(chat, "ana", "token", json!({"name": "script"})).unwrap()["token"].take();
    let keys = json!({"session": token, "invitation": link});
    assert_eq!(send(chat, CLIENT, "setup", keys), Err(Refusal::Denied.into()));
}

#[test]
fn a_link_ends_with_its_time_and_for_good_with_any_appointment() {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", false);
    chat.invite("bia", false);
    let link = link(&mut chat);
    let after = |change: fn(&mut MemoryChat)| {
        let chat = &mut chat.clone();
        change(chat);
        assert_eq!(register(chat, "caio", &link), Err(Refusal::InvitationUsed.into()));
        set_up(chat, "ana", &link).unwrap_err()
    };
    fn role(chat: &mut MemoryChat, admin: bool) {
        send(chat, OPERATOR, "role", json!({"user": "bia", "admin": admin})).unwrap();
    }
    assert_eq!(after(|chat| chat.time = chat.time.plus(SETUP_LINK_LIFETIME)), Refusal::InvitationUsed.into());
    assert_eq!(after(|chat| chat.invite("eva", true)), Refusal::SetupEnded.into());
    assert_eq!(after(|chat| role(chat, true)), Refusal::SetupEnded.into());
    let appointed_and_dismissed = after(|chat| {
        role(chat, true);
        role(chat, false);
    });
    assert_eq!(appointed_and_dismissed, Refusal::InvitationUsed.into());
}

#[test]
fn of_two_requests_that_have_passed_the_check_only_the_first_makes_an_administrator() {
    let chat = &mut MemoryChat::new(TIME);
    chat.invite("ana", false);
    chat.invite("bia", false);
    chat.write("ana", true, SetUp::default().into()).unwrap();
    assert_eq!(chat.write("bia", true, SetUp::default().into()), Err(Refusal::SetupEnded));
}

#[test]
fn only_the_holder_of_an_open_invitation_learns_the_name_of_the_team() {
    let chat = &mut MemoryChat::new(TIME);
    chat.invite("ana", true);
    ask(chat, "ana", "team_name", json!({"name": "  Obras \n Lima "})).unwrap();
    let kinds = [
        ("invitation_link", json!({"uses": 1})),
        ("invitation", json!({})),
        ("invitation", json!({"for": "eva"})),
    ];
    for ((service, keys), user) in kinds.into_iter().zip(["bia", "caio", "eva"]) {
        let invitation = ask(chat, "ana", service, keys).unwrap()["invitation"].take();
        assert_eq!(greeting(chat, &invitation)["team"], "Obras Lima", "{user}");
        send(chat, CLIENT, "login", json!({"user": user, "password": PASSWORD, "invitation": invitation}))
            .unwrap();
        assert_eq!(
            greeting(chat, &invitation),
            json!({"empty": false, "ended": "invitation_used"}),
            "{user}"
        );
    }
    assert_eq!(greeting(chat, &Value::Null), json!({"empty": false}));
}

#[test]
fn the_id_of_an_imported_record_does_not_pass_for_a_retry() {
    let chat = &mut MemoryChat::new(TIME);
    chat.invite("ana", false);
    let operation = operation_at(1, "message", "geral", "ana", "oi");
    let imported = Payload::Imported { operation, time: TIME, clock: chat.state.lamport() };
    chat.append(Some(&name("ana")), false, Some(RequestId::Client("import-7".to_owned())), imported).unwrap();
    assert_eq!(
        ask(chat, "ana", "setup", json!({"request_id": "import-7"})),
        Err(Refusal::InvitationUsed.into())
    );
}
