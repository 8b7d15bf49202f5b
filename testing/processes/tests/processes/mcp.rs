//! Assistants at `/mcp`, and tokens that only read. `testing/mcp` tries the official client.

use papo_kit::cluster::{ApiAnswer, Gateway};
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::small_chat::{Chat, PASSWORD, text};

const READ_ONLY: (u16, &str) = (403, "read_only_token");

fn post(gateway: &Gateway, bearer: &str, body: &str) -> ApiAnswer {
    let headers = [&format!("authorization: Bearer {bearer}"), "host: chat.example"];
    gateway.send("POST /mcp", &headers, body.as_bytes())
}

fn tool_call(name: &str, arguments: &Value) -> String {
    let params = json!({"name": name, "arguments": arguments});
    json!({"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": params}).to_string()
}

/// Returns a tool's answer, or the text of its error.
#[track_caller]
fn tool(chat: &Chat, bearer: &str, name: &str, arguments: &Value) -> Result<Value, String> {
    let result = post(&chat.gateway, bearer, &tool_call(name, arguments)).ok()["result"].take();
    let shown = text(&result["content"][0]["text"]);
    if result["isError"] == true { Err(shown) } else { Ok(serde_json::from_str(&shown).expect("JSON")) }
}

#[track_caller]
fn read_token(chat: &Chat, session: &str) -> String {
    text(&chat.call(session, "read_token", &json!({"name": "assistente"}))["token"])
}

/// Sends a message with a file to a new channel, of which Ana is a member. Returns the reply, and the file's id.
fn mention_ana(chat: &Chat, ana: &str, author: &str) -> (Value, String) {
    chat.call(author, "channel", &json!({"channel": "geral"}));
    chat.call(ana, "join", &json!({"channel": "geral"}));
    let file = text(&chat.gateway.upload(author, "contas.txt", b"contas").ok()["file"]);
    (
        chat.call(
            author,
            "publish",
            &json!({"channel": "geral", "message": "@ana o plano", "files": [file]}),
        ),
        file,
    )
}

#[track_caller]
fn assert_ana_has_left_no_trace(chat: &Chat, ana: &str, observer: &str) {
    let unread = chat.call(ana, "unread", &json!({}));
    assert_eq!(unread["conversations"][0]["mentions"], 1, "{unread}");
    let online = chat.call(observer, "presence", &json!({"users": ["ana"]}));
    assert_eq!(online["online"], json!([]));
}

#[test]
fn an_assistant_reads_what_its_account_may_and_leaves_no_trace() {
    let chat = Chat::start();
    let (ana, bia) = (chat.administrator("ana"), chat.gateway.session("bia"));
    let (sent, file) = mention_ana(&chat, &ana, &bia);
    let url = format!("http://chat.example/#/m/{}", text(&sent["link"]));
    chat.call(&bia, "channel", &json!({"channel": "cofre", "private": true}));
    let secret = chat.call(&bia, "publish", &json!({"channel": "cofre", "message": "plano sigiloso"}));
    let deleted = chat.call(&bia, "publish", &json!({"channel": "geral", "message": "plano apagado"}));
    chat.call(&bia, "delete", &json!({"target": deleted["index"]}));
    chat.call(&ana, "channel", &json!({"channel": "obra"}));
    let link = chat.call(&ana, "invitation_link", &json!({"guest_of": ["obra"]}));
    let guest = chat.log_in("gil", "invitation", &text(&link["invitation"])).ok();
    let guest = read_token(&chat, &text(&guest["session"]));

    let reads = [
        ("search", json!({"query": "planos"}), "/messages/0/url", &*url),
        (
            "search",
            json!({"query": "qual plnao", "order": "relevance", "before": 0}),
            "/messages/0/url",
            &url,
        ),
        ("messages", json!({"channel": "geral"}), "/messages/0/url", &url),
        ("messages", json!({"channel": "#geral", "link": "", "limit": "5"}), "/messages/0/url", &url),
        ("messages", json!({"channel": "@bia"}), "/with", "bia"),
        ("messages", json!({"channel": "geral", "thread": sent["index"]}), "/root/url", &url),
        (
            "lookup",
            json!({"links": [secret["link"], deleted["link"], sent["link"]]}),
            "/messages/0/url",
            &url,
        ),
        (
            "activity",
            json!({}),
            "/messages/0/files/0/url",
            &format!("http://chat.example/api/v1/files/{file}"),
        ),
        ("unread", json!({}), "/conversations/0/channel", "geral"),
        ("directory", json!({}), "/channels/0/channel", "geral"),
        ("about", json!({"channel": "geral"}), "/channel", "geral"),
        ("people", json!({}), "/people/1/user", "bia"),
    ];
    let tokens = [read_token(&chat, &ana), chat.gateway.token(&ana, None)];
    for (name, mut arguments, pointer, expected) in reads {
        // No argument replaces the bearer.
        arguments["session"] = bia.as_str().into();
        for token in &tokens {
            let answer = tool(&chat, token, name, &arguments).expect(name);
            assert_eq!(answer.pointer(pointer), Some(&json!(expected)), "{name}: {answer}");
            assert!(
                ["cofre", "sigiloso", "apagado"].iter().all(|it| !answer.to_string().contains(it)),
                "{answer}"
            );
        }
        let shown = format!("{:?}", tool(&chat, &guest, name, &arguments));
        assert!(["geral", "plano", "bia"].iter().all(|it| !shown.contains(it)), "{name}: {shown}");
    }
    for token in &tokens {
        let refusal =
            tool(&chat, token, "messages", &json!({"channel": "cofre"})).expect_err("it is private");
        assert!(refusal.starts_with("no_such_channel: "), "{refusal}");
        for name in ["publish", "read", "presence"] {
            let call = tool_call(name, &json!({"channel": "geral", "message": "oi", "upto": sent["index"]}));
            assert!(
                text(&post(&chat.gateway, token, &call).body["error"]["message"]).contains("no such tool")
            );
        }
    }
    assert_ana_has_left_no_trace(&chat, &ana, &bia);
    chat.call(&ana, "remove", &json!({"user": "gil"}));
    assert_eq!(post(&chat.gateway, &guest, &tool_call("people", &json!({}))).status, 401);
}

#[test]
fn an_assistant_that_turns_short_pages_gets_every_long_message() {
    let chat = Chat::start();
    let (ana, bia) = (chat.gateway.session("ana"), chat.gateway.session("bia"));
    let long = json!({"dst": "ana", "message": format!("rastro {}", "会議".repeat(1300))});
    let sent: Vec<_> = (0..5).map(|_| chat.call(&bia, "message", &long)["index"].as_u64()).collect();
    for (name, mut arguments, cursor, key) in [
        ("search", json!({"query": "rastro"}), "/next", "before"),
        ("activity", json!({}), "/next", "before"),
        ("messages", json!({"with": "bia"}), "/messages/0/index", "before"),
        ("lookup", json!({"targets": sent}), "/rest", "targets"),
    ] {
        let mut read = Vec::new();
        loop {
            let page = tool(&chat, &ana, name, &arguments).expect(name);
            read.extend(
                page["messages"].as_array().expect("a list").iter().map(|message| message["index"].as_u64()),
            );
            assert!(page.to_string().len() <= 23_000 && read.len() <= sent.len(), "{name}: {read:?}");
            let Some(next) = page.pointer(cursor) else { break };
            arguments[key] = next.clone();
        }
        read.sort_unstable();
        assert_eq!(read, sent, "{name}");
    }
}

#[test]
fn bad_requests_get_their_cause_and_stay_out_of_the_log() {
    let cluster = small_cluster();
    let chat = Chat { gateway: Gateway::start(&cluster, "gateway", &["--log-level=trace"]), cluster };
    let token = read_token(&chat, &chat.gateway.session("ana"));
    let search = tool_call("search", &json!({"query": "confidencial", "limit": 5}));
    for (bearer, body, status, words) in [
        ("", &*search, 401, "Authorization: Bearer"),
        ("papo_0", r#"{"jsonrpc": "2.0", "id": 1, "method": "tools/list"}"#, 401, "not valid"),
        (&token, "", 400, "JSON-RPC"),
        (&token, "{", 400, "not valid JSON"),
        (&token, &format!("[{search}]"), 400, "JSON object"),
        (&token, &tool_call("lookup", &json!({"targets": vec![1; 500]})), 400, "too many values"),
        (&token, &" ".repeat(70_000), 413, "too large"),
    ] {
        let answer = post(&chat.gateway, bearer, body);
        assert!(
            answer.status == status && text(&answer.body["error"]["message"]).contains(words),
            "{answer:?}"
        );
        assert_eq!(answer.body.get("id"), None);
    }
    for (origin, status) in [
        ("https://other.example", 403),
        ("null", 403),
        ("http://localhost", 200),
        ("vscode-file://vscode-app", 200),
    ] {
        let headers =
            [&format!("authorization: Bearer {token}"), &format!("origin: {origin}"), "host: localhost"];
        assert_eq!(chat.gateway.send("POST /mcp", &headers, search.as_bytes()).status, status, "{origin}");
    }
    tool(&chat, &token, "people", &Value::Null).expect("it needs no arguments");
    assert_eq!(chat.gateway.send("GET /mcp/", &[&format!("authorization: Bearer {token}")], b"").status, 405);
    let missing = tool(&chat, &token, "about", &json!({})).expect_err("it names no channel");
    assert!(missing.contains("`channel` is missing"), "{missing}");
    let answer =
        tool(&chat, &token, "search", &json!({"query": "confidencial", "sort": "new"})).expect("it searches");
    assert!(text(&answer["warnings"][0]).contains("`sort` was ignored"));

    let deep = (0..120).fold(json!(1), |inner, _| json!({"a": inner}));
    let odd = [json!(null), json!(-1), json!(1e99), json!("\0"), json!([[]]), json!({}), deep];
    for pointer in ["/jsonrpc", "/id", "/method", "/params", "/params/name", "/params/arguments/query"] {
        for value in &odd {
            let mut body: Value = serde_json::from_str(&search).expect("JSON");
            *body.pointer_mut(pointer).expect(pointer) = value.clone();
            assert!(post(&chat.gateway, &token, &body.to_string()).status < 500, "{body}");
        }
    }
    let log = std::fs::read_to_string(chat.cluster.folder().join("gateway.log")).expect("it has one");
    assert!([&token, "confidencial", "rmcp"].iter().all(|it| !log.contains(it)), "{log}");

    let strict = Gateway::start(&chat.cluster, "strict", &["--requests-per-token=1"]);
    let limited = (0..2000).map(|_| post(&strict, &token, &search)).find(|answer| answer.status == 429);
    assert_eq!(limited.expect("it is limited").header("retry-after"), Some("1"));
}

#[test]
fn a_read_token_changes_nothing_by_any_route_even_after_a_restore() {
    let chat = Chat::start();
    let (ana, bia) = (chat.administrator("ana"), chat.gateway.session("bia"));
    let token = read_token(&chat, &ana);
    let mut stream = chat.gateway.events(&token, None).expect("it opens");
    stream.event("ready");
    let (sent, file) = mention_ana(&chat, &ana, &bia);
    assert_eq!(stream.event("message")["index"], sent["index"]);
    assert_eq!(chat.gateway.download(&token, &file, &[]).bytes, b"contas");
    assert_eq!(chat.call(&token, "login", &json!({}))["session"], token);

    let publish = json!({"channel": "geral", "message": "oi"});
    let mut broker = chat.cluster.plain_client("broker-1");
    for (service, mut keys) in [
        ("publish", publish.clone()),
        ("delete", json!({"target": sent["index"]})),
        ("read", json!({"channel": "geral", "upto": sent["index"]})),
        ("typing", json!({"channel": "geral"})),
        ("presence", json!({})),
        ("token", json!({"name": "outro"})),
        ("read_token", json!({"name": "outro"})),
        ("hook", json!({"channel": "geral", "name": "alertas"})),
        ("invitation", json!({})),
        ("invitation_link", json!({})),
        ("invitations", json!({})),
        ("password", json!({"new": "um outro segredo"})),
        ("logout", json!({"all": true})),
    ] {
        assert_eq!(chat.gateway.call(&token, service, &keys).refusal(), READ_ONLY, "{service}");
        keys["session"] = token.as_str().into();
        assert_eq!(broker.settle(service, &keys).reason(), READ_ONLY.1, "{service}");
    }
    let begun = text(&chat.call(&ana, "upload", &json!({"name": "a.txt", "size": 2}))["file"]);
    assert_other_routes_refuse(&chat.gateway, &token, &begun);
    assert_ana_has_left_no_trace(&chat, &ana, &bia);

    chat.operate("bot leitor");
    let of_bot = chat.operate("token leitor resumo --read-only");
    let restored = chat.restored();
    restored.assert_prints("tokens", "resumo (read-only)");
    for token in [&token, of_bot.trim()] {
        assert_eq!(restored.gateway.call(token, "publish", &publish).refusal(), READ_ONLY);
        let page = tool(&restored, token, "messages", &json!({"channel": "geral"})).expect("it reads");
        assert_eq!(page["messages"].as_array().map(Vec::len), Some(1), "{page}");
    }
}

/// `begun` is an upload of the token's account that waits for two bytes.
fn assert_other_routes_refuse(gateway: &Gateway, token: &str, begun: &str) {
    let cookie = format!("papo={token}%20ana");
    let (as_bearer, as_cookie) = (format!("authorization: Bearer {token}"), format!("cookie: {cookie}"));
    let send = |request: &str, proof: &str, body: &Value| {
        let headers = [proof, "host: localhost", "content-type: application/json"];
        gateway.send(request, &headers, body.to_string().as_bytes())
    };
    for (request, proof, body) in [
        ("POST /api/v1/files?name=a.txt", &as_bearer, json!({})),
        (&format!("PUT /api/v1/files/{begun}?offset=0"), &as_bearer, json!({})),
        ("POST /scim/v2/Users", &as_bearer, json!({"userName": "nova"})),
        ("POST /session/token", &as_cookie, json!({"name": "outro"})),
        ("PUT /session", &as_cookie, json!({"current": PASSWORD, "password": "um outro segredo"})),
        ("DELETE /session?all", &as_cookie, json!({})),
    ] {
        let answer = send(request, proof, &body);
        assert_eq!(answer.status, 403, "{request}: {answer:?}");
    }
    for method in ["chat.postMessage", "files.getUploadURLExternal"] {
        let keys = json!({"channel": "geral", "text": "oi", "filename": "a.txt", "length": 2});
        assert_eq!(send(&format!("POST /api/{method}"), &as_bearer, &keys).body["error"], READ_ONLY.1);
    }
    let renewed = send("GET /session", &as_cookie, &json!({}));
    assert!(renewed.header("set-cookie").is_some_and(|it| it.contains(token)), "{renewed:?}");
    let mut page = gateway.open(&cookie, &Value::Null);
    page.say(&json!({"service": "ranked_search", "query": "plano"}));
    assert!(page.event("ranked_search")["messages"].is_array());
    page.say(&json!({"service": "publish", "channel": "geral", "message": "oi"}));
    assert_eq!(page.event("answer")["reason"], READ_ONLY.1);
}
