//! Files through a gateway's HTTP routes.

use std::io::{Read, Write};
use std::net::TcpStream;
use std::thread;

use papo_kit::cluster::{ApiAnswer, Cluster, Gateway, PATIENCE, Shape, local};
use papo_kit::{PlainClient, until};
use papo_protocol::CHUNK_BYTES;
use serde_json::{Value, json};

use crate::api::small_cluster;

const PART: usize = 512 * 1024;
pub(crate) const PICTURE: &[u8] = b"GIF89a\x02\0\x01\0\0\0\0,\0\0\0\0\x02\0\x01\0\0\x02\x02D\x01\0;";

/// Bytes in which no two chunks are alike.
fn content(length: usize) -> Vec<u8> {
    let pattern: Vec<u8> = (0..251).collect();
    let mut bytes = pattern.repeat(length.div_ceil(pattern.len()));
    bytes.truncate(length);
    bytes
}

/// Like [`small_cluster`], with further arguments for its servidor.
pub(crate) fn cluster_with(arguments: &[&str]) -> Cluster {
    let shape = Shape { servidores: 1, brokers: 1, proxies: 1, ..Shape::default() };
    let mut cluster = Cluster::lay_out(shape, &std::env::temp_dir(), &|_, _, port| local(port));
    let arguments: Vec<_> = arguments.iter().map(|&argument| argument.to_owned()).collect();
    cluster.process("servidor-1").add_arguments(&arguments);
    cluster.start_all();
    cluster.wait_until_whole();
    cluster
}

fn bearer(session: &str) -> String {
    format!("authorization: Bearer {session}")
}

#[track_caller]
fn id(answer: ApiAnswer) -> String {
    answer.ok()["file"].as_str().expect("an upload has an id").to_owned()
}

fn put(gateway: &Gateway, session: &str, file: &str, offset: usize, bytes: &[u8]) -> ApiAnswer {
    gateway.send(&format!("PUT /api/v1/files/{file}?offset={offset}"), &[&bearer(session)], bytes)
}

/// Sends the head of an upload of this length.
fn begin(gateway: &Gateway, session: &str, length: usize, more: &[&str]) -> TcpStream {
    let (bearer, length) = (bearer(session), format!("content-length: {length}"));
    let headers = [&[bearer.as_str(), &length, "connection: close"], more].concat();
    gateway.send_head("POST /api/v1/files?name=f HTTP/1.1", &headers)
}

/// Uploads without announcing the size, and sends everything before it reads.
fn upload_chunked(gateway: &Gateway, session: &str, bytes: &[u8]) -> ApiAnswer {
    let headers = [&bearer(session), "transfer-encoding: chunked", "connection: close"];
    let mut stream = gateway.send_head("POST /api/v1/files?name=f HTTP/1.1", &headers);
    for piece in bytes.chunks(100_000).chain([&[][..]]) {
        let size = format!("{:x}\r\n", piece.len());
        stream.write_all(&[size.as_bytes(), piece, b"\r\n"].concat()).expect("it reads");
    }
    ApiAnswer::read_from(stream)
}

fn used(gateway: &Gateway, session: &str) -> usize {
    gateway.call(session, "storage", &json!({})).ok()["account_used"].as_u64().expect("a number") as usize
}

#[track_caller]
fn assert_has(gateway: &Gateway, session: &str, file: &str, bytes: &[u8]) {
    let answer = gateway.download(session, file, &[]);
    assert_eq!((answer.status, answer.bytes.len()), (200, bytes.len()), "{}", answer.body);
    assert!(answer.bytes == bytes, "the bytes differ");
}

#[track_caller]
fn assert_refused(answer: &ApiAnswer, refusal: (u16, &str), words: &str) {
    assert_eq!(answer.refusal(), refusal, "{}", answer.body);
    assert!(answer.body["description"].as_str().is_some_and(|it| it.contains(words)), "{}", answer.body);
}

#[test]
fn files_of_any_length_come_back_unchanged_whole_or_in_ranges() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    for length in [0, 1, CHUNK_BYTES, 6 * CHUNK_BYTES + 1] {
        let bytes = content(length);
        for answer in [gateway.upload(&ana, "f", &bytes), upload_chunked(&gateway, &ana, &bytes)] {
            assert_eq!([&answer.body["size"], &answer.body["complete"]], [&json!(length), &json!(true)]);
            assert_has(&gateway, &ana, &id(answer), &bytes);
        }
    }

    // More chunks than a download fetches ahead.
    let size = 20 * CHUNK_BYTES + 7;
    let bytes = content(size);
    let file = id(gateway.upload(&ana, "f", &bytes));
    let across = format!("{}-{}", CHUNK_BYTES - 3, 2 * CHUNK_BYTES);
    for (range, first, last) in [
        ("0-1", 0, 1),
        (&across, CHUNK_BYTES - 3, 2 * CHUNK_BYTES),
        ("-9", size - 9, size - 1),
        ("5-", 5, size - 1),
    ] {
        let answer = gateway.download(&ana, &file, &[&format!("range: bytes={range}")]);
        let expected = format!("bytes {first}-{last}/{size}");
        assert_eq!((answer.status, answer.header("content-range")), (206, Some(expected.as_str())));
        assert!(answer.bytes == bytes[first..=last], "{range}");
    }
    let beyond = gateway.download(&ana, &file, &[&format!("range: bytes={size}-")]);
    assert_eq!((beyond.status, beyond.header("content-range")), (416, Some(&*format!("bytes */{size}"))));
    let head = gateway.send(&format!("HEAD /api/v1/files/{file}"), &[&bearer(&ana)], b"");
    assert_eq!((head.header("content-length"), head.bytes.len()), (Some(&*size.to_string()), 0));
    let known = format!("if-none-match: {}", head.header("etag").expect("it has one"));
    assert_eq!(gateway.download(&ana, &file, &[&known]).status, 304);
    assert_eq!(gateway.download(&gateway.session("bia"), &file, &[&known]).status, 404);
}

#[test]
fn only_those_who_may_read_the_message_get_its_file() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let people = ["ana", "bia", "caio"].map(|name| gateway.session(name));
    let [ana, bia, _] = &people;
    let statuses = |file: &str| people.each_ref().map(|session| gateway.download(session, file, &[]).status);
    let [secret, private, avatar] = [(); 3].map(|()| id(gateway.upload(ana, "a.gif", PICTURE)));
    assert_eq!(statuses(&secret), [200, 404, 404]);
    assert_eq!(gateway.call(bia, "file", &json!({ "file": secret, "backup": true })).status, 403);
    assert_eq!(put(&gateway, bia, &secret, 0, PICTURE).refusal(), (404, "no_such_file"));
    assert_eq!(gateway.call(bia, "message", &json!({ "dst": "bia", "files": [secret] })).status, 404);

    let member = json!({ "channel": "sigilo", "user": "bia" });
    gateway.call(ana, "channel", &json!({ "channel": "sigilo", "private": true })).ok();
    gateway.call(ana, "invite", &member).ok();
    let sent = gateway.call(ana, "publish", &json!({ "channel": "sigilo", "files": [secret] })).ok();
    assert_eq!(statuses(&secret), [200, 200, 404]);
    gateway.call(ana, "remove", &member).ok();
    assert_eq!(statuses(&secret), [200, 404, 404]);
    gateway.call(ana, "delete", &json!({ "target": sent["index"] })).ok();
    assert_eq!(statuses(&secret), [404; 3]);

    gateway.call(ana, "message", &json!({ "dst": "caio", "files": [private] })).ok();
    assert_eq!(statuses(&private), [200, 404, 200]);
    gateway.call(ana, "avatar", &json!({ "file": avatar })).ok();
    assert_eq!(statuses(&avatar), [200; 3]);
    assert_eq!(gateway.send(&format!("GET /api/v1/files/{avatar}"), &[], b"").status, 401);
    assert_eq!(gateway.download("wrong", &avatar, &[]).status, 401);
    gateway.call(ana, "avatar", &json!({})).ok();
    for file in [&avatar, "0123456789abcdef", "..%2f..%2flog.db", ""] {
        assert_eq!(statuses(file), [404; 3], "{file}");
    }
}

#[test]
fn a_page_uses_its_cookie_and_its_pictures_leave_the_limits_of_messages_alone() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &["--requests-per-token=5"]);
    let own = gateway.register("ana");
    let cookie = format!("cookie: papo-other=v2.other%20rui; {own}");
    let post =
        |origin| gateway.send("POST /api/v1/files?name=a", &[&cookie, "host: localhost", origin], PICTURE);
    assert_eq!(post("origin: http://localhost:81").refusal(), (403, "denied"));
    let path = format!("GET /api/v1/files/{}", id(post("origin: http://localhost")));
    thread::scope(|scope| {
        for _ in 0..100 {
            scope.spawn(|| assert_eq!(gateway.send(&path, &[&cookie], b"").bytes, PICTURE));
        }
    });
    let session = own.split(['=', '%']).nth(1).expect("it begins with the token");
    gateway.call(session, "channel", &json!({ "channel": "geral" })).ok();
}

#[test]
fn only_pictures_are_shown_and_names_stay_text() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    let served = |name: &str, bytes: &[u8], query: &str| {
        let headers = [&bearer(&ana), "content-type: image/png"];
        let file = id(gateway.send(&format!("POST /api/v1/files?name={name}"), &headers, bytes));
        let answer = gateway.download(&ana, &format!("{file}{query}"), &[]);
        assert_eq!(answer.header("x-content-type-options"), Some("nosniff"));
        assert!(answer.header("content-security-policy").is_some_and(|it| it.starts_with("sandbox;")));
        ["content-type", "content-disposition"]
            .map(|name| answer.header(name).expect("it has one").to_owned())
    };
    let svg = br#"<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>"#;
    let html = b"<!doctype html><script>alert(1)</script>";
    for (name, bytes, query, media_type, kind) in [
        ("a.html", &html[..], "", "application/octet-stream", "attachment"),
        ("a.png", html, "", "application/octet-stream", "attachment"),
        ("a.svg", svg, "", "application/octet-stream", "attachment"),
        ("a.html", PICTURE, "", "image/gif", "inline"),
        ("a.gif", PICTURE, "?download", "image/gif", "attachment"),
    ] {
        let disposition = format!("{kind}; filename=\"{name}\"; filename*=UTF-8''{name}");
        assert_eq!(served(name, bytes, query), [media_type, &disposition]);
    }
    let [_, disposition] = served("..%2F%C3%A9%22%0D%0Aa:%20b", b"x", "");
    assert_eq!(
        disposition,
        "attachment; filename=\".._____a_ b\"; filename*=UTF-8''..%2F%C3%A9%22__a%3A%20b"
    );

    let bad = (400, "bad_request");
    assert_refused(&gateway.upload(&ana, "", b"x"), bad, "?name=");
    assert_refused(&gateway.upload(&ana, &"n".repeat(256), b"x"), bad, "name");
    let form = [&bearer(&ana), "content-type: multipart/form-data; boundary=x"];
    assert_refused(&gateway.send("POST /api/v1/files", &form, b"--x"), (415, "bad_request"), "--data-binary");
}

#[test]
fn a_refusal_comes_as_soon_as_the_size_is_known_and_names_the_limit() {
    let cluster =
        cluster_with(&["--max-file-size=1MiB", "--account-file-quota=1536KiB", "--chat-file-quota=2MiB"]);
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let [ana, bia, caio] = ["ana", "bia", "caio"].map(|name| gateway.session(name));
    let (too_large, most) = ((413, "file_too_large"), content(1 << 20));
    for more in [&["expect: 100-continue"][..], &[]] {
        let stream = begin(&gateway, &ana, most.len() + 1, more);
        let mut status = [0; 12];
        (&stream).read_exact(&mut status).expect("it answers before the body");
        assert_eq!(&status, b"HTTP/1.1 413");
    }
    // More than the connection's buffers hold.
    let huge = content(16 << 20);
    assert_refused(&gateway.upload(&ana, "f", &huge), too_large, "1 MiB");
    assert_refused(&upload_chunked(&gateway, &ana, &huge), too_large, "1 MiB");
    let start = json!({ "name": "f", "size": huge.len() });
    assert_refused(
        &gateway.call_with(&ana, "upload", &["accept-language: pt"], &start),
        too_large,
        "máximo é 1 MiB",
    );
    until("the refused upload is cancelled", PATIENCE, || (used(&gateway, &ana) == 0).then_some(()));

    let first = id(gateway.upload(&ana, "f", &most));
    assert_refused(&gateway.upload(&ana, "f", &most), (413, "account_quota"), "1.5 MiB; 1 MiB");
    gateway.upload(&bia, "f", &most).ok();
    assert_refused(&gateway.upload(&caio, "f", b"x"), (507, "chat_quota"), "2 MiB");
    gateway.call(&ana, "cancel_upload", &json!({ "file": first })).ok();
    gateway.upload(&caio, "f", b"x").ok();
}

#[test]
fn even_empty_files_are_refused_before_they_fill_the_memory() {
    let cluster = cluster_with(&["--memory-limit=4500"]);
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    let files = [(); 3].map(|()| id(gateway.upload(&ana, "f", b"")));
    assert_refused(&gateway.upload(&ana, "f", b""), (507, "too_many_files"), "memory");
    gateway.call(&ana, "cancel_upload", &json!({ "file": files[0] })).ok();
    gateway.upload(&ana, "f", b"").ok();
}

#[test]
fn an_upload_goes_on_at_another_gateway() {
    let cluster = small_cluster();
    let (one, other) = (Gateway::start(&cluster, "one", &[]), Gateway::start(&cluster, "other", &[]));
    let (ana, bytes) = (one.session("ana"), content(2 * PART + 5));
    let parts: Vec<_> = bytes.chunks(PART).collect();
    for size in [json!(bytes.len()), Value::Null] {
        let file = id(one.call(&ana, "upload", &json!({ "name": "f", "size": size })));
        for gateway in [&one, &other] {
            assert_eq!(
                put(gateway, &ana, &file, 0, parts[0]).ok(),
                json!({ "received": PART, "complete": false })
            );
        }
        let early = put(&other, &ana, &file, 2 * PART, parts[2]);
        assert_eq!((early.refusal(), &early.body["received"]), ((409, "wrong_offset"), &json!(PART)));
        assert_eq!(other.download(&ana, &file, &[]).refusal(), (409, "incomplete_file"));
        assert_eq!(put(&other, &ana, &file, 0, parts[1]).status, 422);
        assert_eq!(put(&other, &ana, &file, 7, parts[1]).status, 400);
        assert_eq!(put(&other, &ana, &file, PART, &bytes[PART..]).status, 413);
        put(&other, &ana, &file, PART, parts[1]).ok();
        for gateway in [&other, &one] {
            assert_eq!(put(gateway, &ana, &file, 2 * PART, parts[2]).ok()["complete"], true);
        }
        assert_has(&one, &ana, &file, &bytes);
    }

    let key = "idempotency-key: k";
    let start = one.call_with(&ana, "upload", &[key], &json!({ "name": "f", "size": bytes.len() }));
    let (file, mut broken) = (id(start), begin(&one, &ana, bytes.len(), &[key]));
    broken.write_all(&bytes[..PART + 9]).expect("it reads");
    let received = || one.call(&ana, "file", &json!({ "file": file })).ok()["received"].clone();
    until("the first part is stored", PATIENCE, || (received() == PART).then_some(()));
    drop(broken);
    let retry = |bytes: &[u8]| other.send("POST /api/v1/files?name=f", &[&bearer(&ana), key], bytes);
    assert_eq!(retry(&vec![0; bytes.len()]).refusal(), (422, "id_reused"));
    assert_eq!([id(retry(&bytes)), id(retry(&bytes))], [file.as_str(); 2]);
    assert_has(&one, &ana, &file, &bytes);
}

#[test]
fn an_upload_outlasts_its_coordinator_and_its_broker() {
    let mut cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let (ana, bytes) = (gateway.session("ana"), content(12 * CHUNK_BYTES));
    let mut stream = begin(&gateway, &ana, bytes.len(), &[]);
    let coordinator = cluster.coordinator();
    for (third, victim) in bytes.chunks(4 * CHUNK_BYTES).zip([&coordinator, "broker-1", "broker-2"]) {
        cluster.start_all();
        stream.write_all(third).expect("it reads");
        cluster.process(victim).kill9();
    }
    assert_has(&gateway, &ana, &id(ApiAnswer::read_from(stream)), &bytes);
}

#[test]
fn an_upload_outlasts_a_read_that_gets_no_answer() {
    let mut cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    let file = id(gateway.call(&ana, "upload", &json!({ "name": "f", "size": 2 })));
    cluster.process("broker-1").stop();
    // A part begins by reading how far its file is.
    let line = format!("PUT /api/v1/files/{file}?offset=0 HTTP/1.0");
    let mut part = gateway.send_head(&line, &[&bearer(&ana), "content-length: 2"]);
    part.write_all(b"oi").expect("it reads");
    let later_read = gateway.call_with(&ana, "file", &[], &json!({ "file": file }));
    assert_eq!(later_read.status, 503);
    cluster.process("broker-1").cont();
    assert_eq!(ApiAnswer::read_from(part).ok()["complete"], true);
    assert_has(&gateway, &ana, &file, b"oi");
}

#[test]
fn broken_and_stalled_transfers_end() {
    let cluster = small_cluster();
    let patient = Gateway::start(&cluster, "patient", &["--transfer-timeout=10m"]);
    let hasty = Gateway::start(&cluster, "hasty", &["--transfer-timeout=1s", "--connections=1"]);
    let (ana, bytes) = (patient.session("ana"), content(4 << 20));
    let wait_until_used = |is_used| {
        until("the quota follows", PATIENCE, || ((used(&patient, &ana) > 0) == is_used).then_some(()));
    };
    let mut broken = begin(&patient, &ana, bytes.len(), &[]);
    broken.write_all(&bytes[..PART]).expect("it reads");
    wait_until_used(true);
    drop(broken);
    wait_until_used(false);

    let is_free = || hasty.send("GET /version", &[], b"").status == 200;
    until("it has no connection", PATIENCE, || is_free().then_some(()));
    let stalled = until("it takes an upload", PATIENCE, || {
        Some(ApiAnswer::read_from(begin(&hasty, &ana, 9, &[]))).filter(|answer| answer.status != 503)
    });
    assert_refused(&stalled, (408, "bad_request"), "1 s");
    wait_until_used(false);

    let line = format!("GET /api/v1/files/{} HTTP/1.0", id(patient.upload(&ana, "f", &bytes)));
    let mut unread = until("it begins a download", PATIENCE, || {
        let (mut stream, mut status) = (hasty.send_head(&line, &[&bearer(&ana)]), [0; 12]);
        stream.read_exact(&mut status).expect("it answers");
        status.ends_with(b"200").then_some(stream)
    });
    until("its only connection is free again", PATIENCE, || is_free().then_some(()));
    assert!(unread.read_to_end(&mut Vec::new()).is_ok_and(|count| count < bytes.len()));
}

#[test]
fn readers_who_pause_hold_up_nobody_and_lose_nothing() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &["--transfer-timeout=10m"]);
    let (ana, bytes) = (gateway.session("ana"), content(4 * CHUNK_BYTES + 1));
    let file = id(gateway.upload(&ana, "f", &bytes));
    // More than the gateway has chunks for.
    let line = format!("GET /api/v1/files/{file} HTTP/1.0");
    let begin = || {
        let (stream, mut status) = (gateway.send_head(&line, &[&bearer(&ana)]), [0; 12]);
        stream.peek(&mut status).expect("it is answered");
        status.ends_with(b"200").then_some(stream)
    };
    let paused: Vec<_> = (0..40).map(|_| until("a download begins", PATIENCE, begin)).collect();
    assert_has(&gateway, &ana, &file, &bytes);
    for stream in paused {
        assert!(ApiAnswer::read_from(stream).bytes == bytes);
    }
}

#[test]
fn abandoned_uploads_expire() {
    let cluster = cluster_with(&["--upload-expiry=2s"]);
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    let sent = until("a file is sent in time", PATIENCE, || {
        let file = gateway.upload(&ana, "f", b"sent").body["file"].as_str()?.to_owned();
        (gateway.call(&ana, "message", &json!({ "dst": "ana", "files": [file] })).status == 200)
            .then_some(file)
    });
    let abandoned = id(gateway.call(&ana, "upload", &json!({ "name": "f", "size": PART })));
    until("it expires", PATIENCE, || (gateway.download(&ana, &abandoned, &[]).status == 404).then_some(()));
    assert_eq!(used(&gateway, &ana), 4);
    assert_has(&gateway, &ana, &sent, b"sent");
}

#[test]
fn plain_clients_see_a_name_and_a_link() {
    let cluster = cluster_with(&["--page-url=https://chat.example"]);
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let (ana, cookie) = (gateway.session("ana"), gateway.register("bia"));
    gateway.call(&ana, "channel", &json!({ "channel": "geral" })).ok();
    gateway.call(&ana, "join", &json!({ "channel": "geral" })).ok();
    let mut events = gateway.events(&ana, None).expect("it opens");
    let mut page = gateway.open(&cookie, &Value::Null);
    page.say(&json!({ "service": "join", "channel": "geral" }));
    page.event("answer");
    let file = id(gateway.upload(&ana, "mapa.gif", PICTURE));
    gateway.call(&ana, "publish", &json!({ "channel": "geral", "message": "veja", "files": [file] })).ok();

    let url = format!("https://chat.example/api/v1/files/{file}");
    let files = json!([{ "id": file, "name": "mapa.gif", "size": PICTURE.len(), "type": "image/gif", "width": 2, "height": 1, "url": url }]);
    let (shown, streamed) = (page.event("message"), events.event("message"));
    assert_eq!([&shown["text"], &shown["files"]], [&json!("veja"), &files]);
    assert_eq!([&streamed["caption"], &streamed["files"]], [&json!("veja"), &files]);

    let last = json!({ "service": "history", "channel": "geral", "limit": 1 });
    let plain = PlainClient::new(cluster.port("broker-1")).settle("history", &last).data;
    let text = plain["messages"][0]["message"].as_str().expect("a text");
    assert!(
        text.starts_with("veja\n") && text.contains("mapa.gif") && text.matches(&url).count() == 1,
        "{text}"
    );
}
