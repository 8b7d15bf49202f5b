//! What a recovery suspends, and what its review lists.

use std::time::Duration;

use papo_chat::{Invitation, credentials, invitations, logins, reset_note};
use papo_fuzz::samples::name;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{NameRef, Payload, RequestId};
use papo_protocol::operation::{EndSessions, Login, NoteDevices, SsoClaims};
use papo_protocol::query::ForgotPassword;
use papo_protocol::{Operation, PasswordHash, Refusal, RestoreStep};

use super::*;

const DAY: Duration = Duration::from_hours(24);

/// Ana and Eva administer the team, which is more than a month old.
fn company(cluster_version: u32) -> MemoryChat {
    let mut chat = team_of_version(cluster_version);
    chat.invite("ana", true);
    chat.invite("eva", true);
    chat.time = chat.time.plus(40 * DAY);
    chat
}

fn recover(chat: &mut MemoryChat, user: &str) {
    chat.must("eva", "end_sessions", json!({"user": user}));
}

/// The sorted items of a review. A `!` marks the suspended ones.
fn review(chat: &mut MemoryChat, reader: &str, person: &str) -> Vec<String> {
    let page = chat.ask(reader, "review", json!({"person": person})).unwrap();
    let describe = |item: &Value| {
        let mark = if item["suspended"] == true { "!" } else { "" };
        format!("{mark}{} {}", item["kind"].as_str().unwrap(), item["user"].as_str().unwrap_or("-"))
    };
    let mut items: Vec<_> = list(&page["items"]).iter().map(describe).collect();
    items.sort();
    items
}

fn can_reset(chat: &MemoryChat, user: &str) -> bool {
    reset_note(&ForgotPassword::new(user, None), &chat.state, Some(&name(user)), chat.time).is_some()
}

fn operation(service: &str, keys: Value) -> Operation {
    Operation::read(service, keys).unwrap().unwrap()
}

fn refuse_login(chat: &mut MemoryChat, identity: &str, user: &str) {
    let refused = operation("login_refused", json!({"identity": identity, "user": user}));
    chat.append(None, false, None, chat.authorize("", refused).unwrap()).unwrap();
}

/// Whether a sign-on with that verified address is refused.
fn is_refused(chat: &MemoryChat, identity: &str, address: &str) -> bool {
    let mut claims = SsoClaims::new(identity.to_owned());
    claims.0.email = Some(address.into());
    claims.0.verified = true;
    logins::sign_on_step(&chat.state, &claims.0, &name("somebody"), true).refusal.is_some()
}

fn let_in(chat: &mut MemoryChat, issuer: &str, user: &str) {
    let id = chat.state.last_applied();
    let invitation =
        Invitation { id, until: chat.time.plus(DAY), is_admin: false, user: Some(user.to_owned()) };
    let code = invitations::sign_invitation_by(&chat.state, chat.user(issuer), &invitation).unwrap();
    let grant = invitations::invitation_grant(&chat.state, &code, &name(user), chat.time);
    chat.write(user, false, Login { hash: Some(PasswordHash::new("$argon2id$")), grant }.into()).unwrap();
}

fn restore(chat: &mut MemoryChat, author: &str, time: WallTime, operation: Operation) {
    let step = RestoreStep::Record {
        operation,
        time,
        clock: Lamport::new(1),
        is_authenticated: true,
        is_tracked: false,
    };
    chat.append(Some(&name(author)), false, None, Payload::Restore(step)).unwrap();
}

#[test]
fn the_addresses_of_the_last_30_days_reset_nothing_until_they_are_reinstated_or_confirmed() {
    let mut chat = company(5);
    chat.must("ana", "email", json!({"user": "dora", "email": "dora@example.org"}));
    chat.time = chat.time.plus(2 * DAY);
    chat.must("ana", "confirm_email", json!({"email": "thief@example.net"}));
    chat.must("ana", "email", json!({"user": "bia", "email": "bia@example.net"}));
    chat.must("ana", "email", json!({"user": "caio", "email": "caio@example.net"}));
    chat.must("eva", "email", json!({"user": "caio", "email": "caio@example.org"}));
    chat.time = chat.time.plus(29 * DAY);
    let resets = |chat: &MemoryChat| ["ana", "bia", "caio", "dora"].map(|user| can_reset(chat, user));
    chat.must("ana", "logout", json!({"all": true}));
    assert_eq!(resets(&chat), [true; 4]);

    recover(&mut chat, "ana");
    assert_eq!(resets(&chat), [false, false, true, true]);
    assert_eq!(review(&mut chat, "eva", "ana"), ["!address ana", "!address bia", "address caio"]);
    assert_eq!(chat.tries("bia", "reinstate", json!({"user": "bia"})), Err(Refusal::Denied));
    assert_eq!(chat.tries("eva", "reinstate", json!({"user": "ana"})), Err(Refusal::Denied));
    chat.must("eva", "reinstate", json!({"user": "bia"}));
    recover(&mut chat, "ana");
    assert!(can_reset(&chat, "bia"));
    recover(&mut chat, "eva");
    assert!(!can_reset(&chat, "bia"), "whoever reinstates an address has set it");

    chat.time = chat.time.plus(100 * DAY);
    say(&mut chat, "bia", "geral", "oi");
    assert_eq!(review(&mut chat, "eva", "ana"), ["!address ana", "!address bia"]);
    chat.must("ana", "confirm_email", json!({"email": "ana@example.org"}));
    assert!(can_reset(&chat, "ana"));
}

#[test]
fn a_recovery_ends_the_tokens_without_waiting_for_a_new_password() {
    let mut chat = company(5);
    chat.must("ana", "token", json!({"name": "laptop"}));
    let tokens = |chat: &mut MemoryChat| list(&chat.ask("ana", "tokens", json!({})).unwrap()["tokens"]).len();
    assert_eq!(tokens(&mut chat), 1);
    recover(&mut chat, "ana");
    assert_eq!(tokens(&mut chat), 0);
}

#[test]
fn a_connected_login_is_suspended_with_all_that_was_done_through_it() {
    let mut chat = company(5);
    chat.must("bia", "token", json!({"name": "older"}));
    refuse_login(&mut chat, "first", "bia");
    chat.must("ana", "connect_login", json!({"identity": "first", "user": "bia"}));
    chat.must("bia", "sso_login", json!({"identity": "second"}));
    chat.must("bia", "sso_email", json!({"identity": "second", "email": "thief@example.net"}));
    chat.must("bia", "token", json!({"name": "newer"}));
    let session = credentials::sign_session(&chat.state, &name("bia"), chat.time, 1).unwrap();

    recover(&mut chat, "ana");
    assert!(is_refused(&chat, "first", "a@b") && is_refused(&chat, "second", "a@b"));
    assert!(!can_reset(&chat, "bia"));
    assert!(credentials::verify_session(&chat.state, &session, chat.time).is_none());
    let tokens = own(&mut chat, "tokens", json!({}));
    assert_eq!(list(&tokens["tokens"]).iter().map(|token| &token["name"]).collect::<Vec<_>>(), ["older"]);
    assert_eq!(review(&mut chat, "eva", "ana"), ["!address bia", "!login bia", "login bia"]);
    chat.must("eva", "reinstate", json!({"user": "bia", "login": true}));
    assert_eq!(credentials::account_of_identity(&chat.state, "second"), Some(name("bia")));
}

#[test]
fn the_login_that_has_made_an_account_and_its_address_are_not_suspended() {
    let mut chat = company(5);
    chat.must("nina", "sso_login", json!({"identity": "own"}));
    chat.must("nina", "sso_email", json!({"identity": "own", "email": "nina@example.org"}));
    recover(&mut chat, "nina");
    assert_eq!(credentials::account_of_identity(&chat.state, "own"), Some(name("nina")));
    assert!(review(&mut chat, "eva", "nina").is_empty());
}

#[test]
fn the_login_that_has_lately_claimed_an_account_vouches_for_no_address() {
    for (claim, days, is_trusted) in [
        ("sso_claims", 0, false),
        ("sso_email", 0, false),
        ("connect_login", 0, false),
        ("sso_claims", 31, true),
    ] {
        let mut chat = company(5);
        chat.must("eva", "provision", json!({"name": "nina"}));
        chat.must("ana", "email", json!({"user": "nina", "email": "thief@example.net"}));
        let keys = json!({"identity": "thief", "user": "nina", "email": "thief@example.net"});
        if claim == "connect_login" {
            refuse_login(&mut chat, "thief", "nina");
            chat.must("ana", claim, keys.clone());
        } else {
            chat.must("nina", claim, keys.clone());
        }
        chat.time = chat.time.plus(days * DAY);
        if claim != "sso_email" {
            chat.must("nina", "sso_email", keys);
        }

        recover(&mut chat, "nina");
        let suspended: &[&str] = if is_trusted { &[] } else { &["!address nina"] };
        assert_eq!(review(&mut chat, "eva", "nina"), suspended, "{claim} after {days} days");
        assert_eq!(credentials::account_of_identity(&chat.state, "thief"), Some(name("nina")));
    }
}

#[test]
fn nobody_claims_an_account_by_a_suspended_address_or_comes_by_an_unused_admission() {
    let mut chat = company(5);
    chat.must("eva", "provision", json!({"name": "nina"}));
    chat.must("ana", "email", json!({"user": "nina", "email": "thief@example.net"}));
    chat.must("eva", "email", json!({"user": "bia", "email": "bia@example.org"}));
    refuse_login(&mut chat, "admitted", "bia");
    chat.must("ana", "dismiss_login", json!({"identity": "admitted", "admit": true}));
    let refused = |chat: &MemoryChat| {
        [is_refused(chat, "thief", "thief@example.net"), is_refused(chat, "admitted", "bia@example.org")]
    };
    assert_eq!(refused(&chat), [false, false]);
    recover(&mut chat, "ana");
    assert_eq!(refused(&chat), [true, true]);
}

#[test]
fn the_review_follows_deleted_accounts_and_shows_nobody_a_foreign_private_channel() {
    let mut chat = company(5);
    let_in(&mut chat, "ana", "straw");
    chat.must("ana", "role", json!({"user": "straw", "admin": true}));
    let_in(&mut chat, "straw", "mole");
    let_in(&mut chat, "straw", "dora");
    chat.must("straw", "role", json!({"user": "caio", "admin": true}));
    chat.must("straw", "bot", json!({"name": "spy"}));
    chat.must("straw", "forget", json!({}));
    chat.must("ana", "hook", json!({"channel": "geral", "name": "news"}));
    chat.must("ana", "invite", json!({"channel": "cofre", "user": "mole"}));
    chat.must("mole", "password", json!({"hash": "$argon2id$"}));
    chat.must("eva", "invitation_link", json!({}));
    let_in(&mut chat, "eva", "nina");

    recover(&mut chat, "ana");
    let public =
        ["account mole", "bot spy", "hook news", "link -", "password dora", "password mole", "role caio"];
    assert_eq!(review(&mut chat, "eva", "ana"), public);
    assert!(review(&mut chat, "ana", "ana").contains(&"member mole".to_owned()));
    let last = chat.ask("eva", "review", json!({"person": "ana", "offset": 5})).unwrap();
    assert_eq!(json!([last["total"], last["hidden"], list(&last["items"]).len()]), json!([7, 1, 2]));
    for person in ["ana", "nobody"] {
        assert_eq!(chat.ask("bia", "review", json!({"person": person})), Err(Refusal::Denied));
    }

    chat.must("eva", "deactivate", json!({"user": "mole"}));
    chat.must("eva", "role", json!({"user": "caio", "admin": false}));
    assert_eq!(review(&mut chat, "ana", "ana"), ["bot spy", "hook news", "link -", "password dora"]);
}

#[test]
fn a_recovery_of_the_release_before_suspends_nothing_but_a_later_one_covers_its_time() {
    let mut chat = company(4);
    chat.must("ana", "confirm_email", json!({"email": "thief@example.net"}));
    let_in(&mut chat, "ana", "mole");
    let as_logged_then = EndSessions::new(NameRef::ById(chat.user("ana").unwrap()));
    chat.append(Some(&name("eva")), true, None, Operation::from(as_logged_then).into()).unwrap();
    chat.append(None, false, None, Payload::RaiseClusterVersion(5)).unwrap();
    let now = chat.time;
    restore(&mut chat, "eva", now, EndSessions::new(name("ana").into()).into());
    assert!(can_reset(&chat, "ana"));
    recover(&mut chat, "ana");
    assert_eq!(review(&mut chat, "eva", "ana"), ["!address ana", "account mole"]);
}

#[test]
fn a_request_that_a_recovery_has_overtaken_is_refused() {
    let mut chat = company(5);
    let ask_for_token = |chat: &mut MemoryChat, id: &str| {
        let payload = chat.authorize("bia", operation("token", json!({"name": id}))).unwrap();
        chat.append(Some(&name("bia")), true, Some(RequestId::Client(id.into())), payload)
    };
    recover(&mut chat, "bia");
    assert_eq!(ask_for_token(&mut chat, "late"), Err(Refusal::NotAuthenticated));
    let session = credentials::sign_session(&chat.state, &name("bia"), chat.time, 1).unwrap();
    let session = credentials::verify_session(&chat.state, &session, chat.time).unwrap();
    let login = NoteDevices::new(vec![session], papo_protocol::DeviceLabel::default());
    chat.append(None, false, None, Operation::from(login).into()).unwrap();
    assert!(ask_for_token(&mut chat, "new").is_ok());
}

#[test]
fn an_import_does_not_bring_back_what_a_recovery_would_have_suspended() {
    let mut chat = company(5);
    let stolen = chat.time;
    chat.time = stolen.plus(DAY);
    recover(&mut chat, "bia");
    restore(&mut chat, "bia", stolen, operation("confirm_email", json!({"email": "thief@example.net"})));
    assert_eq!(review(&mut chat, "eva", "bia"), ["!address bia"]);
}

#[test]
fn after_an_import_the_invited_address_of_an_account_that_has_waited_can_be_suspended() {
    let mut chat = company(5);
    let now = chat.time;
    chat.must("eva", "provision", json!({"name": "nina"}));
    for user in ["nina", "nova"] {
        restore(&mut chat, user, now, operation("login", json!({"hash": "$argon2id$"})));
        restore(&mut chat, user, now, operation("invited_email", json!({"email": format!("{user}@b")})));
        recover(&mut chat, user);
    }
    assert_eq!(["nina", "nova"].map(|user| can_reset(&chat, user)), [false, true]);
}

#[test]
fn the_logins_that_a_deleted_accomplice_has_let_in_end_too() {
    let mut chat = company(5);
    chat.must("eva", "email", json!({"user": "bia", "email": "bia@example.org"}));
    let_in(&mut chat, "ana", "straw");
    chat.must("ana", "role", json!({"user": "straw", "admin": true}));
    for service in ["connect_login", "dismiss_login"] {
        refuse_login(&mut chat, service, "bia");
        chat.must("straw", service, json!({"identity": service, "user": "bia", "admit": true}));
    }
    let refused = |chat: &MemoryChat| {
        ["connect_login", "dismiss_login"].map(|login| is_refused(chat, login, "bia@example.org"))
    };
    assert_eq!(refused(&chat), [false, false]);
    chat.must("straw", "forget", json!({}));
    recover(&mut chat, "ana");
    assert_eq!(refused(&chat), [true, true]);
}
