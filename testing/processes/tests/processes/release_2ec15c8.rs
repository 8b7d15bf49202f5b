//! Today's programs open what release 2ec15c8 stored. `testing/releases/2ec15c8/README.md` describes it.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use papo_kit::cluster::{Cluster, PATIENCE, Shape, beside, local};
use papo_kit::{PlainClient, Terminal, until};
use serde_json::{Value, json};

fn frozen(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../releases/2ec15c8").join(file)
}

fn read(file: &str) -> String {
    fs::read_to_string(frozen(file)).expect("it is in the repository")
}

#[track_caller]
fn run(command: &mut Command) -> String {
    let output = command.output().expect("it runs");
    assert!(output.status.success(), "{command:?}: {output:?}");
    String::from_utf8(output.stdout).expect("it is text")
}

/// Returns a cluster with copies of the disks, and nothing started.
fn on_old_disks() -> Cluster {
    let cluster = Cluster::lay_out(Shape::default(), &std::env::temp_dir(), &|_, _, port| local(port));
    for servidor in cluster.servidores() {
        let data = cluster.data(&servidor);
        fs::create_dir_all(&data).expect("the folder is ours");
        let mut tar = Command::new("tar");
        run(tar
            .current_dir(data)
            .arg("-xzf")
            .arg(frozen("disks.tar.gz"))
            .args(["--strip-components=1", &servidor]));
    }
    cluster
}

/// Returns `answer` without the keys that `old` lacks, since later releases may add keys.
fn with_keys_of(old: &Value, answer: &Value) -> Value {
    match (old, answer) {
        (Value::Object(old), Value::Object(answer)) => old
            .iter()
            .filter_map(|(key, old)| Some((key.clone(), with_keys_of(old, answer.get(key)?))))
            .collect(),
        (_, Value::Array(items)) => {
            items.iter().enumerate().map(|(n, item)| with_keys_of(&old[n], item)).collect()
        }
        _ => answer.clone(),
    }
}

#[test]
fn the_files_are_unchanged() {
    let sha256sum =
        |arguments: &[&str]| run(Command::new("sha256sum").current_dir(frozen("")).args(arguments));
    let pinned = "9d3f08ab834b4939975366927478d8a7bc07d26677d3d2dc22defaf46d5658b2";
    assert!(sha256sum(&["SHA256SUMS"]).starts_with(pinned), "the files of a release must never change");
    sha256sum(&["--check", "SHA256SUMS"]);
}

#[test]
fn each_disk_gives_the_digest_of_the_release() {
    let expected: Value = serde_json::from_str(&read("digest.json")).expect("JSON");
    let mut cluster = on_old_disks();
    // One at a time: without a majority, nothing is added to the log.
    for servidor in cluster.servidores() {
        cluster.process(&servidor).start();
        let status = until(&format!("{servidor} applies its log"), PATIENCE, || {
            cluster.status(&servidor).filter(|status| expected["applied"] == status.applied)
        });
        assert_eq!(status.digest, expected["digest"], "of {servidor}");
        cluster.process(&servidor).kill9();
    }
}

#[test]
fn everybody_logs_in_and_sees_what_the_release_showed() {
    let mut cluster = on_old_disks();
    cluster.start_all();
    cluster.wait_until_whole();
    let mut client = PlainClient::new(cluster.port("broker-1"));
    let logins: BTreeMap<String, Value> = serde_json::from_str(&read("logins.json")).expect("JSON");
    let mut sessions = BTreeMap::new();
    for (user, login) in &logins {
        let session = login["password"].as_str().map(|password| {
            let mut reply = client.settle("login", &json!({ "user": user, "password": password }));
            assert!(reply.data["session"].is_string(), "{user}: {reply:?}");
            reply.data["session"].take()
        });
        sessions.insert(user.as_str(), session.unwrap_or_else(|| login["session"].clone()));
    }
    for line in read("answers.jsonl").lines() {
        let old: Value = serde_json::from_str(line).expect("JSON");
        let [user, service] = ["user", "service"].map(|key| old[key].as_str().expect("a text"));
        let mut data = old["data"].clone();
        data["session"] = sessions[user].clone();
        let answer = with_keys_of(&old["answer"], &client.settle(service, &data).data);
        assert_eq!(answer, old["answer"], "{user} asks for {service} {}", old["data"]);
    }

    for (user, password) in [("eva", "senha de eva"), ("bia", "primeira senha"), ("davi", "senha de davi")] {
        let answer = client.settle("login", &json!({ "user": user, "password": password })).data;
        assert_eq!(answer["reason"], "wrong_password", "{user}: {answer}");
    }
    for (user, session) in &sessions {
        let answer = client.settle("invitation", &json!({ "session": session })).data;
        assert_eq!(answer["invitation"].is_string(), ["ana", "João"].contains(user), "{user}: {answer}");
        let publish = json!({ "session": session, "channel": "geral", "message": "ainda aqui" });
        assert_eq!(client.settle("publish", &publish).description(), "", "{user}");
    }
    // No audit: it knows neither imported clocks nor logins that replace a password.
    let digests: Vec<_> = cluster.read_back().digests.into_iter().map(|state| state.digest).collect();
    assert_eq!(digests, [digests[0].as_str(); 3]);
}

/// The name has no password, so only the saved session proves it, and that session never expires.
#[test]
fn a_terminal_continues_from_its_saved_state() {
    let mut cluster = on_old_disks();
    cluster.start_all();
    cluster.wait_until_whole();
    let state = cluster.folder().join("client-state");
    run(Command::new("cp").arg("-r").arg(frozen("client-state")).arg(&state));
    let mut command = Command::new(beside("cliente"));
    command.arg(format!("--broker={}", local(cluster.port("broker-1"))));
    command.arg(format!("--proxy={}", local(cluster.port("proxy-1"))));
    command.arg("--state").arg(state).args(["--user=tito", "--language=pt"]);
    let mut terminal = Terminal::start(command, PATIENCE);
    let shown = terminal.see("enquanto tito estava fora") + &terminal.see("de ana para tito");
    assert!(!shown.contains("do terminal"), "it shows again what it had shown: {shown}");
}
