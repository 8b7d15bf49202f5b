//! The part of Slack's Web API that Papo has. `testing/interop/python/slack_sdks.py` tries Slack's own SDKs.

mod long_answers;

use std::thread;

use papo_kit::cluster::{ApiAnswer, Cluster, Gateway};
use serde_json::{Value, json};

use crate::api::small_cluster;

const MULTIPART: &str = "content-type: multipart/form-data; boundary=edge";

/// A chat in which Ana owns the channel `ops`, and a bot.
struct Chat {
    gateway: Gateway,
    ana: String,
    bot: String,
    cluster: Cluster,
}

impl Chat {
    fn start() -> Self {
        let cluster = small_cluster();
        let gateway = Gateway::start(&cluster, "gateway", &["--log-level=trace"]);
        let ana = gateway.session("ana");
        let bot = gateway.token(&ana, Some("deployer"));
        gateway.call(&ana, "channel", &json!({ "channel": "ops" })).ok();
        Self { gateway, ana, bot, cluster }
    }

    #[track_caller]
    fn ask(&self, service: &str, data: &Value) -> Value {
        self.gateway.call(&self.ana, service, data).ok()
    }

    #[track_caller]
    fn slack(&self, token: &str, method: &str, arguments: &Value) -> Value {
        let headers = [&format!("authorization: Bearer {token}"), "content-type: application/json"];
        self.gateway.send(&format!("POST /api/{method}"), &headers, arguments.to_string().as_bytes()).ok()
    }

    #[track_caller]
    fn done(&self, method: &str, arguments: &Value) -> Value {
        let answer = self.slack(&self.bot, method, arguments);
        assert_eq!(answer["ok"], true, "{answer}");
        answer
    }

    fn messages(&self) -> Vec<Value> {
        self.ask("messages", &json!({ "channel": "ops" }))["messages"].as_array().expect("a list").clone()
    }

    fn newest(&self) -> Value {
        self.messages().pop().expect("there is one")
    }

    /// Announces a file as Grafana does. Returns its id, and the request that takes its bytes.
    fn announce(&self, length: usize) -> (Value, String) {
        let request =
            format!("GET /api/files.getUploadURLExternal?filename=gr%C3%A1fico.txt&length={length}");
        let headers = [&format!("authorization: Bearer {}", self.bot), "host: chat.example.org"];
        let answer = self.gateway.send(&request, &headers, b"").ok();
        let path = answer["upload_url"].as_str().and_then(|url| url.strip_prefix("http://chat.example.org"));
        (answer["file_id"].clone(), format!("POST {}", path.expect("it has the host that was called")))
    }

    fn download(&self, file: &Value) -> ApiAnswer {
        self.gateway.download(&self.ana, file.as_str().expect("an id"), &[])
    }
}

#[test]
fn a_ts_names_one_message_for_replies_and_updates() {
    let chat = Chat::start();
    // At once, so that some are logged in one batch.
    thread::scope(|scope| {
        for number in 0..20 {
            let chat = &chat;
            scope.spawn(move || {
                let ts =
                    chat.done("chat.postMessage", &json!({ "channel": "ops", "text": "runs" }))["ts"].take();
                chat.done(
                    "chat.update",
                    &json!({ "channel": "ops", "ts": ts, "text": format!("done {number}") }),
                );
            });
        }
    });
    assert_eq!(chat.messages().iter().filter(|it| it["message"] != "runs").count(), 20);

    // Go's client sends its token in the form, also beside more than a request of Papo's may have.
    let attachments = format!(r#"[{{"color":"danger","text":"@all down","id":"{}"}}]"#, "1".repeat(70_000));
    let form = format!("attachments={attachments}&channel=%23OPS&thread_ts=&token={}", chat.bot);
    let [posted, again] = [(); 2].map(|()| {
        chat.gateway.send("POST /api/chat.postMessage", &["idempotency-key: 1"], form.as_bytes()).ok()
    });
    let (ts, root) = (&posted["ts"], chat.newest());
    assert_eq!((&again, chat.messages().len()), (&posted, 21));
    assert_eq!([&root["color"], &root["mentions_all"]], [&json!("#d00000"), &Value::Null]);

    chat.ask("rename", &json!({ "channel": "ops", "title": "operations" }));
    let reply =
        json!({ "channel": "operations", "thread_ts": ts, "reply_broadcast": true, "text": "<@ana> look" });
    assert_eq!(chat.done("chat.postMessage", &reply)["message"]["thread_ts"], *ts);
    assert_eq!([&chat.newest()["reply_to"], &chat.newest()["mentions"]], [&root["index"], &json!(["ana"])]);
    for (attachments, color) in [(Value::Null, json!("#d00000")), (json!([]), Value::Null)] {
        chat.done(
            "chat.update",
            &json!({ "channel": posted["channel"], "ts": ts, "text": "up", "attachments": attachments }),
        );
        assert_eq!(chat.messages()[20]["color"], color);
    }
    chat.done("chat.update", &json!({ "channel": "ops", "ts": ts, "attachments": [{ "color": "good" }] }));
    assert_eq!([&chat.messages()[20]["message"], &chat.messages()[20]["color"]], ["up", "#2eb886"]);

    chat.done("chat.delete", &json!({ "channel": "ops", "ts": ts }));
    assert_eq!(chat.done("chat.postMessage", &reply)["warning"], "thread_not_found");
    assert_eq!((chat.messages().len(), &chat.newest()["reply_to"]), (23, &Value::Null));

    let private = chat.done("chat.postMessage", &json!({ "channel": "@ana", "text": "your turn" }));
    chat.done(
        "reactions.add",
        &json!({ "channel": private["channel"], "timestamp": private["ts"], "name": "+1::skin-tone-3" }),
    );
    assert_eq!(
        chat.ask("messages", &json!({ "with": "deployer" }))["messages"][0]["reactions"],
        json!({ "👍🏼": ["deployer"] })
    );
}

#[test]
fn rights_and_limits_are_papos_and_errors_are_slacks() {
    let chat = Chat::start();
    chat.ask("channel", &json!({ "channel": "secret", "private": true }));
    chat.ask("channel", &json!({ "channel": "old" }));
    chat.ask("archive", &json!({ "channel": "old" }));
    let [hers, secret] = ["ops", "secret"].map(|channel| {
        chat.slack(&chat.ana, "chat.postMessage", &json!({ "channel": channel, "text": "mine" }))["ts"].take()
    });
    for (method, arguments, error) in [
        ("rtm.connect", json!({}), "unknown_method"),
        ("chat.postMessage", json!({ "text": "x" }), "invalid_arguments"),
        ("chat.postMessage", json!({ "channel": "ops" }), "no_text"),
        ("chat.postMessage", json!({ "channel": "secret", "text": "x" }), "channel_not_found"),
        ("chat.postMessage", json!({ "channel": "@nobody", "text": "x" }), "channel_not_found"),
        ("chat.postMessage", json!({ "channel": "old", "text": "x" }), "is_archived"),
        ("chat.postMessage", json!({ "channel": "ops", "text": "x".repeat(1 << 20) }), "msg_too_long"),
        ("chat.update", json!({ "channel": "ops", "ts": hers, "text": "x" }), "cant_update_message"),
        ("chat.delete", json!({ "channel": "ops", "ts": hers }), "cant_delete_message"),
        ("chat.delete", json!({ "channel": "old", "ts": hers }), "message_not_found"),
        ("chat.delete", json!({ "channel": "ops", "ts": "soon" }), "message_not_found"),
        ("reactions.add", json!({ "channel": "ops", "timestamp": secret, "name": "x" }), "message_not_found"),
        (
            "reactions.add",
            json!({ "channel": "ops", "timestamp": hers, "name": "no_such_one" }),
            "invalid_name",
        ),
        (
            "files.getUploadURLExternal",
            json!({ "filename": "a", "length": 1_u64 << 40 }),
            "file_upload_size_restricted",
        ),
        ("files.completeUploadExternal", json!({ "files": [{ "id": "F123" }] }), "file_not_found"),
    ] {
        let answer = chat.slack(&chat.bot, method, &arguments);
        assert_eq!([&answer["ok"], &answer["error"]], [&json!(false), &json!(error)], "{method}: {answer}");
    }
    let hook = chat.ask("hook", &json!({ "channel": "ops", "name": "monitor" }))["token"].take();
    for token in ["xoxb-1234", hook.as_str().expect("a token")] {
        for method in ["auth.test", "chat.postMessage"] {
            assert_eq!(
                chat.slack(token, method, &json!({ "channel": "ops", "text": "x" }))["error"],
                "invalid_auth"
            );
        }
    }
    let cookie = format!("cookie: {}", chat.gateway.register("caio"));
    let request = format!("GET /api/chat.postMessage?channel=ops&text=x&token={}", chat.bot);
    assert_eq!(chat.gateway.send(&request, &[&cookie], b"").ok()["error"], "not_authed");
    assert_eq!((chat.messages().len(), &chat.newest()["message"]), (1, &json!("mine")));

    let strict = Gateway::start(&chat.cluster, "strict", &["--requests-per-token=1"]);
    let form = format!("token={}", chat.bot);
    let mut answers = (0..100).map(|_| strict.send("POST /api/auth.test", &[], form.as_bytes()));
    let limited = answers.find(|answer| answer.status == 429).expect("there is a limit");
    assert_eq!((limited.header("retry-after"), &limited.body["error"]), (Some("1"), &json!("ratelimited")));
}

#[test]
fn an_upload_needs_only_its_address_and_is_shared_by_a_channel_or_a_link() {
    let chat = Chat::start();
    let content = "\r\n--edg".repeat(80_000);
    let (file, request) = chat.announce(content.len());
    let complete =
        json!({ "files": [{ "id": file }], "channel_id": "ops", "thread_ts": "", "initial_comment": "" });
    assert_eq!(chat.slack(&chat.bot, "files.completeUploadExternal", &complete)["error"], "incomplete_file");
    let part = |head: &str, text: &str| {
        format!("--edge\r\ncontent-disposition: form-data; {head}\r\n\r\n{text}\r\n")
    };
    let (title, bytes) =
        (part("name=\"title\"", "a graph"), part("name=\"filename\"; filename=\"a\"", &content));
    for broken in [format!("{title}--edge--"), format!("{title}{}", &bytes[..300_000])] {
        assert_eq!(chat.gateway.send(&request, &[MULTIPART], broken.as_bytes()).status, 400);
    }
    assert_eq!(chat.gateway.send(&request, &[], b"too short").status, 400);
    assert_eq!(chat.gateway.send(&format!("{request}AAAA"), &[], b"x").status, 404);
    chat.gateway.send(&request, &[MULTIPART], format!("{title}{bytes}--edge--\r\n").as_bytes()).ok();
    let [sent, again] = [(); 2].map(|()| chat.done("files.completeUploadExternal", &complete));
    assert_eq!((sent, chat.messages().len()), (again, 1));
    assert_eq!(chat.newest()["files"][0]["name"], "gráfico.txt");
    assert!(chat.download(&file).bytes == content.as_bytes());

    // Robusta names no channel, and links the file in a text that its blocks replace.
    let (file, request) = chat.announce(3);
    assert_eq!(
        [b"log", b"log", b"lie"].map(|bytes| chat.gateway.send(&request, &[], bytes).status == 200),
        [true, true, false]
    );
    let link = chat.done("files.completeUploadExternal", &json!({ "files": [{ "id": file }] }))["files"][0]["permalink"].take();
    assert_eq!(chat.download(&file).status, 404);
    let blocks = json!([{ "type": "section", "text": { "type": "mrkdwn", "text": "crashed" } }]);
    let post = json!({ "channel": "ops", "text": format!("<{} | log>", link.as_str().expect("a text")), "blocks": blocks });
    chat.done("chat.postMessage", &post);
    assert_eq!(chat.download(&file).bytes, b"log");
    assert_eq!(chat.done("chat.postMessage", &post)["warning"], "files_not_attached");

    let (_, request) = chat.announce(3);
    let tokens = chat.ask("tokens", &json!({}));
    chat.ask("revoke_token", &json!({ "id": tokens["tokens"][0]["id"] }));
    assert_eq!(chat.gateway.send(&request, &[], b"log").status, 401);
    let log = std::fs::read_to_string(chat.cluster.folder().join("gateway.log")).expect("it has one");
    assert!(!log.contains(&chat.bot) && !log.contains("/api/upload/") && !request.contains(&chat.bot));
}

#[test]
fn a_file_tells_where_it_is_shared_until_it_is_deleted() {
    let chat = Chat::start();
    let (file, upload) = chat.announce(2);
    assert_eq!(chat.gateway.send(&upload, &[], b"oi").status, 200);
    let sent =
        chat.done("files.completeUploadExternal", &json!({ "files": [{ "id": file }], "channel_id": "ops" }));
    let named = json!({ "file": file });
    let info = chat.done("files.info", &named)["file"].take();
    assert_eq!(info["mimetype"], "text/plain");
    assert_eq!(info["shares"]["public"]["ops"][0]["ts"], sent["ts"]);
    assert_eq!(chat.slack(&chat.gateway.session("bia"), "files.delete", &named)["error"], "cant_delete_file");
    chat.done("files.delete", &named);
    assert_eq!(chat.slack(&chat.bot, "files.info", &named)["error"], "file_not_found");
}

#[test]
fn a_rota_replaces_whom_it_has_put_behind_a_handle() {
    let chat = Chat::start();
    let [bia, _] = ["bia", "caio"].map(|user| chat.gateway.session(user));
    chat.ask("join", &json!({ "channel": "ops" }));
    chat.ask("handle", &json!({ "channel": "ops", "handle": "oncall" }));
    let update = |users: Value| {
        chat.slack(&chat.bot, "usergroups.users.update", &json!({ "usergroup": "oncall", "users": users }))
    };
    assert_eq!(update("bia".into())["error"], "permission_denied");
    chat.ask("transfer", &json!({ "channel": "ops", "user": "deployer" }));
    assert_eq!(update("bia,ana".into())["usergroup"]["users"], json!(["ana", "bia"]));
    assert_eq!(update("caio,nobody".into())["error"], "invalid_users");
    assert_eq!(
        update(json!(["caio"]))["usergroup"]["users"],
        json!(["ana", "caio"]),
        "Ana had joined by herself"
    );
    assert_eq!(update("bia".into())["usergroup"]["users"], json!(["ana", "bia"]), "nobody is banned");
    chat.gateway.call(&bia, "leave", &json!({ "channel": "ops" })).ok();
    assert_eq!(update("bia".into())["usergroup"]["users"], json!(["ana", "bia"]), "it is her turn");
    chat.gateway.call(&chat.bot, "remove", &json!({ "channel": "ops", "user": "caio" })).ok();
    assert_eq!(update("caio".into())["error"], "invalid_users");
    let kept = chat.slack(&chat.bot, "usergroups.users.list", &json!({ "usergroup": "oncall" }));
    assert_eq!(kept["users"], json!(["ana", "bia"]), "the handle still calls somebody");
}
