//! One member meets their quotas on every way in, nobody else does, and an administrator undoes the flood.

use papo_kit::cluster::{ApiAnswer, PATIENCE, ProcessExit};
use papo_kit::until;
use serde_json::{Value, json};

use crate::files::cluster_with;
use crate::hooks::send;
use crate::small_chat::{Chat, text};

/// Returns the first refusal.
#[track_caller]
fn flood(chat: &Chat, bearer: &str, service: &str, keys: impl Fn(u32) -> Value) -> ApiAnswer {
    let mut answers = (0..90).map(|number| chat.gateway.call(bearer, service, &keys(number)));
    answers.find(|answer| answer.status != 200).expect("there is a limit")
}

#[test]
fn a_flood_ends_at_the_quotas_of_its_member_and_an_administrator_undoes_it() {
    let mut chat = Chat::on(cluster_with(&[
        "--account-disk-quota=64KiB",
        "--account-memory-quota=40KiB",
        "--snapshot-entries=8",
    ]));
    let (ana, eva) = (chat.administrator("ana"), chat.gateway.session("eva"));
    let first = json!({"channel": "geral", "request_id": "1"});
    chat.call(&eva, "channel", &first);
    let hook = text(&chat.call(&eva, "hook", &json!({"channel": "geral", "name": "alertas"}))["token"]);
    let long = json!({"channel": "geral", "message": "x".repeat(8000)});
    chat.call(&ana, "publish", &long);

    let private = |number| json!({"channel": format!("lixo{number}"), "private": true});
    assert_eq!(flood(&chat, &eva, "channel", private).refusal(), (409, "memory_quota"));
    assert_eq!(flood(&chat, &eva, "publish", |_| long.clone()).refusal(), (413, "disk_quota"));
    assert_eq!(chat.gateway.upload(&eva, "f", &[0; 8000]).refusal(), (413, "disk_quota"));
    let payload = json!({"channel": "geral", "text": "x".repeat(4000)}).to_string();
    assert_eq!(send(chat.gateway.port(), &format!("POST /hooks/{hook}"), "", payload.as_bytes()).status, 413);
    let headers = [&*format!("authorization: Bearer {eva}"), "content-type: application/json"];
    let slack = chat.gateway.send("POST /api/chat.postMessage", &headers, payload.as_bytes());
    assert_eq!(slack.body["error"], "storage_limit_reached");
    chat.call(&eva, "channel", &first);
    chat.call(&chat.gateway.session("nova"), "channel", &json!({"channel": "obras"}));

    let usage = chat.call(&eva, "storage", &json!({}))["usage"].take();
    assert_eq!(chat.cluster.process("servidor-1").terminate(), ProcessExit::Exited(0));
    chat.cluster.process("servidor-1").start();
    chat.cluster.wait_until_whole();
    let storage = chat.call(&ana, "storage", &json!({}));
    assert_eq!(storage["heaviest"][0], usage);
    assert_eq!(storage["limits"], json!({"disk": 64 << 10, "memory": 40 << 10}));

    for service in ["delete_messages", "delete_creations"] {
        chat.call(&ana, service, &json!({"user": "eva"}));
    }
    let left = until("it is undone", PATIENCE, || {
        Some(chat.call(&eva, "storage", &json!({}))["usage"].take()).filter(|it| it["clearing"].is_null())
    });
    assert_eq!([&left["disk"], &left["channels"], &left["bots"]], [0, 1, 0]);
    chat.call(&eva, "publish", &long);
    chat.call(&eva, "channel", &private(0));

    let backup = chat.export("backup");
    let restored = Chat::on(cluster_with(&["--account-disk-quota=1", "--account-memory-quota=1"]));
    restored.transfer(&["import", &backup]);
    assert_eq!(restored.audit("--action delete_creations")[0]["user"], "eva");
    let messages = restored.call(&restored.gateway.session("eva"), "messages", &json!({"channel": "geral"}));
    assert_eq!(
        messages["messages"].as_array().expect("a list").last().expect("one")["message"],
        long["message"]
    );
}

#[test]
fn beyond_the_allowance_of_writes_a_member_still_logs_in_and_deletes() {
    let chat = Chat::on(cluster_with(&["--account-write-quota=16KiB"]));
    let (bia, eva) = (chat.gateway.session("bia"), chat.gateway.session("eva"));
    chat.call(&bia, "channel", &json!({"channel": "geral"}));
    let hello = json!({"channel": "geral", "message": "oi"});
    let target = chat.call(&eva, "publish", &hello)["index"].take();
    let toggle = |number: u32| json!({"target": target, "emoji": "👍", "remove": number % 2 == 1});
    assert_eq!(flood(&chat, &eva, "react", toggle).refusal(), (409, "write_quota"));
    chat.call(&bia, "publish", &hello);
    chat.call(&chat.gateway.session("eva"), "delete", &json!({"target": target}));
}
