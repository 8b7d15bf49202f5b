//! Incoming webhooks over HTTP. `testing/interop/python/senders.py` tries real senders.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, local};
use papo_kit::{HttpResponse, PlainClient, get, until};
use serde_json::{Value, json};

use crate::files::cluster_with;

const HELLO: &str = r#"{"text": "hello"}"#;
const PAYLOADS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../crates/slack/tests/slack/payloads");

/// A chat in which Ana owns the channel `alerts`.
struct Chat {
    gateway: Gateway,
    client: PlainClient,
    session: Value,
    cluster: Cluster,
}

impl Chat {
    fn start(arguments: &[&str]) -> Self {
        Self::on(Cluster::start(), arguments)
    }

    fn on(cluster: Cluster, arguments: &[&str]) -> Self {
        let gateway = Gateway::start(&cluster, "gateway", arguments);
        let mut client = cluster.plain_client("broker-1");
        let login = json!({ "user": "ana", "password": "um bom segredo", "request_id": "login" });
        let session = client.settle("login", &login).data["session"].clone();
        let mut chat = Self { gateway, client, session, cluster };
        chat.ask("channel", json!({ "channel": "alerts" }));
        chat
    }

    #[track_caller]
    fn ask(&mut self, service: &str, mut data: Value) -> Value {
        (data["user"], data["session"]) = ("ana".into(), self.session.clone());
        let reply = self.client.settle(service, &data);
        assert_eq!(reply.reason(), "", "{service}: {}", reply.data);
        reply.data
    }

    /// Returns the token and the id of a new hook.
    fn hook(&mut self) -> (String, Value) {
        let hook = self.ask("hook", json!({ "channel": "alerts", "name": "monitor" }));
        (hook["token"].as_str().expect("it is shown once").to_owned(), hook["id"].clone())
    }

    fn messages(&mut self) -> Vec<Value> {
        // A write first, so that whichever servidor answers must have all earlier ones.
        let seen = self.ask("join", json!({ "channel": "alerts" }))["index"].clone();
        let page = self.ask("messages", json!({ "channel": "alerts", "limit": 100, "seen": seen }));
        page["messages"]
            .as_array()
            .expect("a list")
            .iter()
            .filter(|it| it["user"] == "monitor")
            .cloned()
            .collect()
    }

    fn post(&self, token: &str, headers: &str, body: &(impl AsRef<[u8]> + ?Sized)) -> HttpResponse {
        send(self.gateway.port(), &format!("POST /hooks/{token}"), headers, body.as_ref())
    }

    /// Posts as a sender that retries, which a busy machine may need.
    #[track_caller]
    fn deliver(&self, token: &str, headers: &str, body: &(impl AsRef<[u8]> + ?Sized)) {
        let answer = until("it is settled", PATIENCE, || {
            Some(self.post(token, headers, body)).filter(|it| it.status != 503)
        });
        assert_eq!((answer.status, answer.body.as_str()), (200, "ok"));
    }

    fn assert_secret(&mut self, token: &str) {
        let digits = token.trim_start_matches("hook_");
        assert!(!self.gateway.process().log_tail(usize::MAX).contains(digits));
        for name in self.cluster.names() {
            assert!(!self.cluster.log_tail(&name, usize::MAX).contains(digits), "{name}");
            assert!(
                get(self.cluster.http_port(&name), "/metrics").is_none_or(|it| !it.body.contains(digits))
            );
        }
    }
}

/// Each of `headers` ends with a CRLF.
pub(crate) fn send(port: u16, request: &str, headers: &str, body: &[u8]) -> HttpResponse {
    let mut stream = TcpStream::connect(local(port)).expect("it listens");
    stream.set_read_timeout(Some(PATIENCE)).expect("a socket has one");
    let length = body.len();
    let request = format!(
        "{request} HTTP/1.1\r\nhost: chat.example.org\r\nconnection: close\r\ncontent-length: {length}\r\n{headers}\r\n"
    );
    stream.write_all(&[request.as_bytes(), body].concat()).expect("it reads");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("it answers");
    let (head, body) = answer.split_once("\r\n\r\n").expect("it is HTTP");
    HttpResponse {
        status: head[9..12].parse().expect("it is HTTP"),
        head: head.to_owned(),
        body: body.to_owned(),
    }
}

#[track_caller]
fn assert_refused(answer: &HttpResponse, status: u16, cause: &str) {
    assert!(answer.status == status && answer.body.contains(cause), "{answer:?}");
    assert!(!format!("{answer:?}").contains("hook_"), "{answer:?}");
}

#[test]
fn a_delivery_is_stored_once_and_ok_needs_a_majority() {
    let mut chat = Chat::start(&[]);
    let (token, _) = chat.hook();
    for name in ["grafana", "gitlab-pipeline", "gitea-issue"] {
        let file =
            |extension| fs::read_to_string(format!("{PAYLOADS}/{name}.{extension}")).expect("it exists");
        let json = file("json");
        let (kind, body) = if name.starts_with("gitlab") {
            let encoded: Vec<_> = json.bytes().map(|byte| format!("%{byte:02X}")).collect();
            ("x-www-form-urlencoded", format!("payload={}", encoded.concat()))
        } else {
            ("json; charset=utf-8", json)
        };
        let headers = format!("content-type: application/{kind}\r\nx-gitea-delivery: {name}\r\n");
        chat.deliver(&token, &headers, &body);
        chat.deliver(&token, &headers, &body);
        let last = chat.messages().pop().expect("it is stored");
        let text = |key: &str| last[key].as_str().expect("a text");
        assert_eq!(format!("{}\n{}\n", text("color"), text("message")), file("md"));
        assert_eq!(last["bot"], true);
    }
    assert_eq!(chat.messages().len(), 3);

    let (twin, _) = chat.hook();
    let key = format!("idempotency-key: {}\r\n", "k".repeat(200));
    for (token, headers) in
        [(&token, key.as_str()), (&token, &key), (&twin, &key), (&token, ""), (&token, "")]
    {
        chat.deliver(token, headers, HELLO);
    }
    assert_eq!(chat.messages().len(), 7, "a key counts for one hook, and equal texts are no repeats");
    assert_refused(&chat.post(&token, &key, r#"{"text": "other"}"#), 422, "Idempotency-Key");

    let coordinator = chat.cluster.coordinator();
    for name in chat.cluster.servidores().iter().filter(|name| **name != coordinator) {
        chat.cluster.process(name).kill9();
    }
    let key = "idempotency-key: outage\r\n";
    let answer = chat.post(&token, key, HELLO);
    assert!(answer.status == 503 && answer.head.contains("retry-after"), "{answer:?}");
    chat.cluster.start_all();
    chat.deliver(&token, key, HELLO);
    chat.cluster.wait_until_whole();
    assert_eq!(chat.messages().len(), 8);
    chat.assert_secret(&token);
}

fn build_log(lines: usize) -> String {
    (0..lines).map(|number| format!("step {number} has passed\n")).collect::<String>()
        + "the last step has FAILED"
}

#[test]
fn a_long_text_is_one_message_with_both_ends_and_a_file_however_often_it_is_sent() {
    let mut chat = Chat::on(cluster_with(&[]), &[]);
    let (token, _) = chat.hook();
    for (before, lines) in [650, 30_000].into_iter().enumerate() {
        let (log, key) = (build_log(lines), format!("idempotency-key: {lines}\r\n"));
        for _ in 0..2 {
            chat.deliver(&token, &key, &json!({ "text": log }).to_string());
        }
        let other = json!({ "text": log.replace("step 300 ", "step 003 ") }).to_string();
        assert_refused(&chat.post(&token, &key, &other), 422, "Idempotency-Key");
        let messages = chat.messages();
        assert_eq!(messages.len(), before + 1);
        let (text, file) = (messages[before]["message"].as_str().unwrap(), &messages[before]["files"][0]);
        assert!(text.starts_with("step 0 ") && text.contains("[…]") && text.ends_with("FAILED"), "{text}");
        let stored = chat.gateway.download(chat.session.as_str().unwrap(), file["id"].as_str().unwrap(), &[]);
        assert!(stored.bytes == log.as_bytes(), "{} bytes", stored.bytes.len());
    }
}

#[test]
fn without_room_for_a_file_a_long_text_arrives_in_parts_or_is_refused() {
    for limit in ["--max-file-size=0", "--chat-file-quota=1000"] {
        let mut chat = Chat::on(cluster_with(&[limit]), &[]);
        let (token, _) = chat.hook();
        for _ in 0..2 {
            chat.deliver(&token, "idempotency-key: 1\r\n", &json!({ "text": build_log(1000) }).to_string());
        }
        let too_long = json!({ "text": build_log(30_000) }).to_string();
        assert_refused(&chat.post(&token, "", &too_long), 413, "Nothing was posted");
        let parts: Vec<_> =
            chat.messages().iter().map(|it| it["message"].as_str().unwrap().to_owned()).collect();
        assert_eq!(parts.join("\n"), build_log(1000), "{limit}");
        chat.deliver(&token, "", &format!(r#"{{"text": "one"}} {{"text": "{} two"}}"#, "x".repeat(1000)));
        assert!(chat.messages().last().unwrap()["message"].as_str().unwrap().contains("x two"), "{limit}");
    }
}

#[test]
fn any_form_arrives_and_quoted_names_call_nobody() {
    let mut chat = Chat::start(&[]);
    let (token, _) = chat.hook();
    let form = "--x\r\ncontent-disposition: form-data; name=\"text\"\r\n\r\nolá\r\n--x--\r\n";
    chat.deliver(&token, "content-type: multipart/form-data; boundary=x\r\n", form);
    chat.deliver(&token, "content-type: application/json; charset=koi8-r\r\n", b"{\"text\": \"\xc4\n\xc1\"}");
    // One stored block.
    chat.deliver(&token, "content-encoding: deflate\r\n", b"\x01\x08\x00\xf7\xfftext=zip");
    chat.deliver(&token, "content-encoding: utf-8\r\n", HELLO);
    chat.deliver(&format!("{token}?payload=%7B%22text%22:1%7D"), "", "");
    let texts: Vec<_> = chat.messages().iter().map(|it| it["message"].clone()).collect();
    assert_eq!(texts, ["olá", "д\nа", "zip", "hello", "1"]);

    for (text, calls) in [("@all @ana", false), ("<!channel> <@ana>", true)] {
        chat.deliver(&token, "", &json!({ "attachments": [{ "text": text }] }).to_string());
        let last = chat.messages().pop().expect("it is stored");
        assert_eq!((last["mentions_all"] == true, last["mentions"][0] == "ana"), (calls, calls), "{last}");
    }
}

#[test]
fn each_refusal_names_its_cause() {
    let mut chat = Chat::start(&["--requests-per-token=4"]);
    let ((token, _), (revoked, id), (flooding, _)) = (chat.hook(), chat.hook(), chat.hook());
    assert_refused(&chat.post(&token, "", "{\"text\": "), 400, "JSON");
    assert_refused(&chat.post(&token, "", "{}"), 400, "no text");
    assert_refused(&chat.post(&token, "accept-language: pt-BR\r\n", "{}"), 400, "não tem texto");
    assert_refused(&chat.post(&token, "content-encoding: gzip\r\n", "broken"), 415, "Content-Encoding");
    let long = |bytes| json!({ "text": "a".repeat(bytes) }).to_string();
    assert_refused(&chat.post(&token, "", &long(4 << 20)), 413, "1 MiB");
    chat.deliver(&format!("{token}/?from=test"), "", &long(1_000_000));
    let answer = send(chat.gateway.port(), &format!("GET /hooks/{token}"), "", b"");
    assert_refused(&answer, 405, "POST");
    assert!(answer.head.contains("allow: POST"));

    chat.deliver(&revoked, "", HELLO);
    chat.ask("revoke_token", json!({ "id": id }));
    let personal = chat.ask("token", json!({ "name": "laptop" }))["token"].clone();
    let unknown = format!("hook_{}", "0".repeat(40));
    for wrong in [&revoked, &unknown, &token[..44], "", "%ff", personal.as_str().expect("a text")] {
        assert_refused(&chat.post(wrong, "", HELLO), 404, "token");
    }

    let flood = |token: &str, headers: &str, usual: u16| {
        let mut answers = (0..10_000).map(|_| chat.post(token, headers, "{}"));
        answers.find(|answer| answer.status != usual).expect("there is a limit")
    };
    assert_refused(&flood(&flooding, "", 400), 429, "Too many requests");
    assert_refused(&flood(&flooding, "user-agent: Alertmanager/0.25.0\r\n", 400), 503, "Too many requests");
    let (unused, _) = chat.hook();
    let refusal = (0..10_000).map(|_| chat.post("guess", "", HELLO)).find(|answer| answer.status != 404);
    assert_refused(&refusal.expect("there is a limit"), 429, "wrong tokens");
    chat.deliver(&unused, "", HELLO);

    chat.ask("archive", json!({ "channel": "alerts" }));
    assert_refused(&chat.post(&token, "", HELLO), 410, "archived");
    chat.ask("delete_channel", json!({ "channel": "alerts" }));
    let answer = until("the flood is forgotten", PATIENCE, || {
        Some(chat.post(&token, "", HELLO)).filter(|it| it.status != 429)
    });
    assert_refused(&answer, 404, "deleted");
    for token in [token, revoked] {
        chat.assert_secret(&token);
    }
}

/// A delivery of Alertmanager about one alert, which has ended if there is an `end`.
fn alert(start: &str, end: Option<&str>) -> String {
    let status = if end.is_some() { "resolved" } else { "firing" };
    let labels = json!({ "alertname": "DiskFull" });
    let alert = json!({
        "status": status, "labels": labels, "annotations": { "summary": "ask @ana or @channel" }, "fingerprint": "1",
        "startsAt": format!("2027-01-04T{start}:00Z"), "endsAt": end.map_or("0001-01-01T00:00:00Z".to_owned(), |end| format!("2027-01-04T{end}:00Z")),
    });
    json!({ "groupKey": "{}:{}", "receiver": "papo", "status": status, "groupLabels": labels, "alerts": [alert] }).to_string()
}

#[test]
fn an_alert_has_one_message_however_its_deliveries_race() {
    let mut chat = Chat::start(&[]);
    let (token, _) = chat.hook();
    let (firing, resolved) = (alert("09:00", None), alert("09:00", Some("09:05")));
    for bodies in [[&firing; 8], [&resolved, &firing].repeat(4).try_into().expect("there are eight")] {
        let port = chat.gateway.port();
        let post = |body: &str| send(port, &format!("POST /hooks/{token}"), "", body.as_bytes());
        std::thread::scope(|scope| {
            for body in bodies {
                scope.spawn(|| until("it gets `ok`", PATIENCE, || (post(body).status == 200).then_some(())));
            }
        });
    }
    chat.deliver(&token, "", &alert("09:10", None));
    let messages = chat.messages();
    let shown =
        messages.iter().map(|it| json!([it["color"], it["replies"], it["mentions"], it["mentions_all"]]));
    assert_eq!(
        Vec::from_iter(shown),
        [json!(["#2eb886", 2, null, null]), json!(["#d92d20", 1, null, null])],
        "{messages:#?}"
    );
}

#[test]
fn any_sender_can_use_a_key_and_learns_what_is_wrong_with_it() {
    let mut chat = Chat::start(&[]);
    let (token, id) = chat.hook();
    chat.messages();
    chat.ask("hook_settings", json!({ "id": id, "notify": ["ana"] }));
    let started = r#"{"key": "backup", "text": "Started"}"#;
    chat.deliver(&token, "idempotency-key: 1\r\n", started);
    chat.deliver(&token, "", "key=backup&state=firing&text=Failed");
    chat.deliver(&token, "idempotency-key: 1\r\n", started);
    chat.deliver(&token, "x-github-event: star\r\n", r#"{"action": "created"}"#);
    let [message] = &chat.messages()[..] else { panic!("a key has one message") };
    assert_eq!(message["message"], "Failed");
    let calls = chat.ask("activity", json!({}))["messages"].take();
    assert_eq!((&calls[0]["message"], &calls[1]), (&json!("Failed\n\n@ana"), &Value::Null));

    let long = json!({ "key": "backup", "text": build_log(1000) }).to_string();
    assert_refused(&chat.post(&token, "", &long), 413, "8 KiB");
    assert_refused(
        &chat.post(&token, "", r#"{"key": "backup", "state": "red", "text": "x"}"#),
        400,
        "`state`",
    );
    assert_refused(&chat.post(&token, "", r#"{"groupKey": "g", "alerts": []}"#), 400, "");
    chat.ask("archive", json!({ "channel": "alerts" }));
    assert_refused(&chat.post(&token, "", &alert("09:00", None)), 410, "archived");
    chat.assert_secret(&token);
}

#[test]
fn a_new_coordinator_posts_that_the_calls_have_stopped_and_that_they_are_back() {
    let mut chat = Chat::start(&[]);
    let (token, id) = chat.hook();
    assert_refused(&chat.post(&token, "", ""), 400, "no text");
    chat.ask("hook_settings", json!({ "id": id, "expect_every": 1 }));
    let coordinator = chat.cluster.coordinator();
    chat.cluster.process(&coordinator).kill9();
    let wait_for = |chat: &mut Chat, words: &[&str]| {
        until("the hook has posted", 2 * PATIENCE, || {
            let messages = chat.messages();
            let has = |(message, word): (&Value, &&str)| {
                message["message"].as_str().is_some_and(|text| text.contains(word))
            };
            (messages.len() >= words.len() && messages.iter().zip(words).all(has)).then_some(())
        });
    };
    wait_for(&mut chat, &["No calls"]);
    chat.deliver(&token, "", "");
    wait_for(&mut chat, &["Resolved", "are back"]);
}
