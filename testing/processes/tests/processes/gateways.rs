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
    assert_eq!(silent.event("happened")["service"], "subject", "it has named no operations");

    for (after, expected) in [(None, ["dois", "três"]), (Some(0), ["um", "dois"])] {
        page.say(&json!({ "service": "history", "channel": "geral", "after": after, "limit": 2 }));
        let history = page.event("history");
        let texts: Vec<_> =
            history["messages"].as_array().expect("records").iter().map(|one| &one["text"]).collect();
        assert_eq!(texts, expected);
        assert_eq!(history["more"], true);
    }
}

/// Opens a page that understands trees, edits, reactions and some signals.
fn open_new_page(gateway: &Gateway, cookie: &str) -> Browser {
    let understands = json!({
        "operations": ["publish", "message", "delete", "edit", "react"],
        "events": ["tree", "read", "typing", "presence"],
    });
    let mut page = gateway.resume(cookie, &json!({ "service": "resume", "understands": understands }));
    page.event("caught_up");
    page
}

/// Sends a write, and returns its answer.
fn write(page: &mut Browser, request: &Value) -> Value {
    page.say(request);
    let answer = page.event("answer");
    assert_eq!(answer["outcome"], "stored", "{answer}");
    answer
}

/// Returns the events that arrive before the first one that `is_last`.
fn events_before(page: &mut Browser, is_last: impl Fn(&Value) -> bool) -> Vec<Value> {
    std::iter::repeat_with(|| page.read().expect("the connection is open"))
        .take_while(|it| !is_last(it))
        .collect()
}

/// Signals typing until `listener` notices it. Signals are lost while a subscription is being made.
fn type_until_heard(typist: &mut Browser, typing: &Value, listener: &mut Browser) -> Value {
    until("the signal arrives", PATIENCE, || {
        typist.say(typing);
        listener.say(&json!({ "service": "users" }));
        let events = events_before(listener, |event| event["event"] == "users");
        events.into_iter().find(|event| event["event"] == "typing" && event["channel"] == typing["channel"])
    })
}

#[test]
fn only_pages_that_understand_them_get_trees_and_signals() {
    let cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway-1", &[]);
    let cookies = ["ana", "Bia"].map(|user| gateway.register(user));
    let [mut ana, mut bia] = cookies.each_ref().map(|cookie| open_new_page(&gateway, cookie));
    write(&mut ana, &json!({ "service": "channel", "channel": "geral" }));
    for page in [&mut ana, &mut bia] {
        assert_eq!(write(page, &json!({ "service": "join", "channel": "GERAL" }))["channel"], "geral");
    }
    let mut old = gateway.resume(&cookies[1], &json!({ "understands": { "operations": ["publish"] } }));
    old.event("caught_up");
    let paragraph = |children: Value| json!([{ "type": "paragraph", "children": children }]);

    write(&mut ana, &json!({ "service": "publish", "channel": "geral", "message": "<b>@bia :+1:" }));
    let root = bia.event("message");
    let mention = json!({ "type": "mention", "user": "Bia", "text": "@bia" });
    assert_eq!((&root["text"], &root["mentions"]), (&json!("<b>@bia :+1:"), &json!(["Bia"])));
    assert_eq!(root["tree"], paragraph(json!(["<b>", mention, " 👍"])));
    assert_eq!(old.event("message").get("tree"), None);

    let target = &root["index"];
    write(&mut ana, &json!({ "service": "edit", "target": target, "message": "`a` @bia" }));
    let edited = paragraph(json!([{ "type": "code", "text": "a" }, " ", mention]));
    assert_eq!(bia.event("happened")["tree"], edited);
    write(&mut bia, &json!({ "service": "react", "target": target, "emoji": ":+1:" }));
    type_until_heard(&mut ana, &json!({ "service": "typing", "channel": "geral" }), &mut bia);
    write(
        &mut ana,
        &json!({ "service": "publish", "channel": "geral", "message": "sim", "reply_to": target }),
    );
    let reply = bia.event("message");
    assert_eq!(&reply["reply_to"], target);
    bia.say(&json!({ "service": "read", "channel": "geral", "upto": target }));
    events_before(&mut bia, |event| event["event"] == "read" && &event["upto"] == target);

    bia.say(&json!({ "service": "messages", "link": reply["link"] }));
    let page = bia.event("messages");
    assert_eq!((&page["root"]["tree"], &page["root"]["reactions"]), (&edited, &json!({ "👍": ["Bia"] })));
    assert_eq!(page["messages"][0]["tree"], paragraph(json!(["sim"])));
    assert!(page["index"].as_u64() >= reply["index"].as_u64());

    write(&mut ana, &json!({ "service": "publish", "channel": "geral", "message": "fim" }));
    let events = events_before(&mut old, |event| event["text"] == "fim");
    let is_new = |event: &&Value| ["happened", "typing", "read"].iter().any(|name| event["event"] == *name);
    assert_eq!(events.iter().find(is_new), None);
    assert!(events.iter().any(|event| event["event"] == "message" && event["text"] == "sim"));
    old.say(&json!({ "service": "history", "channel": "geral", "limit": 3 }));
    let history = old.event("history");
    let texts: Vec<_> =
        history["messages"].as_array().expect("records").iter().map(|it| &it["text"]).collect();
    assert_eq!(texts, ["`a` @bia", "sim", "fim"]);
}

#[test]
fn typing_crosses_gateways_and_stays_in_its_conversation() {
    let cluster = Cluster::start();
    let [first, second] = ["gateway-1", "gateway-2"].map(|name| Gateway::start(&cluster, name, &[]));
    let mut ana = open_new_page(&first, &first.register("ana"));
    let [mut bia, mut eva] = ["bia", "eva"].map(|user| open_new_page(&second, &second.register(user)));
    write(&mut ana, &json!({ "service": "channel", "channel": "segredo", "private": true }));
    write(&mut ana, &json!({ "service": "invite", "channel": "segredo", "user": "bia" }));
    bia.event("joined");

    let secret = json!({ "service": "typing", "channel": "segredo" });
    let heard = type_until_heard(&mut ana, &secret, &mut bia);
    assert_eq!(heard, json!({ "event": "typing", "user": "ana", "channel": "segredo" }));
    let heard = type_until_heard(&mut ana, &json!({ "service": "typing", "with": "bia" }), &mut bia);
    assert_eq!(heard, json!({ "event": "typing", "user": "ana" }));

    write(&mut ana, &json!({ "service": "message", "dst": "eva", "message": "fim" }));
    let events = events_before(&mut eva, |event| event["text"] == "fim");
    assert_eq!(events.iter().find(|event| event["event"] == "typing"), None);
    eva.say(&secret);
    assert_eq!(eva.event("answer")["reason"], "no_such_channel");
}

#[test]
fn a_page_learns_without_asking_again_that_somebody_came_online_at_another_gateway() {
    let cluster = Cluster::start();
    let [first, second] = ["gateway-1", "gateway-2"].map(|name| Gateway::start(&cluster, name, &[]));
    let mut ana = open_new_page(&first, &first.register("ana"));
    let mut bia = open_new_page(&second, &second.register("bia"));
    write(&mut ana, &json!({ "service": "message", "dst": "bia", "message": "oi" }));
    ana.say(&json!({ "service": "presence", "users": ["bia"] }));
    assert_eq!(ana.event("presence")["online"], json!([]));
    bia.say(&json!({ "service": "presence", "users": ["ana"] }));
    // A new coordinator learns of ana only when her gateway repeats her request.
    until("bia sees ana", PATIENCE, || (bia.event("presence")["online"] == json!(["ana"])).then_some(()));
    assert_eq!(ana.event("presence")["online"], json!(["bia"]));
}

#[test]
fn a_share_that_no_worker_has_caught_leads_to_the_page() {
    let cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway-1", &[]);
    let answer = gateway.ask("POST", "/share", "", &json!({ "text": "a link" }));
    assert_eq!(answer.status, 303);
    let head = get(gateway.port(), "/share").expect("it answers").head;
    assert!(head.lines().any(|line| line == "location: ./?share=missed"), "{head}");
}

#[test]
fn the_list_of_emoji_is_sent_once() {
    let cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway-1", &[]);
    let list = get(gateway.port(), "/emoji.json").expect("it answers");
    let rows: Vec<Value> = serde_json::from_str(&list.body).expect("it is a list");
    assert!(rows.contains(&json!([
        "👍",
        "thumbs up",
        "people",
        ["+1", "thumbsup"],
        ["👍🏻", "👍🏼", "👍🏽", "👍🏾", "👍🏿"]
    ])));
    let tag = list.head.lines().find_map(|line| line.strip_prefix("etag: ")).expect("it has a tag");
    assert_eq!(
        gateway.ask("GET", "/emoji.json", &format!("if-none-match: {tag}\r\n"), &Value::Null).status,
        304
    );
}

#[test]
fn a_page_on_a_slow_network_gets_long_events_in_parts() {
    let cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway-1", &[]);
    let mut page =
        gateway.resume(&gateway.register("ana"), &json!({ "service": "resume", "parts_above": 4000 }));
    write(&mut page, &json!({ "service": "channel", "channel": "geral" }));
    page.say(&json!({ "service": "join", "channel": "geral" }));
    page.event("joined");
    let text = "a\"é😀".repeat(800);
    page.say(&json!({ "service": "publish", "channel": "geral", "message": text }));
    let mut parts = vec![page.event("part")];
    while parts.last().is_some_and(|part| part["more"] == true) {
        parts.push(page.read().expect("the connection is open"));
    }
    let whole: String = parts.iter().map(|part| part["text"].as_str().expect("each part has one")).collect();
    let event: Value = serde_json::from_str(&whole).expect("it is JSON");
    assert!(parts.len() > 2);
    assert_eq!(event["text"], text);
}

#[test]
fn a_gateway_shows_that_it_lives_while_the_chat_does_not_answer() {
    let mut cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway-1", &[]);
    let cookie = gateway.register("ana");
    let mut logged_in = open_new_page(&gateway, &cookie);
    for servidor in cluster.servidores() {
        cluster.process(&servidor).kill9();
    }
    logged_in.say(&json!({ "service": "ping", "request_id": "ping" }));
    assert_eq!(logged_in.event("error")["request_id"], "ping");

    // A page's requests wait for its login. The pings of idle connections, every 20 s, would not do.
    let mut arriving = gateway.open(&cookie, &Value::Null);
    for _ in 0..3 {
        arriving.event("ping");
    }
}
