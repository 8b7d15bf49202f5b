//! Keys that the HTTP API honours or warns of, and the address of a new message.

use papo_kit::cluster::{Cluster, Gateway};
use serde_json::{Value, json};

use crate::api::small_cluster;

/// Ana's program, in a chat with Bia and the channel `geral`.
struct Program {
    gateway: Gateway,
    bearer: String,
}

impl Program {
    fn start(cluster: &Cluster) -> Self {
        let gateway = Gateway::start(cluster, "gateway", &["--behind-proxy"]);
        gateway.session("bia");
        let program = Self { bearer: gateway.session("ana"), gateway };
        program.call("channel", &json!({ "channel": "geral" }), &[]);
        program
    }

    /// Makes a request that succeeds, with warnings of just these keys.
    #[track_caller]
    fn call(&self, service: &str, data: &Value, ignored: &[&str]) -> Value {
        let answer = self.gateway.call(&self.bearer, service, data).ok();
        let warnings = answer["warnings"].as_array().into_iter().flatten();
        let named: Vec<_> = warnings.filter_map(|it| it.as_str()?.split('`').nth(1)).collect();
        assert_eq!(named, ignored, "{service} {data}: {answer}");
        answer
    }

    /// Sends a message with these keys, and returns it as it is stored under the answer's link.
    #[track_caller]
    fn say(&self, mut data: Value, ignored: &[&str]) -> Value {
        let service = if data["dst"].is_null() { "publish" } else { "message" };
        (data["channel"], data["message"]) = (json!((service == "publish").then_some("geral")), json!("oi"));
        let link = self.call(service, &data, ignored)["link"].take();
        self.call("lookup", &json!({ "links": [link] }), &[])["messages"][0].take()
    }
}

#[test]
fn a_thread_is_honoured_or_warned_of_but_never_refused() {
    let cluster = small_cluster();
    let ana = Program::start(&cluster);
    let [root, private, gone] =
        [None, Some("bia"), None].map(|dst| ana.say(json!({ "dst": dst }), &[])["index"].take());
    let reply = ana.say(json!({ "thread": root, "also_to_channel": true, "request_id": "r" }), &[]);
    assert_eq!([&reply["reply_to"], &reply["also_to_channel"]], [&root, &json!(true)]);
    assert_eq!(ana.say(json!({ "dst": "bia", "thread": private }), &[])["reply_to"], private);
    assert_eq!(ana.say(json!({ "thread": gone, "reply_to": root }), &["thread"])["reply_to"], root);

    let late = json!({ "thread": gone, "request_id": "late" });
    let orphan = ana.say(late.clone(), &[])["index"].take();
    let last = ana.call("delete", &json!({ "target": gone }), &[])["index"].as_u64().expect("an index");
    assert_eq!(ana.say(late, &[])["index"], orphan);
    // The first names the very message that it becomes.
    let threads = json!([last + 1, gone, orphan, private, 0, 1, -1, 2.5, u64::MAX, "main", {}]);
    for (id, thread) in threads.as_array().expect("a list").iter().enumerate() {
        let mut data = json!({ "channel": "geral", "thread": thread, "request_id": id.to_string() });
        let [first, again] = [(); 2].map(|()| ana.say(data.clone(), &["thread"]));
        assert!(first["message"] == "oi" && first["reply_to"].is_null() && first == again, "{first} {again}");
        data["message"] = "outra".into();
        assert_eq!(ana.gateway.call(&ana.bearer, "publish", &data).refusal().1, "id_reused", "{thread}");
    }
    let strict = json!({ "channel": "geral", "message": "oi", "reply_to": gone });
    assert_eq!(ana.gateway.call(&ana.bearer, "publish", &strict).refusal(), (404, "no_such_message"));

    // The first attempt has gone on without its thread.
    let before = ana.say(json!({ "request_id": "old" }), &[]);
    assert_eq!(ana.say(json!({ "request_id": "old", "thread": root }), &["thread"]), before);
}

#[test]
fn an_edit_changes_keeps_or_removes_the_colour() {
    let cluster = small_cluster();
    let ana = Program::start(&cluster);
    let said = ana.say(json!({ "color": "warning" }), &[]);
    assert_eq!(said["color"], "#daa038");
    for (color, shown, ignored) in [
        (json!("Good"), Some("#2eb886"), None),
        (json!(null), Some("#2eb886"), None),
        (json!(7), Some("#2eb886"), Some("color")),
        (json!(""), None, None),
        (json!("bad"), None, Some("color")),
        (json!("#000"), Some("#000000"), None),
    ] {
        ana.call(
            "edit",
            &json!({ "target": said["index"], "message": "pronto", "color": color }),
            ignored.as_slice(),
        );
        for (service, data) in [
            ("messages", json!({ "channel": "geral" })),
            ("lookup", json!({ "targets": [said["index"]] })),
            ("search", json!({ "query": "pronto" })),
        ] {
            assert_eq!(
                ana.call(service, &data, &[])["messages"][0]["color"],
                json!(shown),
                "{service} {color}"
            );
        }
    }
}

#[test]
fn values_without_effect_are_warned_of() {
    let cluster = small_cluster();
    let ana = Program::start(&cluster);
    ana.say(
        json!({ "user": "ana", "seen": 0, "files": [], "color": "", "also_to_channel": false, "x": null }),
        &[],
    );
    for key in ["also_to_channel", "bot", "color", "mentions_all", "session", "timestamp"] {
        ana.say(json!({ key: true }), &[key]);
    }
    ana.call("messages", &json!({ "channel": "geral", "limit": 1000, "with": "bia" }), &["limit", "with"]);
    ana.call("messages", &json!({ "channel": "geral", "around": 5, "before": 3 }), &["before"]);
    ana.call("search", &json!({ "query": "oi", "order": "newest" }), &[]);
    ana.call("search", &json!({ "query": "oi", "order": "desc" }), &["order"]);
    ana.call("full_search", &json!({ "query": "oi", "order": "relevance" }), &[]);
    ana.call("search", &json!({ "query": "oi", "order": "relevance", "before": 3 }), &["order"]);
    ana.call("users?limit=1", &json!({ "password": "x" }), &["password", "limit"]);
    let login = json!({ "user": "eva", "password": "um bom segredo", "register": true, "admin": true });
    let answer = ana.gateway.call_with("none", "login", &["accept-language: pt"], &login).ok();
    assert_eq!(
        answer["warnings"],
        json!(["O campo `admin` foi ignorado: este serviço não aceita esse campo."])
    );
}

#[test]
fn a_misspelt_limit_gives_no_access() {
    let chat = crate::small_chat::Chat::start();
    let ana = chat.administrator("ana");
    let lists = || {
        ["channels", "tokens", "invitations"]
            .map(|list| chat.gateway.call(&ana, list, &json!({})).ok()[list].take())
    };
    let before = lists();
    for (service, data, key) in [
        ("channel", json!({ "channel": "sigilo", "is_private": true }), "is_private"),
        ("channel", json!({ "channel": "sigilo", "private": "yes" }), "private"),
        ("channel?private=true", json!({ "channel": "sigilo" }), "private"),
        ("token", json!({ "name": "leitura", "read_only": true }), "read_only"),
        ("read_token", json!({ "name": "leitura", "bots": "robo" }), "bots"),
        ("invitation", json!({ "guest_of": ["geral"] }), "guest_of"),
        ("invitation_link", json!({ "guest": true }), "guest"),
        ("invitation_link", json!({ "max_uses": 1 }), "max_uses"),
        ("mail_invitation", json!({ "email": "bia@example.org", "guest": true }), "guest"),
    ] {
        let refused = chat.gateway.call(&ana, service, &data);
        assert_eq!(refused.refusal(), (400, "bad_request"), "{service} {data}");
        assert!(refused.body["description"].to_string().contains(key), "{refused:?}");
    }
    assert_eq!(lists(), before);
    let usual = json!({ "channel": "sigilo", "private": true, "user": "ana", "request_id": "r", "seen": 1, "clock": 1, "timestamp": "2027-01-01T00:00:00Z" });
    chat.gateway.call(&ana, "channel", &usual).ok();
}

#[test]
fn deleting_the_messages_of_a_missing_account_names_the_right_order() {
    let chat = crate::small_chat::Chat::start();
    let refused = chat.gateway.call(&chat.administrator("ana"), "delete_messages", &json!({ "user": "bia" }));
    assert_eq!(refused.refusal(), (404, "no_such_user"));
    assert!(refused.body["warnings"].to_string().contains("before `forget`"), "{refused:?}");
}

#[test]
fn answers_and_events_have_the_address_of_a_message() {
    let cluster = small_cluster();
    let ana = Program::start(&cluster);
    let mut events = ana.gateway.events(&ana.bearer, None).expect("it opens");
    let headers = ["host: chat.example", "x-forwarded-proto: https", "x-forwarded-prefix: /papo"];
    let send = || {
        [("message", "dst", "ana"), ("publish", "channel", "geral")].map(|(service, key, to)| {
            let data = json!({ key: to, "message": "oi", "request_id": service });
            let answer = ana.gateway.call_with(&ana.bearer, service, &headers, &data).ok();
            let link = answer["link"].as_str().expect("a link").to_owned();
            assert_eq!(answer["url"], format!("https://chat.example/papo/#/m/{link}"));
            link
        })
    };
    let links = send();
    let event = events.event("message");
    assert_eq!(event["link"], links[0]);
    assert!(event["url"].as_str().is_some_and(|url| url.ends_with(&format!("/#/m/{}", links[0]))), "{event}");
    assert_eq!(send(), links);
    // The file pushes the messages out of the servidor's memory.
    ana.gateway.upload(&ana.bearer, "grande", &vec![7; 5 << 20]).ok();
    assert_eq!(send(), links);
}
