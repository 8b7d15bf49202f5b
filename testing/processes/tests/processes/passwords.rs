//! Which passwords are accepted, and what replacing one takes: on the page, in programs and in the terminal.

use std::fs::{self, File};
use std::process::Command;

use papo_kit::Terminal;
use papo_kit::cluster::{PATIENCE, beside};
use serde_json::{Value, json};

use crate::conversations::Device;
use crate::operators::at;
use crate::small_chat::{Chat, PASSWORD, text};

const NEW: &str = "outro bom segredo";
const WEAK: (u16, &str) = (400, "weak_password");
const MISSING: (u16, &str) = (400, "password_required");
const WRONG: (u16, &str) = (401, "wrong_password");
const OFF: (u16, &str) = (403, "passwords_off");

fn cliente(chat: &Chat, user: &str) -> Command {
    let mut command = Command::new(beside("cliente"));
    command.args([at(&chat.cluster, "broker", "broker-1"), at(&chat.cluster, "proxy", "proxy-1")]);
    command.arg("--state").arg(chat.cluster.folder().join(user));
    command.args(["--user", user, "--language", "en"]);
    command
}

/// Waits for each prompt, and types its answer.
#[track_caller]
fn answer(terminal: &mut Terminal, dialogue: &[(&str, &str)]) {
    for (prompt, line) in dialogue {
        let shown = terminal.see(prompt);
        assert!(!shown.contains("segredo"), "{shown}");
        terminal.type_in(&format!("{line}\r"));
    }
}

#[test]
fn the_session_of_a_page_is_always_guarded() {
    let chat = Chat::start();
    let cookie = chat.gateway.register("anabela.lima");
    chat.operate("role anabela.lima admin");
    let page = |method: &str, body: Value| {
        let headers = ["host: localhost", "content-type: application/json", &format!("cookie: {cookie}")];
        chat.gateway.send(&format!("{method} /session"), &headers, body.to_string().as_bytes())
    };
    for weak in ["1", "12345678", "aaaaaaaaaa", "password", "Anabela.Lima"] {
        assert_eq!(page("PUT", json!({"password": weak, "current": PASSWORD})).refusal(), WEAK, "{weak}");
    }
    let newcomer = json!({"user": "bia", "password": "1", "register": true, "request_id": "bia"});
    assert_eq!(page("POST", newcomer).refusal(), WEAK);
    assert_eq!(page("PUT", json!({"password": NEW})).refusal(), MISSING);

    // The rules belong to the session, so they hold in the API, and after a renewal or a new password there.
    let assert_guarded = |session: &str, present: &str| {
        let change = |keys| chat.gateway.call(session, "password", &keys);
        assert_eq!(change(json!({"new": "mais um segredo"})).refusal(), MISSING);
        assert_eq!(change(json!({"new": "1", "password": present})).refusal(), WEAK);
        let own = chat.gateway.call(session, "invitation", &json!({"for": "anabela.lima"}));
        assert_eq!(own.refusal(), (403, "denied"));
    };
    let (_, value) = cookie.split_once('=').expect("a cookie");
    let (session, _) = value.split_once("%20").expect("a session and a name");
    assert_guarded(session, PASSWORD);
    let renewed = text(&chat.call(session, "login", &json!({}))["session"]);
    assert_guarded(&renewed, PASSWORD);
    let changed = chat.call(&renewed, "password", &json!({"new": NEW, "password": PASSWORD}));
    assert_guarded(&text(&changed["session"]), NEW);
}

#[test]
fn programs_are_guarded_unless_that_is_relaxed_but_a_wrong_password_never_passes() {
    let chat = Chat::start();
    chat.assert_prints("passwords", "Every program needs");
    chat.assert_prints("passwords relax", "Only the web app needs");
    let mut device = Device::new(&chat.cluster, "ana");
    let ana = chat.gateway.session("ana");
    let change = |session: &str, keys| chat.gateway.call(session, "password", &keys);
    let log_in = |user| chat.gateway.call("none", "login", &json!({"user": user, "password": "1"}));
    let wrong = json!({"new": NEW, "password": "errada"});
    assert_eq!(change(&ana, wrong.clone()).refusal(), WRONG);
    assert_eq!(device.tries("password", wrong).reason(), WRONG.1);
    let rules = chat.gateway.call(&ana, "password_rules", &json!({"guarded": true}));
    assert_eq!(rules.refusal(), (403, "denied"));
    change(&ana, json!({"new": "1"})).ok();

    chat.assert_prints("passwords guard", "Every program needs");
    assert_eq!(log_in("bia").refusal(), WEAK);
    let ana = text(&log_in("ana").ok()["session"]);
    assert_eq!(change(&ana, json!({"new": NEW})).refusal(), MISSING);
    assert_eq!(change(&ana, json!({"new": "2", "password": "1"})).refusal(), WEAK);
    let invited = json!({"user": "ana", "password": "2", "invitation": chat.operate("invite ana").trim()});
    assert_eq!(chat.gateway.call("none", "login", &invited).refusal(), WEAK);
    change(&ana, json!({"new": NEW, "password": "1"})).ok();

    chat.assert_prints("passwords relax", "Only the web app needs");
    log_in("bia").ok();
    chat.restored().assert_prints("passwords", "Only the web app needs");
    for (action, count) in [("guard_passwords", 1), ("relax_passwords", 2)] {
        assert_eq!(chat.audit(&format!("--action {action}")).len(), count, "{action}");
    }
}

#[test]
fn without_passwords_tokens_work_and_only_an_operator_lets_somebody_in() {
    let chat = Chat::start();
    let ana = chat.administrator("ana");
    let token = chat.gateway.token(&ana, None);
    let mut page = chat.gateway.open(&chat.gateway.register("bia"), &Value::Null);
    page.event("caught_up");
    let invitation = text(&chat.call(&ana, "invitation", &json!({"for": "bia"}))["invitation"]);
    for service in ["password_rules", "drop_password"] {
        let answer = chat.gateway.call(&ana, service, &json!({"off": true, "password": PASSWORD}));
        assert_eq!(answer.refusal(), (409, "no_sign_on"), "{service}");
    }

    chat.assert_prints("passwords off", "only a password: 2");
    assert_eq!(page.close_code(), Some(4401));
    assert_eq!(chat.call(&token, "login_rules", &json!({}))["off"], true);
    assert_eq!(chat.gateway.call(&ana, "people", &json!({})).status, 401);
    assert_eq!(chat.log_in("bia", "invitation", &invitation).refusal(), OFF);
    let mut terminal = Terminal::start(cliente(&chat, "bia"), PATIENCE);
    answer(&mut terminal, &[("Password for bia", PASSWORD)]);
    terminal.see("Passwords are turned off");
    terminal.see("Password for bia, a token");
    chat.invite("ana");
    // Her new password has ended the first token.
    assert_eq!(chat.gateway.call(&token, "login_rules", &json!({})).status, 401);
    let token = chat.gateway.token(&chat.gateway.session("ana"), None);

    for chat in [&chat.restored(), &chat] {
        assert_eq!(chat.call(&token, "login_rules", &json!({}))["off"], true);
        for user in ["bia", "nova"] {
            assert_eq!(chat.log_in(user, "request_id", "off").refusal(), OFF, "{user}");
        }
        chat.call(&chat.gateway.session("ana"), "people", &json!({}));
        chat.assert_prints("passwords on", "Passwords are on");
        chat.call(&chat.gateway.session("bia"), "people", &json!({}));
    }
}

#[test]
fn the_terminal_asks_again_for_a_weak_password_and_for_the_present_one() {
    let chat = Chat::start();
    chat.gateway.session("ana");
    chat.operate("passwords guard");
    let invitation = chat.operate("invite ana");
    let mut terminal = Terminal::start(cliente(&chat, "ana"), PATIENCE);
    answer(&mut terminal, &[("Password for ana", invitation.trim())]);
    for password in ["12345678", NEW] {
        answer(&mut terminal, &[("New password for ana: ", password), ("Type it again: ", password)]);
    }
    answer(
        &mut terminal,
        &[("ana> ", "/password"), ("New password: ", PASSWORD), ("Type it again: ", PASSWORD)],
    );
    for (present, result) in [("errada", "the password did not change"), (NEW, "your password has changed")] {
        answer(&mut terminal, &[("Present password", present)]);
        terminal.see(result);
    }
    answer(&mut terminal, &[("ana> ", "/channel geral")]);
    terminal.see("#geral was created");

    // A script is not asked, and proves the password of its file.
    let [file, script] = ["password", "script"].map(|name| chat.cluster.folder().join(name));
    fs::write(&file, PASSWORD).expect("the folder is ours");
    fs::write(&script, format!("/password\n{NEW}\n")).expect("the folder is ours");
    chat.gateway.session("bia");
    let script = File::open(script).expect("it was written");
    let output =
        cliente(&chat, "bia").arg("--password-file").arg(file).stdin(script).output().expect("it runs");
    assert!(output.status.success(), "{output:?}");
    for (user, password) in [("ana", PASSWORD), ("bia", NEW)] {
        chat.call("none", "login", &json!({"user": user, "password": password}));
    }
}

#[test]
fn an_invitation_for_a_name_is_listed_until_it_is_replaced_revoked_or_used() {
    let chat = Chat::start();
    let (ana, bia) = (chat.administrator("ana"), chat.gateway.session("bia"));
    let invite = || text(&chat.call(&ana, "invitation", &json!({"for": "bia"}))["invitation"]);
    let listed = || chat.list("invitations", "invitations");
    let enter = |invitation: &str| {
        chat.gateway.call("none", "login", &json!({"user": "bia", "password": NEW, "invitation": invitation}))
    };
    let (older, newer) = (invite(), invite());
    assert_eq!(enter(&older).refusal(), (403, "invitation_used"));
    assert_eq!(chat.gateway.call(&bia, "named_invitations", &json!({})).refusal(), (403, "denied"));
    let [open] = &listed()[..] else { panic!("{:?}", listed()) };
    let id = &open["id"];
    chat.assert_prints("invitations", &format!("{id} bia no ana"));
    chat.operate(&format!("invitations revoke {id}"));
    chat.assert_fails("invitations revoke 1", "there is no such invitation");
    assert_eq!(enter(&newer).refusal(), (403, "invitation_used"));

    let log_in = |password| chat.gateway.call("none", "login", &json!({"user": "bia", "password": password}));
    assert!((0..12).any(|_| log_in("errada").status == 429), "guesses lock the name");
    enter(&invite()).ok();
    log_in(NEW).ok();
    assert!(listed().is_empty());
}

#[test]
fn an_invitation_for_the_name_of_a_handle_is_refused_and_the_chat_goes_on() {
    let chat = Chat::start();
    let ana = chat.administrator("ana");
    let invite = || chat.gateway.call(&ana, "invitation", &json!({"for": "suporte"}));
    chat.call(&ana, "channel", &json!({"channel": "ajuda"}));
    chat.call(&ana, "handle", &json!({"channel": "ajuda", "handle": "suporte"}));
    let refused = invite();
    assert_eq!(refused.refusal(), (409, "not_a_person"));
    assert_eq!(refused.body["taken_by"], "handle");
    assert_eq!(refused.body["description"], "This name belongs to a channel, as its handle for mentions.");
    chat.assert_fails("invite suporte", "This name belongs to a channel, as its handle");
    chat.call(&ana, "free_handle", &json!({"handle": "suporte"}));
    chat.log_in("suporte", "invitation", &text(&invite().ok()["invitation"])).ok();
    chat.call(&ana, "publish", &json!({"channel": "ajuda", "message": "Tem alguém aí?"}));
}
