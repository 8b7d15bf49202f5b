//! The second factor through gateways, with the codes of `oathtool`.
//!
//! Each step's code works once, and only in ascending order. So an account is set up with the present step, and then has the next step
//! and its recovery codes.

use std::process::Command;
use std::thread;
use std::time::SystemTime;

use papo_kit::cluster::{ApiAnswer, Cluster, Gateway, PATIENCE};
use papo_kit::until;
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::deleting::telling;
use crate::operators::operate;
use crate::small_chat::{Chat, PASSWORD, text};

const HOST: &str = "host: localhost";
const NEEDS_CODE: (u16, &str) = (401, "code_required");
const NEEDS_SETUP: (u16, &str) = (403, "second_factor_required");

/// What a person keeps after turning the factor on.
pub(crate) struct Factor {
    pub(crate) secret: String,
    pub(crate) recovery: Vec<String>,
}

/// Returns the code that is this many steps of 30 s ahead.
pub(crate) fn code(secret: &str, steps: u64) -> String {
    let time = SystemTime::UNIX_EPOCH.elapsed().expect("it is later").as_secs() + 30 * steps;
    let output =
        Command::new("oathtool").args(["--totp", "--base32", &format!("--now=@{time}"), secret]).output();
    let output = output.expect("`make test-all` has installed oathtool");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8_lossy(&output.stdout).trim().to_owned()
}

/// Turns the factor on, with the code of the present step.
pub(crate) fn enable(gateway: &Gateway, session: &str) -> Factor {
    let secret = text(&gateway.call(session, "second_factor", &json!({})).ok()["secret"]);
    let keys = json!({ "secret": secret, "password": PASSWORD, "code": code(&secret, 0) });
    let done = gateway.call(session, "enable_second_factor", &keys).ok();
    Factor { secret, recovery: done["recovery_codes"].as_array().expect("a list").iter().map(text).collect() }
}

fn log_in(gateway: &Gateway, user: &str, code: Option<&str>) -> ApiAnswer {
    gateway.call("none", "login", &json!({ "user": user, "password": PASSWORD, "code": code }))
}

#[test]
fn codes_and_guesses_count_in_the_whole_cluster_until_an_operator_resets_the_factor() {
    let mut cluster = Cluster::start();
    let gateways = ["one", "other"].map(|name| Gateway::start(&cluster, name, &[]));
    let [one, other] = &gateways;
    let [ana, bia, caio] = ["ana", "bia", "caio"].map(|user| enable(one, &one.session(user)));
    let spent = [("ana", code(&ana.secret, 1)), ("bia", bia.recovery[0].clone())];
    for (user, code) in &spent {
        let mut statuses = thread::scope(|scope| {
            let logins = [one, other, one]
                .map(|gateway| scope.spawn(move || log_in(gateway, user, Some(code)).status));
            logins.map(|login| login.join().expect("it is answered"))
        });
        statuses.sort_unstable();
        assert_eq!(statuses, [200, 401, 401], "{user}");
    }
    for (steps, gateway) in (100..105).zip(gateways.iter().cycle()) {
        // A gateway's retry counts again if it falls into the next step, so the last guess may find the account locked.
        let status = log_in(gateway, "caio", Some(&code(&caio.secret, steps))).status;
        assert!(status == 401 || (status, steps) == (429, 104), "{status}");
    }

    let coordinator = cluster.coordinator();
    cluster.process(&coordinator).kill9();
    let locked = log_in(other, "caio", Some(&caio.recovery[0]));
    assert_eq!(locked.refusal(), (429, "too_many_codes"));
    let left = locked.body["retry_after_ms"].as_u64().expect("it knows when the pause ends");
    let seconds: u64 = locked.header("retry-after").unwrap().parse().unwrap();
    assert!(seconds.abs_diff(left / 1000) <= 1 && seconds > 1, "{seconds} s, {left} ms");
    for (user, code) in &spent {
        assert_eq!(log_in(other, user, Some(code)).status, 401, "{user}");
    }
    let retried =
        json!({ "user": "bia", "password": PASSWORD, "code": bia.recovery[1], "request_id": "twice" });
    let [session, _] =
        [one, other].map(|gateway| text(&gateway.call("none", "login", &retried).ok()["session"]));

    cluster.process(&coordinator).start();
    cluster.wait_until_whole();
    operate(&cluster, &["second-factor", "reset", "caio"]).expect("an operator may");
    one.call(&session, "disable_second_factor", &json!({ "code": bia.recovery[2] })).ok();
    for servidor in cluster.servidores() {
        let has = |secrets: &[&str]| !telling(&cluster.data(&servidor), secrets).is_empty();
        until("only the secret that is in use is on the disk", PATIENCE, || {
            (has(&[&ana.secret]) && !has(&[&bia.secret, &caio.secret, &ana.recovery[0]])).then_some(())
        });
    }
    assert_eq!(["ana", "bia", "caio"].map(|user| log_in(one, user, None).status), [401, 200, 200]);
}

#[test]
fn no_session_password_invitation_or_token_gets_round_the_code() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &["--log-level=trace"]);
    let (ana, elsewhere) = (gateway.session("ana"), gateway.session("ana"));
    let token = gateway.token(&ana, None);
    let secret = text(&gateway.call(&ana, "second_factor", &json!({})).ok()["secret"]);
    let setup = |password: &str, steps| json!({ "user": "ana", "secret": secret, "password": password, "code": code(&secret, steps) });
    for (bearer, keys, refusal) in [
        (&*ana, setup("errada", 0), (401, "wrong_password")),
        (&ana, setup(PASSWORD, 100), (401, "wrong_code")),
        (&token, setup(PASSWORD, 0), (403, "denied")),
        ("none", setup(PASSWORD, 0), (401, "invalid_session")),
    ] {
        assert_eq!(gateway.call(bearer, "enable_second_factor", &keys).refusal(), refusal);
    }
    let factor = enable(&gateway, &ana);
    assert_eq!(
        [&ana, &token, &elsewhere].map(|it| gateway.call(it, "users", &json!({})).status),
        [200, 200, 401]
    );
    assert_ne!(gateway.call(&ana, "enable_second_factor", &setup(PASSWORD, 1)).status, 200);

    let invitation = operate(&cluster, &["invite", "ana"]).expect("an operator may");
    let mut invited = json!({ "user": "ana", "password": "uma senha nova", "invitation": invitation.trim() });
    assert_eq!(gateway.call("none", "login", &invited).refusal(), NEEDS_CODE);
    for (service, mut keys) in [
        ("password", json!({ "new": "conta tomada", "password": PASSWORD })),
        ("token", json!({ "name": "t" })),
        ("disable_second_factor", json!({})),
    ] {
        assert_eq!(gateway.call(&ana, service, &keys).refusal(), NEEDS_CODE, "{service}");
        keys["code"] = json!(factor.recovery[0]);
        assert_eq!(gateway.call(&token, service, &keys).refusal(), (403, "denied"), "{service}");
    }
    assert_ne!(gateway.call(&ana, "disable_second_factor", &json!({ "user": "ana" })).status, 200);
    // Over ZeroMQ, `password` needs no session, and takes the present password in `new` for a retry.
    for keys in [
        json!({ "user": "ana", "password": PASSWORD, "new": "conta tomada" }),
        json!({ "user": "ana", "new": PASSWORD }),
    ] {
        let reply = papo_processes::ask(&mut cluster.plain_client("broker-1"), "password", &keys);
        assert!(!reply.is_ok(), "{keys}");
    }
    let guess = json!({ "user": "ana", "password": "errada", "code": factor.recovery[0] });
    assert_eq!(gateway.call("none", "login", &guess).refusal(), (401, "wrong_password"));
    assert_eq!(log_in(&gateway, "ana", None).refusal(), NEEDS_CODE);

    // None of these refusals has spent the code or the invitation.
    let typed = format!(" {} ", factor.recovery[0].to_uppercase());
    gateway.call(&ana, "token", &json!({ "name": "t", "code": typed })).ok();
    let next = code(&factor.secret, 1);
    invited["code"] = json!(next);
    let ana = text(&gateway.call("none", "login", &invited).ok()["session"]);
    let change = |code: &str| {
        gateway.call(
            &ana,
            "password",
            &json!({ "password": invited["password"], "new": PASSWORD, "code": code }),
        )
    };
    assert_eq!(change(&next).refusal(), (401, "code_used"));
    let ana = text(&change(&factor.recovery[1]).ok()["session"]);
    let state = gateway.call(&ana, "second_factor", &json!({})).ok();
    assert_eq!(
        json!([state["enabled"], state["recovery_codes_left"], state["secret"]]),
        json!([true, 8, null])
    );
    for name in ["gateway", "servidor-1"] {
        let log = std::fs::read_to_string(cluster.folder().join(format!("{name}.log"))).expect("it has one");
        assert!(!log.contains(&factor.secret) && !log.contains(&factor.recovery[1]), "{log}");
    }
}

#[test]
fn where_it_is_required_a_session_without_it_can_only_set_it_up() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let (ana, bia, cookie) = (gateway.session("ana"), gateway.session("bia"), gateway.register("caio"));
    let token = gateway.token(&bia, None);
    operate(&cluster, &["role", "ana", "admin"]).expect("an operator may");
    let call = |bearer: &str, service| {
        let keys = if service == "token" { json!({ "name": "t" }) } else { json!({ "channel": "geral" }) };
        gateway.call(bearer, service, &keys)
    };
    assert_eq!(call(&bia, "require_second_factor").refusal(), (403, "denied"));
    assert_eq!(call(&ana, "require_second_factor").refusal(), NEEDS_SETUP);
    enable(&gateway, &ana);
    call(&ana, "require_second_factor").ok();

    for service in ["users", "people", "history", "channel", "token"] {
        assert_eq!(call(&bia, service).refusal(), NEEDS_SETUP, "{service}");
    }
    for request in ["GET /api/v1/events", "GET /api/v1/own_data", "POST /api/v1/files?name=f"] {
        let answer = gateway.send(request, &[&format!("authorization: Bearer {bia}")], b"");
        assert_eq!(answer.refusal(), NEEDS_SETUP, "{request}");
    }
    assert_eq!(gateway.open(&cookie, &Value::Null).close_code(), Some(4401));
    let is_required = || {
        gateway.send("GET /session", &[HOST, &format!("cookie: {cookie}")], b"").ok()["second_factor_required"]
            == true
    };
    assert!(is_required());
    call(&token, "people").ok();
    call(&bia, "features").ok();
    assert_eq!(call(&bia, "login").ok()["second_factor_required"], true);
    let bia = text(
        &gateway.call(&bia, "password", &json!({ "password": PASSWORD, "new": PASSWORD })).ok()["session"],
    );
    enable(&gateway, &bia);
    call(&bia, "people").ok();
    operate(&cluster, &["second-factor", "waive"]).expect("an operator may");
    assert!(!is_required());
}

#[test]
fn the_routes_that_take_codes_are_guarded_like_logins() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let (cookie, ana) = (format!("cookie: {}", gateway.register("ana")), gateway.session("ana"));
    let post = |service, headers: &[&str], keys: Value| {
        gateway.send(
            &format!("POST /session/{service}"),
            &[headers, &[HOST]].concat(),
            keys.to_string().as_bytes(),
        )
    };
    assert_eq!(post("second_factor", &[], json!({})).status, 401);
    assert_eq!(
        post("token", &[&cookie, "origin: https://other.example"], json!({ "name": "t" })).status,
        403
    );
    assert_eq!(post("login", &[&cookie], json!({})).status, 404);
    let proposal = post("second_factor", &[&cookie], json!({})).ok();
    assert!(text(&proposal["qr"]).contains("<svg"));
    let secret = text(&proposal["secret"]);
    let keys =
        json!({ "secret": secret, "password": PASSWORD, "code": code(&secret, 0), "request_id": "twice" });
    let [done, again] = [(); 2].map(|()| post("enable_second_factor", &[&cookie], keys.clone()).ok());
    assert_eq!(done["recovery_codes"], again["recovery_codes"]);
    assert_eq!(done["session"], Value::Null);

    let strict = Gateway::start(&cluster, "strict", &["--logins-per-address=1"]);
    let bearer = format!("authorization: Bearer {ana}");
    for request in ["POST /api/v1/token", "POST /session/token"] {
        let send = || strict.send(request, &[HOST, &bearer], br#"{"name": "t", "code": "123456"}"#);
        assert!((0..400).any(|_| send().status == 429), "{request}");
    }
}

#[test]
fn an_administrator_resets_a_members_factor_and_the_last_recovery_code_is_no_dead_end() {
    let chat = Chat::start();
    let gateway = &chat.gateway;
    let [ana, caio] = ["ana", "caio"].map(|user| chat.administrator(user));
    let bia = gateway.session("bia");
    let [factor, _] = [&caio, &bia].map(|session| enable(gateway, session));
    let disable = |session: &str, keys| gateway.call(session, "disable_second_factor", &keys);
    for session in [&ana, &bia] {
        assert_eq!(disable(session, json!({ "user": "caio" })).refusal(), (403, "denied"));
    }
    disable(&ana, json!({ "user": "bia" })).ok();
    assert_eq!(chat.notices(&bia), [json!({ "kind": "second_factor_reset", "by": "ana" })]);

    for code in &factor.recovery {
        assert_eq!(disable(&caio, json!({ "password": PASSWORD })).refusal(), NEEDS_CODE);
        log_in(gateway, "caio", Some(code)).ok();
    }
    assert_ne!(disable(&caio, json!({})).status, 200);
    assert_eq!(disable(&caio, json!({ "password": "errada" })).refusal(), (401, "wrong_password"));
    disable(&caio, json!({ "password": PASSWORD })).ok();
    for chat in [&chat.restored(), &chat] {
        assert_eq!(["bia", "caio"].map(|user| log_in(&chat.gateway, user, None).status), [200; 2]);
    }
}
