//! Requests to a gateway's HTTP API. `testing/api` checks its schema, and the bot of the manual.

use std::io::{Read, Write};
use std::net::TcpStream;

use papo_kit::cluster::{ApiAnswer, Cluster, Gateway, PATIENCE, Shape, local};
use papo_kit::until;
use serde_json::{Value, json};

const PASSWORD: &str = "um bom segredo";
const PORTUGUESE: &str = "accept-language: pt-BR, en;q=0.5";

pub(crate) fn small_cluster() -> Cluster {
    Cluster::start_as(
        Shape { servidores: 1, brokers: 1, proxies: 1, ..Shape::default() },
        &std::env::temp_dir(),
    )
}

fn texts(gateway: &Gateway, bearer: &str) -> Vec<Value> {
    let page = gateway.call(bearer, "messages", &json!({ "channel": "geral" })).ok();
    page["messages"].as_array().expect("a list").iter().map(|it| it["message"].clone()).collect()
}

#[track_caller]
fn assert_explains(answer: &ApiAnswer, status: u16, words: &str) {
    let description = answer.body["description"].as_str().unwrap_or_default();
    assert!(
        answer.status == status && description.contains(words),
        "not {status} with {words:?}: {answer:?}"
    );
}

#[test]
fn a_program_does_what_a_person_can_and_speaks_only_for_itself() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &["--log-level=trace"]);
    let (ana, bia) = (gateway.session("ana"), gateway.session("bia"));
    let bot = gateway.token(&ana, Some("robô"));
    gateway.call(&ana, "channel", &json!({ "channel": "geral" })).ok();
    let publish = json!({ "channel": "geral", "message": "olá", "session": bia });
    let index =
        gateway.call_with(&bot, "publish", &["host: papo-gateway.team.example"], &publish).ok()["index"]
            .clone();
    let record =
        gateway.call(&bia, "history", &json!({ "channel": "geral", "limit": 1 })).ok()["messages"][0].clone();
    assert_eq!([&record["index"], &record["user"], &record["bot"]], [&index, &json!("robô"), &json!(true)]);
    assert_eq!(gateway.call(&bot, "login", &json!({})).ok()["user"], "robô");
    let lower_case = format!("authorization: bearer  {bot}");
    assert!(gateway.send("POST /api/v1/features", &[&lower_case], b"").ok()["services"].is_array());

    for (service, data) in [
        ("publish", json!({ "user": "bia", "password": PASSWORD, "channel": "geral", "message": "falso" })),
        ("message", json!({ "src": "bia", "dst": "ana", "message": "falso" })),
        ("password", json!({ "user": "bia", "password": PASSWORD, "new": "tomada" })),
        ("login", json!({ "user": "bia" })),
        ("history", json!({ "user": "bia" })),
        ("delete", json!({ "target": index })),
        ("invitation", json!({})),
    ] {
        let bearer = if service == "delete" { &bia } else { &ana };
        assert_eq!(gateway.call(bearer, service, &data).refusal(), (403, "denied"), "{service}");
    }
    for service in [
        "export",
        "import",
        "restore",
        "status",
        "markers",
        "remind",
        "save_markers",
        "call_answer",
        "end_call",
        "sso_login",
        "a/b",
        "",
        &bot,
    ] {
        assert_eq!(gateway.call(&ana, service, &json!({})).refusal(), (404, "unknown_service"), "{service}");
    }
    let (cookie, wrong) =
        (format!("cookie: {}", gateway.register("caio")), format!("papo_{}", "0".repeat(40)));
    for service in ["publish", "users", "history", "features", "logout"] {
        let path = format!("POST /api/v1/{service}");
        let keys = if service == "logout" { &json!({}) } else { &publish };
        for answer in [
            gateway.call(&wrong, service, keys),
            gateway.send(&path, &[&cookie], keys.to_string().as_bytes()),
        ] {
            assert_eq!(answer.refusal(), (401, "invalid_session"), "{service}");
            assert_eq!(answer.header("www-authenticate"), Some("Bearer realm=\"papo\""));
        }
    }
    let hook =
        gateway.call(&ana, "hook", &json!({ "channel": "geral", "name": "alertas" })).ok()["token"].clone();
    assert_explains(&gateway.call(hook.as_str().expect("a token"), "publish", &publish), 401, "/hooks/");
    assert_eq!(texts(&gateway, &bot), ["olá"]);

    let renewed = gateway
        .call(&bia, "password", &json!({ "new": "outro segredo", "password": PASSWORD }))
        .ok()["session"]
        .clone();
    let renewed = renewed.as_str().expect("a session");
    assert_eq!(gateway.call(&bia, "users", &json!({})).status, 401);
    gateway.call(renewed, "logout", &json!({})).ok();
    assert_eq!(gateway.call(renewed, "users", &json!({})).status, 401);
    let log = std::fs::read_to_string(cluster.folder().join("gateway.log")).expect("it has one");
    assert!([&ana, &bia, &bot, &wrong].iter().all(|secret| !log.contains(*secret)), "{log}");
}

#[test]
fn every_session_is_listed_as_a_device_until_it_is_ended() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let session = |bearer: &str, service, agent, keys| {
        let reply = gateway.call_with(bearer, service, &[agent], &keys).ok();
        reply["session"].as_str().expect("a session").to_owned()
    };
    let lost = session(
        &gateway.session("ana"),
        "password",
        "user-agent: curl/8",
        json!({ "new": PASSWORD, "password": PASSWORD }),
    );
    let own = session("none", "login", "user-agent: other", json!({ "user": "ana", "password": PASSWORD }));
    let renewed = session(&lost, "login", "user-agent: Wget/1", json!({}));
    let list = gateway.call(&own, "devices", &json!({})).ok();
    let devices = list["devices"].as_array().expect("a list");
    let shown: Value = devices.iter().map(|device| json!([device["program"], device["current"]])).collect();
    assert_eq!(shown, json!([["unknown", true], ["curl", false]]));

    let end = json!({ "id": devices[1]["id"] });
    gateway.call(&own, "end_device", &end).ok();
    for ended in [&lost, &renewed] {
        assert_eq!(gateway.call(ended, "login", &json!({})).status, 401);
    }
    assert_eq!(gateway.call(&own, "end_device", &end).refusal(), (404, "no_such_device"));
}

#[test]
fn bad_requests_get_a_fitting_status_and_their_cause() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    let bearer = format!("authorization: Bearer {ana}");
    for (body, status, english, portuguese) in [
        (r#"{"channel": "#, 400, "not valid JSON", "linha 1"),
        (r#"["geral"]"#, 400, "JSON object", "objeto JSON"),
        ("", 400, "`channel` is missing", "Falta o campo `channel`"),
        (r#"{"channel": "geral", "message": 7}"#, 400, "`message` is of the wrong type", "tipo errado"),
        (r#"{"channel": "geral", "message": ""}"#, 400, "empty", "vazia"),
        (r#"{"channel": "geral", "message": "oi"}"#, 404, "no such channel", "Canal não existe"),
        (&" ".repeat(8 << 20), 413, "65536 bytes", "grande demais"),
    ] {
        let send = |headers: &[&str]| gateway.send("POST /api/v1/publish", headers, body.as_bytes());
        assert_explains(&send(&[&bearer]), status, english);
        assert_explains(&send(&[&bearer, PORTUGUESE]), status, portuguese);
    }
    for (request, allowed) in [("GET /api/v1/users", "POST"), ("POST /api/v1/events", "GET")] {
        let answer = gateway.send(request, &[&bearer], b"");
        assert_explains(&answer, 405, allowed);
        assert_eq!(answer.header("allow"), Some(allowed));
    }
    gateway.call(&ana, "channel", &json!({ "channel": "geral" })).ok();
    assert_eq!(
        gateway.call(&ana, "channel", &json!({ "channel": "GERAL" })).refusal(),
        (409, "channel_exists")
    );
    assert_eq!(gateway.call(&ana, "users", &json!({ "seen": 1_000_000 })).refusal(), (409, "ahead"));

    // Its body never comes.
    let mut stream = TcpStream::connect(local(gateway.port())).expect("it listens");
    stream.set_read_timeout(Some(PATIENCE)).expect("a socket has one");
    stream
        .write_all(b"POST /api/v1/publish HTTP/1.1\r\ncontent-length: 1000000000\r\n\r\n")
        .expect("it reads");
    let mut status = [0; 12];
    stream.read_exact(&mut status).expect("it answers");
    assert_eq!(&status, b"HTTP/1.1 413");
}

#[test]
fn logins_and_floods_obey_the_settings_of_the_gateway() {
    let cluster = small_cluster();
    let open = Gateway::start(&cluster, "open", &[]);
    let (ana, bia) = (open.session("ana"), open.session("bia"));
    let settings =
        ["--registration=invite", "--requests-per-token=1", "--requests-per-address=4", "--behind-proxy"];
    let gateway = Gateway::start(&cluster, "strict", &settings);
    let login = |headers: &[&str], data: Value| {
        gateway.send("POST /api/v1/login", headers, data.to_string().as_bytes())
    };
    assert_eq!(login(&[], json!({ "user": "eva", "password": PASSWORD })).refusal(), (401, "wrong_password"));
    let register = json!({ "user": "eva", "password": PASSWORD, "register": true });
    assert_eq!(login(&[], register).refusal(), (403, "invitation_required"));
    assert_eq!(login(&[], json!({ "user": "eva" })).refusal(), (400, "password_required"));
    let own = json!({ "user": "ana", "password": PASSWORD });
    assert_eq!(login(&["host: chat.example", "origin: https://other.example"], own.clone()).status, 403);
    assert_eq!(login(&["authorization: Bearer expired"], own).ok()["user"], "ana");

    let flood = |words: &str, request: &dyn Fn(usize) -> ApiAnswer| {
        let answer = (0..2000).map(request).find(|answer| answer.status == 429).expect("it is limited");
        assert_explains(&answer, 429, words);
        assert_eq!(answer.header("retry-after"), Some("1"));
    };
    flood("logins", &|_| login(&[], json!({ "password": PASSWORD })));
    flood("token", &|_| gateway.call(&ana, "users", &json!({})));
    gateway.call(&bia, "users", &json!({})).ok();
    let elsewhere = ["x-forwarded-for: 192.0.2.1"];
    flood("address", &|number| gateway.call_with(&format!("guess{number}"), "users", &elsewhere, &json!({})));
    gateway.call(&bia, "users", &json!({})).ok();
}

#[test]
fn a_request_takes_effect_once_whatever_fails() {
    let mut cluster = Cluster::start();
    let (one, other) = (Gateway::start(&cluster, "one", &[]), Gateway::start(&cluster, "other", &[]));
    let ana = one.session("ana");
    one.call(&ana, "channel", &json!({ "channel": "geral" })).ok();
    let publish = |gateway: &Gateway, key: &str, text: &str| {
        let data = json!({ "channel": "geral", "message": text });
        gateway.call_with(&ana, "publish", &[&format!("idempotency-key: {key}")], &data)
    };
    let long = "k".repeat(300);
    for (key, again, text) in [("a", "\"a\"", "curta"), (long.as_str(), long.as_str(), "longa")] {
        assert_eq!(publish(&one, key, text).ok()["index"], publish(&other, again, text).ok()["index"]);
        assert_eq!(publish(&other, key, "outra").refusal(), (422, "id_reused"));
    }

    // A frozen broker still has the first attempt when the gateway repeats it at the other one.
    for (broker, text) in [("broker-1", "sem chave 1"), ("broker-2", "sem chave 2")] {
        cluster.process(broker).stop();
        one.call_with(&ana, "publish", &[], &json!({ "channel": "geral", "message": text })).ok();
        cluster.process(broker).cont();
    }

    let coordinator = cluster.coordinator();
    let followers: Vec<_> = cluster.servidores().into_iter().filter(|it| *it != coordinator).collect();
    for follower in &followers {
        cluster.process(follower).kill9();
    }
    let answer = publish(&one, "b", "sem maioria");
    assert_eq!((answer.status, answer.header("retry-after")), (503, Some("1")));
    assert_eq!(answer.body["outcome"] == "unknown", answer.body["reason"] == "unknown", "{answer:?}");
    cluster.process(&followers[0]).start();
    until("there is a majority again", PATIENCE, || {
        (publish(&other, "b", "sem maioria").status == 200).then_some(())
    });
    assert_eq!(texts(&other, &ana), ["curta", "longa", "sem chave 1", "sem chave 2", "sem maioria"]);
}

#[test]
fn too_many_unsent_uploads_ask_for_no_retry() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    let begin = || gateway.call(&ana, "upload", &json!({ "name": "f", "size": 1 }));
    for _ in 0..papo_protocol::MAX_UNSENT {
        begin().ok();
    }
    for answer in [begin(), gateway.upload(&ana, "f", b"x")] {
        assert_eq!((answer.refusal(), answer.header("retry-after")), ((409, "too_many_uploads"), None));
    }
}
