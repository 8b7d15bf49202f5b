//! The download of an account's data. Python's `zipfile` reads it.

use std::collections::BTreeMap;
use std::io::Read;
use std::process::Command;

use papo_kit::cluster::Gateway;
use papo_protocol::CHUNK_BYTES;
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::operators::operate;

/// Returns the text of each entry, or `None` if it is no valid zip file.
fn unzip(bytes: &[u8]) -> Option<BTreeMap<String, String>> {
    let script = "import json, sys, zipfile\n\
                  archive = zipfile.ZipFile(sys.argv[1])\n\
                  print(json.dumps({name: archive.read(name).decode() for name in archive.namelist()}))";
    let file = tempfile::NamedTempFile::new().expect("there is room");
    std::fs::write(&file, bytes).expect("there is room");
    let output =
        Command::new("python3").args(["-c", script]).arg(file.path()).output().expect("there is Python");
    serde_json::from_slice(&output.stdout).ok()
}

fn lines(text: &str) -> Value {
    text.lines().map(|line| serde_json::from_str::<Value>(line).expect("JSON")).collect()
}

fn column(rows: &Value, key: &str) -> Vec<Value> {
    rows.as_array().expect("a list").iter().map(|row| row[key].clone()).collect()
}

#[test]
fn people_download_what_is_theirs_and_nothing_else() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let (cookie, ana, bia) = (gateway.register("ana"), gateway.session("ana"), gateway.session("bia"));
    let token = gateway.token(&ana, None);
    operate(&cluster, &["role", "ana", "admin"]).expect("an operator may");
    let call = |bearer: &str, service, keys: Value| gateway.call(bearer, service, &keys).ok()["index"].take();
    let say =
        |bearer: &str, text: &str| call(bearer, "publish", json!({ "channel": "geral", "message": text }));
    for (user, channel) in [("ana", "geral"), ("bia", "alheio")] {
        call(&bia, "channel", json!({ "channel": channel }));
        call(&ana, "email", json!({ "user": user, "email": format!("{channel}@example.org") }));
    }
    call(&ana, "join", json!({ "channel": "geral" }));
    call(&ana, "notify", json!({ "channel": "geral", "level": "all" }));
    say(&bia, "alheio");
    call(&ana, "save", json!({ "target": say(&bia, "guardada") }));
    call(&ana, "delete", json!({ "target": say(&ana, "apagada") }));
    call(&ana, "edit", json!({ "target": say(&ana, "rascunho"), "message": "corrigida" }));
    // More than a page.
    let many: Vec<_> = (0..210).map(|number| format!("{number}{}", "x".repeat(5000))).collect();
    let indices: Vec<_> = many.iter().map(|text| say(&ana, text)).collect();
    let contents = ["0123456".repeat(CHUNK_BYTES / 3), String::new()];
    let files = contents
        .each_ref()
        .map(|it| gateway.upload(&ana, "..%2Fp%C3%A3o.txt", it.as_bytes()).ok()["file"].take());
    call(&ana, "message", json!({ "dst": "bia", "message": "anexos", "files": files }));

    let get =
        |query: &str, header: &str| gateway.send(&format!("GET /api/v1/own_data{query}"), &[header], b"");
    let answer = get("", &format!("cookie: {cookie}"));
    assert!(
        answer.header("content-disposition").is_some_and(|it| it.contains("papo-ana.zip")),
        "{}",
        answer.body
    );
    let zip = unzip(&answer.bytes).expect("it is whole");
    let account: Value = serde_json::from_str(&zip["account.json"]).expect("JSON");
    assert_eq!(account["profile"]["email"], "geral@example.org");
    assert_eq!(column(&account["memberships"], "channel"), ["geral"]);
    assert_eq!(column(&account["preferences"]["conversations"], "level"), ["all"]);
    assert_eq!(column(&account["tokens"], "name"), ["teste"]);
    assert_eq!(column(&lines(&zip["saved.jsonl"]), "message"), ["guardada"]);
    let messages = lines(&zip["messages.jsonl"]);
    assert!(
        column(&messages, "message")
            == [vec!["corrigida".to_owned()], many, vec!["anexos".to_owned()]].concat()
    );
    for (at, (file, content)) in files.iter().zip(&contents).enumerate() {
        let path = format!("files/{}-.._pão.txt", file.as_str().expect("an id"));
        assert_eq!(messages[211]["files"][at]["path"], path);
        assert!(zip[&path] == *content, "{path}");
    }
    assert_eq!(zip.len(), 5, "{:?}", zip.keys());
    for word in ["alheio", "apagada", "rascunho", &token] {
        assert!(zip.values().all(|text| !text.contains(word)), "{word}");
    }

    call(&bia, "channel", json!({ "channel": "sigilo", "private": true }));
    call(&bia, "invite", json!({ "channel": "sigilo", "user": "ana" }));
    call(
        &ana,
        "publish",
        json!({ "channel": "sigilo", "files": [gateway.upload(&ana, "deixado", b"x").ok()["file"]] }),
    );
    call(&ana, "leave", json!({ "channel": "sigilo" }));
    let bearer = format!("authorization: Bearer {token}");
    let rest = unzip(&get(&format!("?after={}", indices[209]), &bearer).bytes).expect("it is whole");
    assert_eq!(column(&lines(&rest["messages.jsonl"]), "with"), [json!("bia"), Value::Null]);
    assert!(rest["missing-files.json"].contains("-deixado"));
    assert_eq!(get("?after=ontem", &bearer).refusal(), (400, "bad_request"));
    assert_eq!(get("", "authorization: Bearer none").refusal(), (401, "invalid_session"));

    // Only the last chunk goes, so the loss shows in the middle of the zip.
    let folder = cluster.data(&cluster.servidores()[0]).join("files/0");
    let mut chunks = std::fs::read_dir(folder).expect("a folder").flatten();
    let length = (contents[0].len() % CHUNK_BYTES) as u64;
    let last = chunks.find(|chunk| chunk.metadata().is_ok_and(|about| about.len() == length));
    std::fs::remove_file(last.expect("it is stored").path()).expect("it is removed");
    let lost = files[0].as_str().expect("an id");
    let rest = unzip(&get(&format!("?after={}", indices[209]), &bearer).bytes).expect("it is whole");
    assert!(rest["missing-files.json"].contains(lost));
    let answer = gateway.download(&ana, lost, &[]);
    assert_eq!((answer.refusal(), answer.header("cache-control")), ((410, "file_lost"), Some("no-store")));
}

#[test]
fn a_download_that_fails_midway_is_neither_a_whole_body_nor_a_zip_file() {
    let cluster = small_cluster();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = gateway.session("ana");
    // More than the sockets buffer, so that the gateway waits for its client.
    let file = gateway.upload(&ana, "f", &vec![b'x'; 16 << 20]).ok()["file"].take();
    gateway.call(&ana, "message", &json!({ "dst": "ana", "files": [file] })).ok();
    let sessions = [ana, gateway.session("ana")];
    for (session, version) in sessions.iter().zip(["1.0", "1.1"]) {
        let headers = [&format!("authorization: Bearer {session}"), "connection: close"];
        let mut stream = gateway.send_head(&format!("GET /api/v1/own_data HTTP/{version}"), &headers);
        let mut bytes = vec![0; 10_000];
        stream.read_exact(&mut bytes).expect("the file begins");
        gateway.call(session, "logout", &json!({})).ok();
        let _may_be_reset = stream.read_to_end(&mut bytes);
        assert!(!bytes.ends_with(b"\r\n0\r\n\r\n") && unzip(&bytes).is_none(), "HTTP/{version}");
    }
}
