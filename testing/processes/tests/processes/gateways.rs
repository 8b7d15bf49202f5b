//! The promises to people with a browser, no matter which gateway they reach.

use std::net::TcpStream;

use papo_kit::cluster::{Browser, Cluster, Gateway, PATIENCE};
use papo_kit::{get, until};
use serde_json::{Value, json};

/// Reads messages until `last`. It skips messages that arrive twice, because positions are only sent now and then.
fn read_until(browser: &mut Browser, last: &str, known: &mut Vec<(u64, String)>) {
    while known.last().is_none_or(|(_, text)| text != last) {
        let message = browser.event("message");
        let index = message["index"].as_u64().expect("every message has one");
        if known.iter().all(|(known, _)| *known != index) {
            known.push((index, message["text"].as_str().expect("nobody deletes").to_owned()));
        }
    }
}

#[test]
fn a_page_switches_to_another_gateway_without_loss() {
    let cluster = Cluster::start();
    let mut first = Gateway::start(&cluster, "gateway-1", &[]);
    let second = Gateway::start(&cluster, "gateway-2", &[]);
    let cookies = [first.register("ana"), second.register("bia")];
    let (mut ana, mut bia) = (first.open(&cookies[0], &Value::Null), second.open(&cookies[1], &Value::Null));
    bia.say(&json!({ "service": "channel", "channel": "geral" }));
    bia.event("answer");
    for browser in [&mut ana, &mut bia] {
        browser.say(&json!({ "service": "join", "channel": "geral" }));
        browser.event("joined");
    }
    let publish = |text: &str| json!({ "service": "publish", "channel": "geral", "message": text, "request_id": format!("id-{text}") });
    bia.say(&publish("um"));
    let (mut seen_by_ana, mut seen_by_bia) = (Vec::new(), Vec::new());
    read_until(&mut ana, "um", &mut seen_by_ana);
    ana.event("progress");

    // It is unknown whether the last message was stored, so it is sent again under the same id.
    ana.say(&publish("dois"));
    first.process().kill9();
    while ana.read().is_some() {}
    bia.say(&publish("três"));
    let mut ana = second.open(&cookies[0], &ana.positions);
    ana.say(&publish("dois"));
    read_until(&mut ana, "dois", &mut seen_by_ana);
    ana.say(&publish("fim"));
    read_until(&mut ana, "fim", &mut seen_by_ana);
    read_until(&mut bia, "fim", &mut seen_by_bia);
    assert_eq!(seen_by_ana, seen_by_bia);
    let mut texts: Vec<&str> = seen_by_bia.iter().map(|(_, text)| text.as_str()).collect();
    texts.sort_unstable();
    assert_eq!(texts, ["dois", "fim", "três", "um"]);
}

#[test]
fn a_channel_joined_on_one_device_is_followed_on_all() {
    let cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway-1", &[]);
    let ana = gateway.register("ana");
    let [mut phone, mut laptop] = [(); 2].map(|()| {
        let mut device = gateway.open(&ana, &Value::Null);
        device.event("caught_up");
        device
    });
    phone.say(&json!({ "service": "channel", "channel": "geral" }));
    for (service, event) in [("join", "joined"), ("leave", "left")] {
        phone.say(&json!({ "service": service, "channel": "geral" }));
        assert_eq!(laptop.event(event)["channel"], "geral");
    }
}

#[test]
fn users_of_the_page_need_a_password_and_register_explicitly() {
    let cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway-1", &[]);
    let log_in = |gateway: &Gateway, user: &str, password: &str, register: bool| {
        let login = json!({ "user": user, "password": password, "register": register, "request_id": user });
        let told = gateway.ask("POST", "/session", "", &login);
        (told.status, told.body["reason"].as_str().unwrap_or_default().to_owned())
    };
    let refused = |status: u16, reason: &str| (status, reason.to_owned());
    assert_eq!(log_in(&gateway, "anna", "um bom segredo", false), refused(401, "wrong_password"), "mistyped");
    let ana = gateway.register("ana");
    assert_eq!(log_in(&gateway, "ana", "outra", false), refused(401, "wrong_password"));
    assert_eq!(log_in(&gateway, "ana", "um bom segredo", false).0, 200);
    let invited = Gateway::start(&cluster, "gateway-2", &["--registration=invite"]);
    assert_eq!(log_in(&invited, "eva", "um bom segredo", true), refused(400, "invitation_required"));

    // A request from another site's page is refused, whatever the browser sends with it.
    let cookie = format!("cookie: {ana}\r\n");
    let foreign = format!("{cookie}origin: https://evil.example\r\n");
    let status =
        |method: &str, path: &str, headers: &str| gateway.ask(method, path, headers, &Value::Null).status;
    assert_eq!(status("GET", "/session", &cookie), 200);
    assert_eq!(status("GET", "/session", &foreign), 403);

    // Logging out on all devices also ends the sessions of open pages.
    let mut browser = gateway.open(&ana, &Value::Null);
    browser.event("caught_up");
    assert_eq!(status("DELETE", "/session?all", &cookie), 204);
    assert_eq!(browser.close_code(), Some(4401));
    until("every servidor knows it", PATIENCE, || (status("GET", "/session", &cookie) == 401).then_some(()));
}

#[test]
fn an_address_with_too_many_connections_is_refused_until_it_closes_some() {
    let cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway-1", &["--connections-per-address=3"]);
    let page = || get(gateway.port(), "/").filter(|page| page.status == 200);
    until("it serves the page", PATIENCE, page);
    let mut idle = Vec::new();
    while page().is_some() {
        assert!(idle.len() < 20, "there is no limit");
        idle.push(TcpStream::connect(("127.0.0.1", gateway.port())).expect("it listens"));
    }
    drop(idle);
    until("it serves the page again", PATIENCE, page);
}

#[test]
fn a_page_gets_only_the_operations_that_it_understands() {
    let cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway-1", &[]);
    let cookie = gateway.register("ana");
    let mut silent = gateway.open(&cookie, &Value::Null);
    for service in ["channel", "join"] {
        silent.say(&json!({ "service": service, "channel": "geral" }));
        silent.event("answer");
    }
    let mut page = gateway.resume(&cookie, &json!({ "understands": { "operations": ["publish"] } }));
    page.event("caught_up");
    for text in ["um", "dois", "três"] {
        for _ in 0..3 {
            silent.say(&json!({ "service": "subject", "channel": "geral", "subject": text }));
        }
        silent.say(&json!({ "service": "publish", "channel": "geral", "message": text }));
        let next = std::iter::from_fn(|| page.read()).find(|event| event["from"] == "ana");
        assert_eq!(next.expect("the connection is open")["text"], text);
    }
    assert_eq!(silent.event("happened")["service"], "subject", "it is of version 1");

    for (after, expected) in [(None, ["dois", "três"]), (Some(0), ["um", "dois"])] {
        page.say(&json!({ "service": "history", "channel": "geral", "after": after, "limit": 2 }));
        let history = page.event("history");
        let texts: Vec<_> =
            history["messages"].as_array().expect("records").iter().map(|one| &one["text"]).collect();
        assert_eq!(texts, expected);
        assert_eq!(history["more"], true);
    }
}
