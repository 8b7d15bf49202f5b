//! Ending somebody's access ends the links and the tokens that they are known to hold.

use std::time::Duration;

use papo_chat::administration;
use papo_fuzz::MemoryChat;
use papo_protocol::log::Payload;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{Access, Registration};
use papo_protocol::{CLUSTER_VERSION, Refusal};
use serde_json::{Value, json};

use crate::mailed_invitations::{accept, chat, deliver, mail, make};
use crate::servidor::{CLIENT, GATEWAY, OPERATOR, PASSWORD, ask, send};

const DAY: Duration = Duration::from_hours(24);
const ENDED: Result<Value, Reason> = Err(Reason::Refused(Refusal::InvitationUsed));

fn token(chat: &mut MemoryChat, user: &str, service: &str, keys: Value) -> Value {
    ask(chat, user, service, keys).unwrap()["token"].take()
}

fn works(chat: &mut MemoryChat, token: &Value) -> bool {
    send(chat, CLIENT, "people", json!({ "session": token })).is_ok()
}

fn finish_upgrade(chat: &mut MemoryChat) {
    chat.append(None, false, None, Payload::RaiseClusterVersion(CLUSTER_VERSION)).unwrap();
}

#[test]
fn every_removal_ends_the_link_that_would_undo_it_and_no_other() {
    let guests = json!({"guest_of": ["obra"]});
    for (keys, service, removal) in [
        (&guests, "deactivate", json!({"user": "gus"})),
        (&guests, "remove", json!({"user": "gus"})),
        (&guests, "remove", json!({"user": "gus", "channel": "obra"})),
        (&guests, "forget", json!({"user": "gus"})),
        (&guests, "directory_status", json!({"user": "gus", "state": "inactive"})),
        (&guests, "keep_account", json!({"user": "eva", "other": "gus"})),
        (&json!({}), "deactivate", json!({"user": "gus"})),
        (&json!({}), "guest", json!({"user": "gus"})),
    ] {
        let chat = &mut chat(CLUSTER_VERSION);
        chat.invite("eva", false);
        let [used, other] = [0, 1].map(|_| make(chat, "ana", "invitation_link", keys.clone()));
        accept(chat, "gus", &used).unwrap();
        chat.must("bia", "remove", json!({"user": "gus", "channel": "loja"}));
        assert_eq!(ask(chat, "bia", "departure", json!({"person": "gus"})).unwrap()["invitation_links"], 1);

        ask(chat, "bia", service, removal).unwrap();
        assert_eq!(accept(chat, "gustavo", &used), ENDED, "{service}");
        assert!(accept(chat, "gustavo", &other).is_ok(), "{service}");
    }
}

#[test]
fn an_end_date_ends_all_links_of_a_guest_and_their_author_is_offered_new_ones() {
    let chat = &mut chat(CLUSTER_VERSION);
    let first =
        make(chat, "ana", "invitation_link", json!({"guest_of": ["obra"], "uses": 5, "expires_in": 0}));
    let second = make(chat, "bia", "invitation_link", json!({"guest_of": ["loja"], "expires_in": 0}));
    accept(chat, "gus", &first).unwrap();
    ask(chat, "gus", "accept_invitation", json!({ "invitation": second })).unwrap();
    let until = papo_protocol::clock::timestamp::format(chat.time.plus(DAY));
    chat.must("ana", "guest", json!({"user": "gus", "until": until}));
    assert_eq!(ask(chat, "ana", "notices", json!({})).unwrap()["notices"], json!([]));

    chat.time = chat.time.plus(2 * DAY);
    let end = administration::due_deactivations(&chat.state, chat.time).next().unwrap();
    chat.append(None, false, None, end.into()).unwrap();
    assert_eq!([&first, &second].map(|link| accept(chat, "gustavo", link)), [ENDED, ENDED]);
    let notices = ask(chat, "ana", "notices", json!({})).unwrap();
    let [notice] = &notices["notices"].as_array().unwrap()[..] else { panic!("{notices}") };
    let told = json!([notice["kind"], notice["user"], notice["link"]]);
    assert_eq!(told, json!(["link_ended", "gus", {"uses": 4, "guest_of": ["obra"]}]));
}

#[test]
fn a_guest_who_was_mailed_a_place_does_not_take_the_link_along() {
    let chat = &mut chat(CLUSTER_VERSION);
    let link = make(chat, "ana", "invitation_link", json!({"guest_of": ["obra"]}));
    let id = chat.state.invitations.guest_link(&link);
    let [gus, eva] = ["gus", "eva"]
        .map(|user| mail(chat, "ana", json!({"email": format!("{user}@example.org"), "link_id": id})));
    assert_eq!(accept(chat, "gus", &gus).unwrap()["guest"], true);
    chat.must("ana", "deactivate", json!({"user": "gus"}));
    assert_eq!(accept(chat, "gustavo", &gus), ENDED);
    assert!(accept(chat, "eva", &eva).is_ok());
}

#[test]
fn finishing_the_upgrade_ends_the_links_of_people_who_had_left() {
    let chat = &mut chat(5);
    let [left, stayed] = ["gus", "eva"].map(|user| {
        let link = make(chat, "ana", "invitation_link", json!({}));
        accept(chat, user, &link).unwrap();
        link
    });
    chat.must("ana", "deactivate", json!({"user": "gus"}));
    assert!(accept(chat, "gustavo", &left).is_ok(), "earlier entries apply as they did");
    finish_upgrade(chat);
    assert_eq!(accept(chat, "guto", &left), ENDED);
    assert!(accept(chat, "guto", &stayed).is_ok());
}

#[test]
fn a_closed_registration_accepts_only_the_invitations_of_operators() {
    let chat = &mut chat(CLUSTER_VERSION);
    chat.invite("caio", false);
    let closed = Access { registration: Registration::Closed, ..CLIENT };
    let printed = send(chat, OPERATOR, "invitation", json!({})).unwrap()["invitation"].take();
    send(chat, OPERATOR, "mail_invitation", json!({"email": "rui@example.org"})).unwrap();
    let mailed = deliver(chat, &Ok(())).pop();
    for (user, invitation, is_valid) in [
        ("eva", json!(mail(chat, "ana", json!({"email": "eva@example.org"}))), false),
        ("ivo", json!(make(chat, "ana", "invitation", json!({}))), false),
        ("lia", json!(make(chat, "ana", "invitation", json!({"for": "lia"}))), false),
        ("caio", json!(make(chat, "ana", "invitation", json!({"for": "caio"}))), false),
        ("rui", json!(mailed), true),
        ("zeca", printed, true),
    ] {
        let login = json!({"user": user, "password": "uma outra frase", "invitation": invitation});
        assert_eq!(send(&mut chat.clone(), closed, "login", login.clone()).is_ok(), is_valid, "{user}");
        assert!(send(chat, CLIENT, "login", login).is_ok(), "{user}");
    }
}

/// Has Bia log out everywhere, or get a new password in one of three ways.
fn start_over(chat: &mut MemoryChat, way: &str, keep_tokens: bool) -> Value {
    let mut keys =
        json!({"keep_tokens": keep_tokens, "all": true, "password": PASSWORD, "new": "uma outra frase"});
    keys["invitation"] = match way {
        "invitation" => {
            send(chat, OPERATOR, "invitation", json!({"for": "bia"})).unwrap()["invitation"].take()
        }
        "mail" => {
            send(chat, OPERATOR, "email", json!({"user": "bia", "email": "bia@example.org"})).unwrap();
            send(chat, GATEWAY, "forgot_password", json!({"account": "bia"})).unwrap();
            json!(deliver(chat, &Ok(())).pop().unwrap())
        }
        service => return ask(chat, "bia", service, keys).unwrap(),
    };
    keys["user"] = json!("bia");
    send(chat, CLIENT, "login", keys).unwrap()
}

#[test]
fn own_tokens_end_with_all_sessions_and_are_listed_unless_they_are_kept() {
    for way in ["logout", "password", "invitation", "mail"] {
        for (version, keeps) in [(CLUSTER_VERSION, false), (CLUSTER_VERSION, true), (5, false), (5, true)] {
            let chat = &mut chat(version);
            chat.must("bia", "bot", json!({"name": "robo"}));
            let tokens = [
                token(chat, "bia", "token", json!({"name": "laptop"})),
                token(chat, "bia", "read_token", json!({"name": "assistant"})),
                token(chat, "bia", "token", json!({"name": "ci", "bot": "robo"})),
                token(chat, "ana", "token", json!({"name": "hers"})),
            ];
            assert!(ask(&mut chat.clone(), "bia", "logout", json!({})).unwrap()["message"].is_null());

            let reply = start_over(chat, way, keeps);
            let stays = keeps || version == 5;
            assert_eq!(
                tokens.map(|it| works(chat, &it)),
                [stays, stays, true, true],
                "{way} {version} {keeps}"
            );
            let listed = reply["message"].as_str().map(|it| it.lines().skip(1).collect::<Vec<_>>());
            assert_eq!(listed, (!stays).then(|| vec!["laptop", "assistant"]));
        }
    }
}

#[test]
fn a_token_that_was_on_its_way_during_a_logout_is_not_made() {
    let chat = &mut chat(CLUSTER_VERSION);
    start_over(chat, "logout", false);
    // No login has listed a device for this session.
    assert_eq!(ask(chat, "bia", "token", json!({"name": "late"})), Err(Refusal::NotAuthenticated.into()));
}

#[test]
fn the_tokens_of_somebody_with_single_sign_on_pause_30_days_after_the_last_one_or_the_upgrade() {
    let chat = &mut chat(5);
    let sign_on =
        |chat: &mut MemoryChat| chat.must("eva", "sso_login", json!({"identity": "eva", "admin": true}));
    sign_on(chat);
    chat.must("eva", "bot", json!({"name": "robo"}));
    let tokens = [
        token(chat, "eva", "token", json!({"name": "laptop"})),
        token(chat, "eva", "token", json!({"name": "ci", "bot": "robo"})),
        token(chat, "ana", "token", json!({"name": "without sign-on"})),
    ];
    let after = |chat: &mut MemoryChat, days: u32| {
        chat.time = chat.time.plus(days * DAY);
        tokens.each_ref().map(|token| works(chat, token))
    };
    assert_eq!(after(chat, 100), [true; 3]);
    finish_upgrade(chat);
    assert_eq!(after(chat, 29), [true; 3]);
    assert_eq!(after(chat, 2), [false, true, true]);
    let paused = send(chat, OPERATOR, "read_tokens", json!({})).unwrap()["paused"].take();
    assert_eq!(paused, json!([chat.state.programs.token_id(tokens[0].as_str().unwrap())]));
    sign_on(chat);
    assert_eq!(after(chat, 29), [true; 3]);
    assert_eq!(after(chat, 2), [false, true, true]);
}
