//! An invitation by mail belongs to its address, and all invitations end with their issuer's access.

use std::time::Duration;

use papo_chat::{Invitation, MailContent, MailFailure, MailStep, Mailer, invitations, mail, timekeeping};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use papo_protocol::log::Payload;
use papo_protocol::operation::{Login, SetEmail};
use papo_protocol::wire::check::{self, Origin};
use papo_protocol::wire::reply::Reason;
use papo_protocol::{CLUSTER_VERSION, INVITATION_LIFETIME, Operation, PasswordHash, Refusal};
use serde_json::{Value, json};

use crate::servidor::{CLIENT, OPEN, OPERATOR, PASSWORD, ask, send, session};

const EVA: &str = "eva@example.org";
const ENDED: Result<Value, Reason> = Err(Reason::Refused(Refusal::InvitationUsed));

/// Ana and Bia administer it.
pub(crate) fn chat(version: u32) -> MemoryChat {
    let mut chat = MemoryChat::of_version(version, TIME);
    chat.live.mail.turn_on_mail();
    chat.invite("ana", true);
    chat.invite("bia", false);
    chat.must("ana", "role", json!({"user": "bia", "admin": true}));
    for channel in ["obra", "loja"] {
        chat.must("ana", "channel", json!({ "channel": channel }));
    }
    chat
}

/// Works off all letters with this answer of the mail server, and returns their codes.
pub(crate) fn deliver(chat: &mut MemoryChat, answer: &Result<(), MailFailure>) -> Vec<String> {
    let code = |content| match content {
        MailContent::Invitation { code: Some(code), .. } | MailContent::Reset { code } => Some(code),
        _ => None,
    };
    send_mails(chat, answer).into_iter().filter_map(code).collect()
}

fn send_mails(chat: &mut MemoryChat, answer: &Result<(), MailFailure>) -> Vec<MailContent> {
    let mut mailer = Mailer::new(Duration::from_hours(1));
    let mut contents = Vec::new();
    for _ in 0..10 * mail::waiting_mails(&chat.state) {
        chat.now = chat.now + Duration::from_mins(1);
        let mut steps = mailer.poll(&chat.state, &chat.live, chat.now, chat.time);
        while let Some(step) = steps.pop() {
            match step {
                MailStep::Read(_) => {}
                MailStep::Write(author, operation) => {
                    let author = author.map(|user| chat.state.accounts.account_name(user));
                    chat.append(author.as_ref(), author.is_some(), None, operation.into()).unwrap();
                }
                MailStep::Send(mail) => {
                    contents.push(mail.content);
                    steps.extend(mailer.finish(answer.clone(), &mut chat.live, chat.now, chat.time));
                }
            }
        }
    }
    assert_eq!(mail::waiting_mails(&chat.state), 0);
    contents
}

pub(crate) fn mail(chat: &mut MemoryChat, by: &str, keys: Value) -> String {
    if chat.state.cluster.cluster_version() == 4 {
        return mail_in_version_4(chat, by, &keys);
    }
    ask(chat, by, "mail_invitation", keys).unwrap();
    deliver(chat, &Ok(())).pop().unwrap()
}

/// Logs the entries of a mail that release 0.4.0 has sent, and returns its code: a plain invitation, or the link itself.
fn mail_in_version_4(chat: &mut MemoryChat, by: &str, keys: &Value) -> String {
    chat.must(by, "mail_invitation", keys.clone());
    let (entry, author) = (chat.state.last_applied(), chat.user(by));
    let account = keys["user"].as_str();
    let (id, until) = match account.map(name) {
        Some(account) => {
            let note = Operation::from(invitations::invitation_note(&chat.state, &account, false));
            chat.append(Some(&name(by)), true, None, note.into()).unwrap();
            chat.state.invitations.noted_invitation(author, &account).unwrap()
        }
        None => (entry, timekeeping::wall_time(&chat.state).plus(INVITATION_LIFETIME)),
    };
    let code = match keys["link_id"].as_u64() {
        Some(link) => (1..entry)
            .filter_map(|index| chat.state.invitations.invitation_link_at(index))
            .find(|code| chat.state.invitations.guest_link(code) == Some(link)),
        None => {
            let user = account.map(|account| name(account).key);
            invitations::sign_invitation_by(
                &chat.state,
                author,
                &Invitation { id, until, is_admin: false, user },
            )
        }
    };
    let reader = account.and_then(|account| chat.user(account)).unwrap_or(0);
    let sent = Operation::read("mail_note", json!({"happening": "sent", "people": [reader], "entry": entry}));
    chat.append(None, false, None, sent.unwrap().unwrap().into()).unwrap();
    code.unwrap()
}

pub(crate) fn make(chat: &mut MemoryChat, by: &str, service: &str, keys: Value) -> String {
    ask(chat, by, service, keys).unwrap()["invitation"].as_str().unwrap().to_owned()
}

fn guest_link(chat: &mut MemoryChat, channel: &str) -> u64 {
    let code = make(chat, "ana", "invitation_link", json!({"guest_of": [channel]}));
    chat.state.invitations.guest_link(&code).unwrap()
}

fn provision(chat: &mut MemoryChat, user: &str) {
    chat.must("ana", "provision", json!({ "name": user }));
    chat.must("ana", "email", json!({"user": user, "email": format!("{user}@example.org")}));
}

/// The password is no account's, so only the invitation can let somebody in.
pub(crate) fn accept(chat: &mut MemoryChat, user: &str, code: &str) -> Result<Value, Reason> {
    send(chat, CLIENT, "login", json!({"user": user, "password": "uma outra frase", "invitation": code}))
}

fn log_in(chat: &mut MemoryChat, user: &str, password: &str) -> Result<Value, Reason> {
    send(chat, CLIENT, "login", json!({"user": user, "password": password}))
        .map(|mut reply| reply["user"].take())
}

/// One key of all open invitations.
fn listed(chat: &mut MemoryChat, key: &str) -> Vec<Value> {
    let mut values = Vec::new();
    let mut after = json!(0);
    while !after.is_null() {
        let page = ask(chat, "ana", "named_invitations", json!({ "after": after })).unwrap();
        values
            .extend(page["invitations"].as_array().unwrap().iter().map(|invitation| invitation[key].clone()));
        after = page["next"].clone();
    }
    values
}

fn audited_address(chat: &mut MemoryChat) -> Value {
    chat.ask("ana", "audit_trail", json!({"action": "invitation"})).unwrap()["events"][0]["email"].take()
}

fn stores_address(chat: &MemoryChat) -> bool {
    let mut texts = chat.tables.log.iter().flat_map(|entry| entry.clone().take_plaintexts()).flatten();
    texts.any(|plaintext| plaintext.text.eq_ignore_ascii_case(EVA))
}

#[test]
fn either_of_two_mails_works_until_one_is_used_or_they_are_revoked() {
    for keys in [json!({ "email": EVA }), json!({"user": "eva"})] {
        let chat = &mut chat(CLUSTER_VERSION);
        if keys["email"].is_null() {
            provision(chat, "eva");
        }
        let codes = ["ana", "bia"].map(|by| mail(chat, by, keys.clone()));
        assert_eq!(listed(chat, "email"), [EVA]);
        assert_eq!(listed(chat, "mail"), ["sent"]);
        assert_eq!(audited_address(chat), EVA);
        for (used, other) in [(0, 1), (1, 0)] {
            let chat = &mut chat.clone();
            accept(chat, "eva", &codes[used]).unwrap();
            assert!(listed(chat, "id").is_empty());
            chat.must("ana", "forget", json!({"user": "eva"}));
            assert_eq!(accept(chat, "eva", &codes[other]), ENDED);
            assert!(!stores_address(chat));
        }

        let grant = invitations::invitation_grant(&chat.state, &codes[0], &name("eva"), chat.time);
        ask(chat, "ana", "mail_invitation", keys).unwrap();
        assert_eq!(listed(chat, "mail"), ["waiting"]);
        let id = listed(chat, "id").remove(0);
        chat.must("ana", "revoke_invitation", json!({ "id": id }));
        assert_eq!(mail::waiting_mails(&chat.state), 0);
        assert_eq!(codes.map(|code| accept(chat, "eva", &code)), [ENDED, ENDED]);
        let on_its_way = Login { hash: Some(PasswordHash::new("$argon2id$")), grant };
        assert_eq!(chat.write("eva", false, on_its_way.into()), Err(Refusal::InvitationUsed));
    }
}

#[test]
fn the_address_is_erased_when_its_invitation_ends() {
    for service in ["revoke_invitation", "end_sessions", "deactivate", "publish"] {
        let chat = &mut chat(CLUSTER_VERSION);
        mail(chat, "bia", json!({ "email": EVA }));
        mail(chat, "bia", json!({"email": " EVA@Example.org"}));
        assert!(stores_address(chat));
        let keys = json!({"id": listed(chat, "id")[0], "user": "bia", "channel": "obra", "message": "oi"});
        if service == "publish" {
            chat.time = chat.time.plus(INVITATION_LIFETIME);
        }
        chat.must("ana", service, keys);
        assert!(!stores_address(chat) && audited_address(chat).is_null(), "{service}");
    }
}

#[test]
fn refused_mails_are_listed_for_everybody_and_do_not_count_as_invitations() {
    let chat = &mut chat(CLUSTER_VERSION);
    for number in 0..24 {
        provision(chat, &format!("pessoa{number}"));
    }
    ask(chat, "ana", "mail_invitation", json!({"everybody": true})).unwrap();
    assert_eq!(listed(chat, "mail"), ["waiting"; 24]);
    deliver(chat, &Err(MailFailure::Rejected("550 no such mailbox".into())));
    assert_eq!(listed(chat, "mail"), ["refused"; 24]);
    assert_eq!(ask(chat, "ana", "mail_status", json!({})).unwrap()["uninvited"], 24);
    for number in 0..1100 {
        chat.must("ana", "mail_invitation", json!({"email": format!("{number}@example.org")}));
    }
    assert_eq!(listed(chat, "id").len(), 1124);
}

#[test]
fn the_mail_of_a_guest_makes_one_account_and_another_adds_its_channels() {
    let chat = &mut chat(CLUSTER_VERSION);
    let links = ["obra", "loja"].map(|channel| guest_link(chat, channel));
    let codes = links.map(|link| mail(chat, "ana", json!({"email": EVA, "link_id": link})));
    assert_eq!(accept(chat, "eva", &codes[0]).unwrap()["guest"], true);
    assert_eq!(accept(chat, "evita", &codes[0]), ENDED);
    assert_eq!(accept(chat, "evita", &codes[1]), Err(Refusal::AddressTaken.into()));
    for (link, code) in links.into_iter().zip(codes) {
        ask(chat, "eva", "accept_invitation", json!({ "invitation": code })).unwrap();
        assert!(invitations::has_channels_of_link(&chat.state, chat.user("eva").unwrap(), link));
    }
    assert!(listed(chat, "id").is_empty());

    let code = mail(chat, "ana", json!({"email": "rui@example.org", "link_id": links[0]}));
    chat.must("ana", "revoke_invitation", json!({"id": links[0]}));
    assert_eq!(accept(chat, "rui", &code), ENDED);
}

#[test]
fn a_mail_reserves_a_place_of_its_link_while_it_is_open() {
    let chat = &mut chat(CLUSTER_VERSION);
    let visitors = make(chat, "ana", "invitation_link", json!({"guest_of": ["loja"]}));
    accept(chat, "gil", &visitors).unwrap();
    let code = make(chat, "ana", "invitation_link", json!({"guest_of": ["obra"], "uses": 1}));
    let link = chat.state.invitations.guest_link(&code).unwrap();
    let [eva, rui] = [EVA, "rui@example.org"].map(|email| json!({"email": email, "link_id": link}));
    ask(chat, "ana", "mail_invitation", rui.clone()).unwrap();
    deliver(chat, &Err(MailFailure::Rejected("550 no such mailbox".into())));

    mail(chat, "ana", eva.clone());
    let repeated = mail(chat, "bia", eva);
    assert_eq!(ask(chat, "ana", "mail_invitation", rui.clone()), Err(Refusal::NoFreePlace.into()));
    assert_eq!(accept(chat, "rui", &code), ENDED);
    assert_eq!(ask(chat, "gil", "accept_invitation", json!({ "invitation": code })), ENDED);
    let shown = ask(chat, "ana", "invitations", json!({})).unwrap()["invitations"][1].take();
    assert_eq!(json!([shown["reserved"], shown["obstacle"]]), json!([1, "places_reserved"]));
    accept(&mut chat.clone(), "eva", &repeated).unwrap();

    let id = listed(chat, "id").pop();
    chat.must("ana", "revoke_invitation", json!({ "id": id }));
    accept(&mut chat.clone(), "rui", &code).unwrap();
    ask(chat, "ana", "mail_invitation", rui).unwrap();
}

#[test]
fn lists_and_greetings_tell_of_an_invitation_that_is_refused() {
    let greeting = |chat: &mut MemoryChat, code: &str| {
        send(chat, OPERATOR, "greeting", json!({ "link": code })).unwrap()["ended"].take()
    };
    let chat = &mut chat(CLUSTER_VERSION);
    provision(chat, "waiting");
    let codes = all_kinds(chat);
    assert!(codes.iter().all(|(_, code)| greeting(chat, code).is_null()));
    assert!(listed(chat, "obstacle").iter().all(Value::is_null));

    let closed = &mut chat.clone();
    send(closed, OPERATOR, "admission", json!({"registration": "closed"})).unwrap();
    assert!(codes.iter().all(|(_, code)| greeting(closed, code) == "invitation_used"));
    assert_eq!(listed(closed, "obstacle"), ["registration_closed"; 4]);
    assert_eq!(
        ask(closed, "ana", "invitations", json!({})).unwrap()["invitations"][0]["obstacle"],
        "registration_closed"
    );

    chat.invite("caio", false);
    let reset = make(chat, "bia", "invitation", json!({"for": "caio"}));
    chat.must("ana", "role", json!({"user": "caio", "admin": true}));
    assert_eq!(accept(chat, "caio", &reset), ENDED);
    assert_eq!(greeting(chat, &reset), "invitation_used");
    assert_eq!(listed(chat, "obstacle").pop().unwrap(), "account_protected");
}

#[test]
fn an_address_that_an_earlier_release_has_stored_with_an_invisible_character_works() {
    let chat = &mut chat(CLUSTER_VERSION);
    chat.invite("caio", false);
    let stored = SetEmail { user: Some("caio".into()), email: Some("caio@example.org\u{200b};".into()) };
    let mut operation = Operation::from(stored);
    check::operation(&mut operation, Origin::Backup).unwrap();
    chat.write("ana", true, operation).unwrap();
    assert_eq!(ask(chat, "caio", "own_mail", json!({})).unwrap()["email"], "caio@example.org");
    assert_eq!(log_in(chat, "caio@example.org.", PASSWORD).unwrap(), "caio");
    send(chat, OPERATOR, "forgot_password", json!({"account": "\u{feff}<caio@example.org>"})).unwrap();
    assert_eq!(deliver(chat, &Ok(())).len(), 1);
}

#[test]
fn a_newcomer_who_lacks_a_required_second_factor_is_told_that_their_address_is_saved() {
    let chat = &mut chat(CLUSTER_VERSION);
    chat.must("ana", "mail_invitation", json!({ "email": EVA }));
    let sent = send_mails(chat, &Ok(())).pop();
    let Some(MailContent::Invitation { code: Some(code), confirmation, .. }) = sent else {
        panic!("no invitation")
    };
    send(chat, OPERATOR, "require_second_factor", json!({})).unwrap();
    accept(chat, "eva", &code).unwrap();
    assert_eq!(ask(chat, "eva", "own_mail", json!({})), Err(Refusal::SecondFactorRequired.into()));
    ask(chat, "eva", "confirm_email", json!({ "invitation": confirmation })).unwrap();
}

#[test]
fn somebody_who_has_got_an_account_since_their_mail_gets_no_second_one() {
    let chat = &mut chat(CLUSTER_VERSION);
    let code = mail(chat, "ana", json!({"email": "Eva@example.org"}));
    assert_eq!(accept(chat, "bia", &code), Err(Refusal::UserExists.into()));
    provision(chat, "eva");
    assert_eq!(accept(chat, "evita", &code), Err(Refusal::AddressTaken.into()));
    assert_eq!(send(chat, OPERATOR, "greeting", json!({ "link": code })).unwrap()["user"], "eva");
    accept(&mut chat.clone(), "eva", &code).unwrap();

    chat.invite("eva", false);
    ask(chat, "eva", "email", json!({})).unwrap();
    assert_eq!(accept(chat, "eva", &code), Err(Refusal::AddressTaken.into()));
    let leaver = &mut chat.clone();
    leaver.must("ana", "deactivate", json!({"user": "eva"}));
    assert_eq!(accept(leaver, "evita", &code), ENDED);
    assert_eq!(
        ask(leaver, "ana", "mail_invitation", json!({ "email": EVA })),
        Err(Refusal::AccountDeactivated.into())
    );
    ask(leaver, "ana", "forget", json!({"user": "eva"})).unwrap();
    assert_eq!(accept(leaver, "evita", &code), ENDED);
    assert!(!stores_address(leaver));

    chat.must("ana", "guest", json!({"user": "eva"}));
    ask(chat, "eva", "forget", json!({})).unwrap();
    assert_eq!(accept(chat, "evita", &code), ENDED);
    let later = mail(chat, "ana", json!({ "email": EVA }));
    accept(chat, "evita", &later).unwrap();
}

#[test]
fn a_reactivated_person_gets_back_in_by_either_mail() {
    for service in ["mail_invitation", "forgot_password"] {
        let chat = &mut chat(CLUSTER_VERSION);
        let code = mail(chat, "ana", json!({ "email": EVA }));
        accept(chat, "eva", &code).unwrap();
        chat.must("ana", "deactivate", json!({"user": "eva"}));
        chat.must("ana", "reactivate", json!({"user": "eva"}));
        send(chat, OPERATOR, service, json!({"user": "eva", "account": EVA})).unwrap();
        let codes = deliver(chat, &Ok(()));
        accept(chat, "eva", &codes[0]).expect(service);
    }
}

#[test]
fn the_invited_address_logs_in_and_reaches_backups() {
    let chat = &mut chat(CLUSTER_VERSION);
    let code = mail(chat, "ana", json!({ "email": EVA }));
    accept(chat, "eva", &code).unwrap();
    assert_eq!(log_in(chat, "EVA@example.org", PASSWORD).unwrap(), "eva");
    let mut backup = chat.tables.log.iter().filter_map(|entry| chat.state.exported(entry));
    assert!(backup.any(|(record, _)| matches!(record.operation, Operation::KeepInvitedEmail(kept) if kept.email.as_ref().unwrap().as_str() == Some(EVA))));
    assert_eq!(audited_address(chat), EVA);
    let resume = json!({"user": EVA, "session": session(chat, "eva")});
    assert_eq!(send(chat, CLIENT, "login", resume).unwrap()["user"], "eva");

    chat.must("bia", "email", json!({"email": "suspended@example.org"}));
    assert_eq!(log_in(chat, "suspended@example.org", PASSWORD).unwrap(), "bia");
    chat.must("ana", "end_sessions", json!({"user": "bia"}));
    for (user, password) in
        [(EVA, "errada"), ("nobody@example.org", PASSWORD), ("suspended@example.org", PASSWORD)]
    {
        assert_eq!(log_in(chat, user, password), Err(Reason::WrongPassword), "{user}");
    }
    let mistyped = json!({"user": EVA, "password": "uma outra frase"});
    assert_eq!(send(chat, OPEN, "login", mistyped), Err(Reason::WrongPassword));
    chat.invite(EVA, false);
    assert_eq!(log_in(chat, EVA, PASSWORD).unwrap(), EVA);
    assert_eq!(log_in(chat, EVA, "errada"), Err(Reason::WrongPassword));
}

/// One invitation of each kind by Bia, each with a name for which it works.
fn all_kinds(chat: &mut MemoryChat) -> [(&'static str, String); 6] {
    let link = guest_link(chat, "obra");
    [
        ("unnamed", make(chat, "bia", "invitation", json!({}))),
        ("named", make(chat, "bia", "invitation", json!({"for": "named"}))),
        ("linked", make(chat, "bia", "invitation_link", json!({}))),
        ("mailed", mail(chat, "bia", json!({ "email": EVA }))),
        ("guest", mail(chat, "bia", json!({"email": "guest@example.org", "link_id": link}))),
        ("waiting", mail(chat, "bia", json!({"user": "waiting"}))),
    ]
}

#[test]
fn all_invitations_of_an_issuer_end_for_good_and_later_ones_work() {
    for version in [4, CLUSTER_VERSION] {
        for service in ["end_sessions", "role", "deactivate"] {
            let chat = &mut chat(version);
            provision(chat, "waiting");
            let earlier = all_kinds(chat);
            chat.append(None, false, None, Payload::RaiseClusterVersion(CLUSTER_VERSION)).unwrap();
            let of_ana = mail(chat, "ana", json!({ "email": EVA }));
            for (user, code) in &earlier {
                accept(&mut chat.clone(), user, code).expect(user);
            }
            chat.must("ana", service, json!({"user": "bia", "admin": false}));
            // Just after a recovery, the log refuses sessions that no real login has made.
            chat.time = chat.time.plus(Duration::from_hours(1));
            chat.invite("bia", true);
            let later = all_kinds(chat);
            for (user, code) in &earlier {
                assert_eq!(accept(chat, user, code), ENDED, "{version} {service} {user}");
            }
            accept(&mut chat.clone(), "eva", &of_ana).unwrap();
            for (user, code) in &later {
                let grant = invitations::invitation_grant(&chat.state, code, &name(user), chat.time);
                let grant = grant
                    .or_else(|| chat.state.invitations.invitation_link_grant(code, chat.time))
                    .expect(user);
                assert_eq!(chat.state.invitations.issuer_of(grant), chat.user("bia"), "{user}");
                accept(chat, user, code).expect(user);
            }
        }
    }
}

#[test]
fn a_mail_from_before_the_upgrade_is_listed_and_revoked_after_it() {
    let chat = &mut chat(4);
    provision(chat, "rui");
    let mails = [
        ("eva", mail(chat, "ana", json!({ "email": EVA }))),
        ("rui", mail(chat, "ana", json!({"user": "rui"}))),
    ];
    assert!(!stores_address(chat));
    chat.append(None, false, None, Payload::RaiseClusterVersion(CLUSTER_VERSION)).unwrap();
    for id in listed(chat, "id") {
        chat.must("ana", "revoke_invitation", json!({ "id": id }));
    }
    assert_eq!(mails.map(|(user, code)| accept(chat, user, &code)), [ENDED, ENDED]);
}
