//! Scheduled messages with the real programs: elections, outages, files and backups.

use std::time::Duration;

use papo_kit::cluster::{Cluster, Gateway, PATIENCE};
use papo_kit::until;
use papo_protocol::clock::timestamp;
use papo_service::wall_time;
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::conversations::{team, wait_until_erased};
use crate::operators::{at, papo};

fn texts(page: &Value) -> Vec<&str> {
    page["messages"].as_array().into_iter().flatten().filter_map(|it| it["message"].as_str()).collect()
}

#[test]
fn messages_appear_once_across_an_election_and_an_outage() {
    let mut cluster = Cluster::start();
    let [mut ana, mut bia] = team(&cluster);
    let mut expected = Vec::new();
    for is_outage in [false, true] {
        let victims = if is_outage { cluster.servidores() } else { vec![cluster.coordinator()] };
        let due = wall_time().plus(Duration::from_secs(3));
        let mut seen = Value::Null;
        for _ in 0..70 {
            let text = format!("@bia {:03}", expected.len());
            let keys = json!({"channel": "obras", "message": text, "at": timestamp::format(due)});
            seen = ana.must("schedule", keys)["index"].take();
            expected.push(text);
        }
        for servidor in &victims {
            cluster.process(servidor).kill9();
        }
        until("their time has passed", PATIENCE, || (wall_time() > due).then_some(()));
        for servidor in &victims {
            cluster.process(servidor).start();
        }
        cluster.wait_until_whole();
        let seen = until("none waits", PATIENCE, || {
            let mut waiting = ana.must("scheduled", json!({ "seen": seen }));
            (waiting["messages"] == json!([]) && waiting["next"].is_null()).then(|| waiting["index"].take())
        });
        until("all have called", PATIENCE, || {
            let calls = bia.must("activity", json!({"limit": 200, "seen": seen}));
            (texts(&calls).len() >= expected.len()).then_some(())
        });
    }
    let seen = ana.say("obras", "fim");
    let page = bia.must("messages", json!({"channel": "obras", "limit": 200, "before": seen, "seen": seen}));
    let mut shown = texts(&page);
    shown.sort_unstable();
    assert_eq!(shown, expected);
}

#[test]
fn a_file_waits_with_its_message_and_a_backup_brings_both_back_unsent() {
    let folder = tempfile::tempdir().expect("a folder");
    let backup = folder.path().join("backup").display().to_string();
    let run = |cluster: &Cluster, command| {
        papo(&cluster.reach().keys, &[command, &backup, &at(cluster, "broker", "broker-1")]).expect(command);
    };
    let later = timestamp::format(wall_time().plus(Duration::from_hours(24)));
    {
        let cluster = small_cluster();
        let gateway = Gateway::start(&cluster, "gateway", &[]);
        let [ana, bia] = ["ana", "bia"].map(|user| gateway.session(user));
        let call = |service: &str, keys: Value| gateway.call(&ana, service, &keys);
        for (time, reason) in
            [("2020-01-01T09:00:00Z", "time_has_passed"), ("2100-01-01T09:00:00", "bad_request")]
        {
            assert_eq!(
                call("schedule", json!({"dst": "bia", "message": "oi", "at": time})).refusal(),
                (400, reason)
            );
        }
        let file = gateway.upload(&ana, "plano.txt", b"bytes do plano").ok()["file"].take();
        let first =
            call("schedule", json!({"dst": "bia", "message": "rascunho", "files": [file], "at": later})).ok();
        let second =
            call("schedule", json!({"dst": "bia", "files": [file], "at": later, "target": first["index"]}))
                .ok();
        assert_eq!(gateway.download(&bia, file.as_str().expect("an id"), &[]).status, 404);
        let zip = gateway.send("GET /api/v1/own_data", &[&format!("authorization: Bearer {ana}")], b"");
        let zip = String::from_utf8_lossy(&zip.bytes);
        assert!(zip.contains("scheduled.jsonl") && zip.contains("-plano.txt"));
        run(&cluster, "export");

        call("unschedule", json!({"target": second["index"]})).ok();
        run(&cluster, "import");
        assert_eq!(call("scheduled", json!({})).ok()["messages"], json!([]));
        wait_until_erased(&cluster, &["rascunho", "bytes do plano"]);
    }
    let cluster = small_cluster();
    run(&cluster, "import");
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let [ana, bia] = ["ana", "bia"].map(|user| gateway.session(user));
    let held = gateway.call(&ana, "scheduled", &json!({})).ok()["messages"].take();
    assert_eq!(json!([held[0]["refused"], held[0]["at"], held[1]]), json!(["restored", later, null]));
    let file = held[0]["files"][0]["id"].as_str().expect("an id");
    gateway
        .call(
            &ana,
            "schedule",
            &json!({"dst": "bia", "files": [file], "now": true, "target": held[0]["index"]}),
        )
        .ok();
    until("it has arrived", PATIENCE, || {
        (gateway.download(&bia, file, &[]).bytes == b"bytes do plano").then_some(())
    });
}
