//! Today's programs on what release 3e71388 wrote (`testing/releases/3e71388`).

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use papo_kit::cluster::{Cluster, Process, beside};
use papo_kit::{PlainClient, until};
use serde_json::{Value, json};
use tempfile::TempDir;

use super::{Local, PATIENCE, lowest_port, papo_says, text};

fn frozen(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testing/releases/3e71388").join(name)
}

fn frozen_json(name: &str) -> Value {
    serde_json::from_slice(&fs::read(frozen(name)).unwrap()).unwrap()
}

fn copy(name: &str, to: &Path) {
    assert!(Command::new("cp").arg("-R").arg(frozen(name).join(".")).arg(to).status().unwrap().success());
}

fn upgraded(home: &TempDir) -> Local {
    let mut local = Local::new(home, lowest_port(), &[]);
    copy("", &local.data);
    local.start();
    local
}

/// Waits until a servidor has as many records as the old chat had, and compares every key that they had, except `kind`.
fn assert_whole(mut servidor: PlainClient) {
    let old = frozen_json("records.json");
    let old = old.as_array().unwrap();
    let new = until("it has all records", PATIENCE, || {
        let page = servidor.ask("export", &json!({}), PATIENCE / 10)?;
        page.data["entries"].as_array().filter(|new| new.len() >= old.len()).cloned()
    });
    assert_eq!(new.len(), old.len(), "{new:?}");
    for (new, old) in new.iter().zip(old) {
        // An imported name is now an account, which dates from its import.
        let mut pairs = old.as_object().unwrap().iter().filter(|(key, _)| {
            *key != "kind" && (old["request_id"] != "i0" || ["user", "index"].contains(&key.as_str()))
        });
        assert!(pairs.all(|(key, value)| new[key] == *value), "{old} became {new}");
    }
}

#[test]
fn servidores_convert_their_own_disks_and_a_late_one_catches_up() {
    let mut cluster = Cluster::start();
    cluster.processes().for_each(|process| {
        process.kill9();
    });
    for name in cluster.servidores() {
        cluster.wipe_data(&name);
        copy(&name, &cluster.data(&name));
    }
    cluster.processes().filter(|process| process.name() != "servidor-3").for_each(Process::start);
    assert_whole(cluster.plain_client("servidor-1"));
    cluster.process("servidor-3").start();
    assert_whole(cluster.plain_client("servidor-3"));
    until("all have one digest", PATIENCE, || {
        let digests: Vec<_> = cluster
            .servidores()
            .iter()
            .map(|name| Some(cluster.status(name)?.digest))
            .collect::<Option<_>>()?;
        digests.iter().all(|digest| *digest == digests[0]).then_some(())
    });
}

#[test]
fn papo_local_converts_by_itself_and_old_tokens_and_keys_work() {
    let home = tempfile::tempdir().unwrap();
    let mut local = upgraded(&home);
    let servidor = |number: u16| PlainClient::with(&local.context(), local.lowest + 15 + 10 * number);
    (1..=3).map(servidor).for_each(assert_whole);

    let token = &frozen_json("tokens.json")["bruno"];
    let bruno = json!({"user": "bruno", "session": token, "since": 0, "seen": 31});
    assert_eq!(local.settle("login", &bruno).data["session"], *token);
    assert_eq!(local.settle("sync", &bruno).data["channels"], json!(["geral"]));
    for user in ["bruno", "dora"] {
        for id in ["i0", "another"] {
            assert_eq!(
                local.settle("login", &json!({"user": user, "request_id": id})).data["reason"],
                "user_exists"
            );
        }
    }
    let record = json!({"kind": "user", "user": "eva"});
    let mut operator = PlainClient::with(&local.context(), local.lowest + 2);
    assert!(operator.settle("import", &json!({"request_id": "eva", "record": record})).is_ok());
    let set = local.settle("password", &json!({"user": "bruno", "session": token, "new": "uma senha longa"}));
    assert!(set.is_ok(), "{set:?}");
    let late = json!({"user": "bruno", "session": token, "since": 0, "seen": set.data["index"]});
    assert_eq!(local.settle("sync", &late).data["reason"], "invalid_session");
    local.stop();
}

#[test]
fn the_terminal_goes_on_where_the_old_one_stopped() {
    let home = tempfile::tempdir().unwrap();
    let mut local = upgraded(&home);
    let arguments = [
        local.broker(),
        format!("--proxy=127.0.0.1:{}", local.lowest + 1),
        format!("--state={}", local.data.join("terminal").display()),
        "--user=Zé".to_owned(),
        "--stay".to_owned(),
    ];
    let mut cliente = Process::new("cliente", "cliente", arguments.into(), home.path().join("cliente.log"));
    cliente.start();
    let shown = until("what Zé missed is shown", PATIENCE, || {
        Some(cliente.log_tail(50)).filter(|shown| shown.contains("ainda não lida"))
    });
    assert!(shown.contains("uma vez") && !shown.contains("já lida"), "{shown}");
    cliente.kill9();
    local.stop();
}

#[test]
fn an_old_backup_is_imported() {
    let home = tempfile::tempdir().unwrap();
    let mut local = Local::new(&home, lowest_port(), &["--servidores=1"]);
    local.start();
    papo_says(&["import", text(&frozen("backup")), &local.broker(), &local.keys()]);
    let messages = |records: &Value| {
        let messages = records.as_array().unwrap().iter().filter(|record| record["message"].is_string());
        let keys = ["user", "src", "dst", "channel", "message", "timestamp"];
        let mut messages: Vec<_> = messages.map(|record| keys.map(|key| record[key].to_string())).collect();
        messages.sort();
        messages
    };
    let page = PlainClient::with(&local.context(), local.lowest + 25).ask("export", &json!({}), PATIENCE);
    assert_eq!(messages(&page.unwrap().data["entries"]), messages(&frozen_json("records.json")));
    local.stop();
}

#[test]
fn an_old_variable_that_asks_for_privacy_is_not_ignored() {
    let mut proxy = Command::new(beside("proxy"));
    // Equal ports are refused too, so this never runs.
    proxy.args(["--publisher-port=1", "--subscriber-port=1"]).env("PAPO_SUBSCRIPTIONS", "strict");
    let told = String::from_utf8(proxy.output().unwrap().stderr).unwrap();
    assert!(told.contains("PAPO_SUBSCRIPTIONS") && told.contains("--mode strict"), "{told}");
}

#[test]
fn the_files_of_the_release_never_change() {
    let sha256sum = |arguments: &[&str]| {
        Command::new("sha256sum").args(arguments).current_dir(frozen("")).output().unwrap()
    };
    let pinned = b"d81c286dc355ace3d9508f0d13e36dda0df80b8c7160585c636c4a06fcd24e5d";
    assert!(sha256sum(&["SHA256SUMS"]).stdout.starts_with(pinned));
    let checked = sha256sum(&["--check", "--quiet", "SHA256SUMS"]);
    assert!(checked.status.success(), "{checked:?}");
}
