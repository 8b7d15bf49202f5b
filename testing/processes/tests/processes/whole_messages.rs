//! Pages and bots that get whole messages and unread counts from a gateway.

use papo_kit::cluster::{Browser, Cluster, Gateway};
use papo_kit::get;
use serde_json::{Value, json};

use crate::api::small_cluster;

/// Opens a page, and waits until it has its counts.
fn open(gateway: &Gateway, cookie: &str) -> Browser {
    let understands = json!({ "operations": ["publish", "message"], "events": ["changed", "tree"] });
    let mut page = gateway.resume(cookie, &json!({ "service": "resume", "understands": understands }));
    let mut awaited = vec!["unread", "caught_up"];
    while !awaited.is_empty() {
        let event = page.read().expect("the connection is open");
        awaited.retain(|name| event["event"] != *name);
    }
    page
}

/// Registers a person who has joined `geral`, and returns their cookie.
fn member(gateway: &Gateway, user: &str) -> String {
    let cookie = gateway.register(user);
    let mut page = gateway.open(&cookie, &Value::Null);
    page.say(&json!({ "service": "join", "channel": "geral" }));
    page.event("joined");
    cookie
}

/// How often the servidor has answered a service.
fn answers(cluster: &Cluster, service: &str) -> u64 {
    let metrics = get(cluster.http_port(&cluster.servidores()[0]), "/metrics").expect("it answers").body;
    let is_counted = |line: &&str| {
        line.starts_with("papo_servidor_answers_total") && line.contains(&format!("\"{service}\""))
    };
    metrics.lines().filter(is_counted).filter_map(|line| line.rsplit(' ').next()?.parse::<u64>().ok()).sum()
}

fn record(page: &mut Browser, index: &Value) -> Value {
    let mut events = std::iter::repeat_with(|| page.read().expect("the connection is open"));
    events.find(|event| event["index"] == *index && event["changed"].is_array()).expect("it never ends")
}

/// Waits until the counts of `geral` are these: unread messages, mentions, and unread replies.
fn await_counts(page: &mut Browser, expected: [u64; 3]) {
    loop {
        let counts = page.event("counts")["conversations"][0].clone();
        let found = [&counts["unread"], &counts["mentions"], &counts["threads"][0]["unread"]];
        if found.map(|count| count.as_u64().unwrap_or(0)) == expected {
            return;
        }
    }
}

#[test]
fn a_change_costs_one_read_for_all_pages_and_counts_cost_none() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    let write = |service, mut keys: Value| {
        keys["channel"] = json!("geral");
        gateway.call(&ana, service, &keys).ok()["index"].take()
    };
    write("channel", json!({}));
    let cookies = ["bia", "caio", "dora"].map(|user| member(&gateway, user));
    let earlier = write("publish", json!({ "message": "antes, @bia" }));
    let mut pages: Vec<_> = cookies.iter().cycle().take(12).map(|cookie| open(&gateway, cookie)).collect();
    let unread = answers(&cluster, "unread");
    let all_get = |pages: &mut [Browser], index: &Value| {
        let events: Vec<_> = pages.iter_mut().map(|page| record(page, index)).collect();
        assert!(events.iter().all(|event| *event == events[0]), "{events:?}");
        events[0].clone()
    };

    let root = write("publish", json!({ "message": "oi" }));
    // A subscription that has only just been made may miss it.
    for page in &mut pages {
        assert_eq!(record(page, &root)["changed"][0]["message"], "oi");
    }
    assert_eq!(answers(&cluster, "lookup"), 0);
    let edited = all_get(&mut pages, &write("edit", json!({ "target": root, "message": "**oi**, @ana" })));
    assert_eq!(edited["changed"][0]["tree"][0]["children"][0]["type"], "strong");
    let pinned = all_get(&mut pages, &write("pin", json!({ "target": root })));
    assert_eq!(
        (&pinned["changed"][0]["pinned"], &pinned["changed"][0]["mentions"]),
        (&json!(true), &json!(["ana"]))
    );
    let reply = write("publish", json!({ "message": "e você, @bia?", "reply_to": root }));
    let replied = all_get(&mut pages, &reply);
    assert_eq!(replied["changed"][1]["replies"], 1);
    assert_eq!(replied["changed"][1]["repliers"], json!(["ana"]));
    let reacted = all_get(&mut pages, &write("react", json!({ "target": reply, "emoji": "👍" })));
    assert_eq!(reacted["changed"][0]["reactions"], json!({ "👍": ["ana"] }));
    let deleted = all_get(&mut pages, &write("delete", json!({ "target": earlier })));
    assert_eq!((&deleted["changed"], &deleted["removed"]), (&json!([]), &json!([earlier])));
    // One for each of the five changes. A slow answer is requested again, but never once for each page.
    assert!((5..8).contains(&answers(&cluster, "lookup")));

    await_counts(&mut pages[0], [1, 0, 1]);
    await_counts(&mut pages[1], [1, 0, 0]);
    pages[3].say(&json!({ "service": "read", "channel": "geral", "upto": root }));
    await_counts(&mut pages[0], [0, 0, 1]);
    assert!(answers(&cluster, "unread") < unread + 3, "only repeated requests of the logins may be answered");

    // Only a servidor knows whether the mention in an edit is new, so the four pages of that person read again.
    let edit = write("edit", json!({ "target": root, "message": "oi, @bia" }));
    assert_eq!(pages[0].event("unread")["conversations"][0]["late"], json!([{ "index": root, "at": edit }]));
    assert!(answers(&cluster, "unread") < unread + 3 + 4);
}

#[test]
fn a_page_that_comes_back_soon_gets_the_messages_that_have_changed_meanwhile() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    let write = |service, mut keys: Value| {
        keys["channel"] = json!("geral");
        gateway.call(&ana, service, &keys).ok()["index"].take()
    };
    write("channel", json!({}));
    let bia = member(&gateway, "bia");
    let target = write("publish", json!({ "message": "oi" }));
    let positions = gateway.open(&bia, &Value::Null).event("progress")["positions"].take();
    let reaction = write("react", json!({ "target": target, "emoji": "👍" }));
    let edit = write("edit", json!({ "target": target, "message": "olá" }));

    let understands = json!({ "operations": ["publish", "react", "edit"], "events": ["changed"] });
    let resume = json!({ "service": "resume", "positions": positions, "understands": understands });
    let mut page = gateway.resume(&bia, &resume);
    let [reacted, edited] = [reaction, edit].map(|index| record(&mut page, &index));
    for event in [&reacted, &edited] {
        assert_eq!((&event["missed"], event.get("stale")), (&json!(true), None), "{event}");
    }
    assert_eq!(reacted["changed"], json!([]), "the edit's text comes only with the edit");
    assert_eq!(edited["changed"][0]["message"], "olá");
    assert_eq!(edited["changed"][0]["reactions"], json!({ "👍": ["ana"] }));
}

#[test]
fn a_bot_gets_whole_messages_only_if_it_asks_and_also_of_what_it_has_missed() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let (ana, bia) = (gateway.session("ana"), gateway.session("bia"));
    let write = |service, keys: Value| gateway.call(&ana, service, &keys).ok()["index"].take();
    let mut plain = gateway.events(&bia, None).expect("it opens");
    plain.event("ready");
    let start = plain.last_id.clone();
    // More than one lookup takes.
    let targets: Vec<_> =
        (0..60).map(|_| write("message", json!({ "dst": "bia", "message": "oi" }))).collect();
    for target in &targets {
        write("react", json!({ "target": target, "emoji": "🎉" }));
    }
    assert_eq!(plain.event("react").get("changed"), None);

    let mut whole = gateway.events_with("?whole_messages=true", &bia, Some(&start)).expect("it opens");
    assert_eq!(whole.event("message")["changed"][0]["index"], targets[0]);
    for target in &targets {
        let message = whole.event("react")["changed"][0].take();
        assert_eq!((&message["index"], &message["reactions"]), (target, &json!({ "🎉": ["ana"] })));
    }
    write("delete", json!({ "target": targets[0] }));
    assert_eq!(whole.event("delete")["removed"], json!([targets[0]]));
    let refused = gateway.events_with("?whole_messages=maybe", &bia, None).expect_err("it is no boolean");
    assert_eq!(refused.refusal(), (400, "bad_request"));
}

#[test]
fn a_bot_gets_a_later_revision_with_an_old_record_only_while_it_has_access() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let [ana, bia] = ["ana", "bia"].map(|user| gateway.session(user));
    let write = |service, mut keys: Value| {
        keys["channel"] = json!("cofre");
        gateway.call(&ana, service, &keys).ok()["index"].take()
    };
    write("channel", json!({ "private": true }));
    write("invite", json!({ "user": "bia" }));
    let target = write("publish", json!({ "message": "primeira" }));
    let mut plain = gateway.events(&bia, None).expect("it opens");
    plain.event("ready");
    let resume =
        || gateway.events_with("?whole_messages=true", &bia, Some(&plain.last_id)).expect("it opens");
    write("react", json!({ "target": target, "emoji": "🎉" }));
    write("edit", json!({ "target": target, "message": "segunda" }));
    assert_eq!(resume().event("react")["changed"][0]["message"], "segunda");

    write("remove", json!({ "user": "bia" }));
    write("edit", json!({ "target": target, "message": "segredo" }));
    let direct =
        gateway.call(&ana, "message", &json!({ "dst": "bia", "message": "oi" })).ok()["index"].take();
    gateway.call(&ana, "react", &json!({ "target": direct, "emoji": "🎉" })).ok();
    assert_eq!(resume().event("react")["changed"][0]["index"], direct, "the channel's reaction is left out");
}

#[test]
fn what_a_page_has_read_just_before_it_closes_is_read() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let (ana, cookie) = (gateway.session("ana"), gateway.register("bia"));
    let told = [(); 8].map(|()| {
        gateway.call(&ana, "message", &json!({ "dst": "bia", "message": "oi" })).ok()["index"].take()
    });
    let [mut closing, mut other] = [(); 2].map(|()| open(&gateway, &cookie));
    told.iter().for_each(|target| closing.say(&json!({ "service": "mark_read", "target": target })));
    let stream = closing.into_stream();
    stream.shutdown(std::net::Shutdown::Write).expect("it is open");
    while other.event("unread")["conversations"][0]["unread"] != 0 {}
}

#[test]
fn counts_follow_a_marker_whose_signal_is_lost() {
    let mut cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    gateway.call(&ana, "channel", &json!({ "channel": "geral" })).ok();
    let cookie = member(&gateway, "bia");
    let said = gateway.call(&ana, "publish", &json!({ "channel": "geral", "message": "oi, @bia" })).ok();
    let [mut desk, mut phone] = [(); 2].map(|()| open(&gateway, &cookie));
    desk.say(&json!({ "service": "features" }));
    desk.say(&json!({ "service": "presence", "users": [] }));
    // Without a proxy, no signal reaches anybody.
    cluster.process("proxy-1").kill9();
    phone.say(&json!({ "service": "read", "channel": "geral", "upto": said["index"] }));
    await_counts(&mut desk, [0, 0, 0]);
}
