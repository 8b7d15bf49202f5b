//! Previews of links. Every link leads to the test's own site on loopback.

use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::sync::{Arc, Mutex};
use std::thread;

use papo_kit::cluster::{Gateway, PATIENCE};
use papo_kit::until;
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::conversations::wait_until_erased;
use crate::deleting::telling;

/// A site whose page `/name` has the title `Sobre name`.
struct Site {
    host: String,
    visits: Arc<Mutex<Vec<String>>>,
}

impl Site {
    fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let site =
            Self { host: listener.local_addr().expect("it is bound").to_string(), visits: Arc::default() };
        let visits = Arc::clone(&site.visits);
        thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let head: String = lines.take_while(|line| !line.is_empty()).collect();
                // Other tests may still call a port that they have given up.
                let Some(name) = head.split([' ', '/']).nth(2).filter(|_| head.contains("Papobot")) else {
                    continue;
                };
                visits.lock().expect("nobody panicked").push(name.to_owned());
                let page = format!("<title>Sobre {name}</title><meta name=description content='a &lt; b'>");
                let _gone = write!(stream, "HTTP/1.1 200 OK\r\ncontent-type: text/html\r\n\r\n{page}");
            }
        });
        site
    }

    fn link(&self, name: &str) -> String {
        format!("http://{}/{name}", self.host)
    }

    fn setting(&self) -> String {
        format!("--link-preview-hosts={}", self.host)
    }

    fn visits(&self) -> Vec<String> {
        self.visits.lock().expect("nobody panicked").clone()
    }
}

fn title(gateway: &Gateway, bearer: &str, message: &Value) -> Value {
    let found = gateway.call(bearer, "lookup", &json!({ "targets": [message] })).ok();
    found["messages"][0]["preview"]["title"].clone()
}

#[track_caller]
fn await_title(gateway: &Gateway, bearer: &str, message: &Value, expected: &str) {
    until(expected, PATIENCE, || (title(gateway, bearer, message) == expected).then_some(()));
}

#[test]
fn a_preview_is_fetched_once_shown_only_to_readers_and_erased_with_its_text() {
    let (cluster, site) = (small_cluster(), Site::start());
    let gateway = Gateway::start(&cluster, "gateway", &["--link-previews", &site.setting()]);
    let [ana, bia] = ["ana", "bia"].map(|user| gateway.session(user));
    let write = |service, keys| {
        let mut answer = gateway.call(&ana, service, &keys).ok();
        assert_eq!(answer["warnings"], Value::Null);
        answer["index"].take()
    };
    write("channel", json!({ "channel": "sigilo", "private": true }));
    let message = write("publish", json!({ "channel": "sigilo", "message": site.link("pontes") }));
    await_title(&gateway, &ana, &message, "Sobre pontes");
    assert_eq!(title(&gateway, &bia, &message), Value::Null);
    let released = gateway.call(&ana, "previews", &json!({ "targets": [message] })).ok();
    assert_eq!(released["previews"][0]["title"], "Sobre pontes");
    write("invite", json!({ "channel": "sigilo", "user": "bia" }));
    assert_eq!(title(&gateway, &bia, &message), "Sobre pontes");

    // Neither a retry nor an edit brings back what was removed or declined.
    let keys = json!({ "dst": "bia", "message": site.link("pontes") });
    let send = || {
        until("it is stored", PATIENCE, || {
            let mut answer = gateway.call_with(&ana, "message", &["idempotency-key: k"], &keys);
            (answer.status == 200).then(|| answer.body["index"].take())
        })
    };
    let retried = send();
    let edited = write("message", keys.clone());
    for target in [&retried, &edited] {
        await_title(&gateway, &bia, target, "Sobre pontes");
        write("remove_preview", json!({ "target": target }));
    }
    assert_eq!(send(), retried);
    write("edit", json!({ "target": edited, "message": format!("Veja {}", site.link("pontes")) }));
    let declined = write("message", json!({ "dst": "bia", "message": site.link("nada"), "preview": false }));
    write("edit", json!({ "target": declined, "message": format!("Veja {}", site.link("nada")) }));

    assert!(!telling(&cluster.data("servidor-1"), &["Sobre pontes"]).is_empty());
    for text in [site.link("portos"), format!("Veja {}", site.link("portos"))] {
        write("edit", json!({ "target": message, "message": text }));
        await_title(&gateway, &bia, &message, "Sobre portos");
    }
    for target in [retried, edited, declined] {
        assert_eq!(title(&gateway, &bia, &target), Value::Null, "{target}");
    }
    write("delete", json!({ "target": message }));
    wait_until_erased(&cluster, &["Sobre pontes", "portos"]);
    assert_eq!(site.visits(), ["pontes", "portos"]);
}

#[test]
fn only_writers_make_a_gateway_fetch_and_nobody_makes_up_a_preview() {
    let (cluster, site, unlisted) = (small_cluster(), Site::start(), Site::start());
    let gateway = Gateway::start(&cluster, "gateway", &["--link-previews", &site.setting()]);
    let off = Gateway::start(&cluster, "off", &[&site.setting()]);
    let bia = gateway.session("bia");
    let mut page = gateway.open(&gateway.register("ana"), &Value::Null);

    let draft = json!({ "text": site.link("nada") });
    off.call(&bia, "message", &json!({ "dst": "ana", "message": site.link("nada") })).ok();
    assert_eq!(off.call(&bia, "link_preview", &draft).ok()["enabled"], false);
    let reader = gateway.call(&bia, "read_token", &json!({ "name": "leitura" })).ok()["token"].take();
    assert_eq!(gateway.call(reader.as_str().expect("a token"), "link_preview", &draft).status, 403);
    assert_eq!(gateway.call("wrong", "link_preview", &draft).status, 401);
    assert_eq!(gateway.call(&bia, "link_preview", &json!({ "text": 7 })).status, 400);
    let bot = gateway.token(&bia, Some("robô"));
    let preview = |link| gateway.call(&bot, "link_preview", &json!({ "text": link })).ok()["preview"].take();
    assert_eq!(preview(unlisted.link("nada")), Value::Null);
    let expected = json!({ "address": site.link("rios"), "title": "Sobre rios", "description": "a < b" });
    assert_eq!(preview(site.link("rios")), expected);

    page.say(&json!({ "service": "message", "dst": "bia", "message": site.link("nada"), "preview": false }));
    page.event("answer");
    page.say(&json!({ "service": "link_preview", "request_id": "d", "text": site.link("pontes") }));
    let answer = page.event("link_preview");
    assert_eq!([&answer["request_id"], &answer["preview"]["title"]], ["d", "Sobre pontes"]);
    page.say(&json!({ "service": "message", "dst": "bia", "message": site.link("pontes") }));
    let message = page.event("answer")["index"].take();
    await_title(&gateway, &bia, &message, "Sobre pontes");
    page.say(&json!({ "service": "edit", "target": message, "message": site.link("portos") }));
    await_title(&gateway, &bia, &message, "Sobre portos");

    let forged =
        json!({ "service": "add_preview", "target": message, "address": site.link("a"), "title": "b" });
    page.say(&forged);
    page.event("error");
    assert_eq!(gateway.call(&bia, "add_preview", &forged).refusal(), (404, "unknown_service"));
    assert_eq!(site.visits(), ["rios", "pontes", "portos"]);
    assert!(unlisted.visits().is_empty());
    let mut links = (0..).map(|number| site.link(&format!("{number}")));
    until("the rate is limited", PATIENCE, || preview(links.next()?).is_null().then_some(()));
}

#[test]
fn hooks_and_slacks_methods_get_previews_as_unfurl_links_says() {
    let (cluster, site) = (small_cluster(), Site::start());
    let gateway = Gateway::start(&cluster, "gateway", &["--link-previews", &site.setting()]);
    let ana = gateway.session("ana");
    gateway.call(&ana, "channel", &json!({ "channel": "sigilo", "private": true })).ok();
    let hook = gateway.call(&ana, "hook", &json!({ "channel": "sigilo", "name": "alertas" })).ok();
    let hook = format!("/hooks/{}", hook["token"].as_str().expect("a token"));
    let post = |path: &str, mut keys: Value| {
        keys["channel"] = "sigilo".into();
        let bearer = format!("authorization: Bearer {ana}");
        let answer = gateway.send(&format!("POST {path}"), &[&bearer], keys.to_string().as_bytes());
        assert!(answer.status == 200 && answer.body["ok"] != false, "{}", answer.body);
        answer.body["ts"].clone()
    };
    let await_last = |expected: &str| {
        until(expected, PATIENCE, || {
            let page = gateway.call(&ana, "messages", &json!({ "channel": "sigilo", "limit": 1 })).ok();
            (page["messages"][0]["preview"]["title"] == expected).then_some(())
        });
    };
    for path in [hook.as_str(), "/api/chat.postMessage"] {
        post(path, json!({ "text": site.link("nada"), "unfurl_links": false }));
        post(path, json!({ "text": site.link("nada"), "unfurl_links": 0 }));
        post(path, json!({ "attachments": [{ "text": site.link("nada") }] }));
        post(path, json!({ "text": site.link("rios") }));
        await_last("Sobre rios");
        post(path, json!({ "attachments": [{ "text": site.link("pontes") }], "unfurl_links": true }));
        await_last("Sobre pontes");
    }
    let ts = post("/api/chat.postMessage", json!({ "text": "Um momento" }));
    post("/api/chat.update", json!({ "ts": ts, "text": site.link("nada") }));
    post("/api/chat.update", json!({ "ts": ts, "text": site.link("portos"), "unfurl_links": true }));
    await_last("Sobre portos");
    assert_eq!(site.visits(), ["rios", "pontes", "rios", "pontes", "portos"]);
}
