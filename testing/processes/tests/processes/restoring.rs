//! All disks are restored from a copy, and the chat continues from there.

use std::path::Path;
use std::process::Command;

use papo_kit::cluster::{Cluster, PATIENCE, ProcessExit};
use papo_kit::{PlainClient, until};
use papo_processes::ask;
use serde_json::json;

fn say(asker: &mut PlainClient, word: &str, times: usize) -> Vec<String> {
    let texts: Vec<_> = (0..times).map(|number| format!("{word} {number}")).collect();
    for text in &texts {
        let publish = json!({"user": "bia", "channel": "geral", "message": text});
        assert!(ask(asker, "publish", &publish).is_ok());
    }
    texts
}

fn copy(from: &Path, to: &Path) {
    let copied = Command::new("cp").arg("-a").args([from, to]).status().expect("there is cp");
    assert!(copied.success());
}

/// Changes the disks while no servidor runs.
fn while_nothing_runs(cluster: &mut Cluster, change: impl Fn(&Path, &Path)) {
    let servidores = cluster.servidores();
    for servidor in &servidores {
        cluster.process(servidor).terminate();
    }
    for servidor in &servidores {
        let data = cluster.data(servidor);
        change(&data, &data.with_extension("copy"));
    }
    for servidor in &servidores {
        cluster.process(servidor).start();
    }
    cluster.wait_until_whole();
}

#[test]
fn after_a_restore_clients_get_all_messages_since_the_backup() {
    let mut cluster = Cluster::start();
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    let session = ask(&mut asker, "login", &json!({"user": "ana"})).data["session"].clone();
    assert!(ask(&mut asker, "channel", &json!({"channel": "geral"})).is_ok());
    assert!(ask(&mut asker, "join", &json!({"user": "ana", "session": session, "channel": "geral"})).is_ok());
    say(&mut asker, "ontem", 3);
    while_nothing_runs(&mut cluster, copy);

    say(&mut asker, "hoje", 10);
    let read = ask(&mut asker, "sync", &json!({"user": "ana", "session": session, "since": 0}));
    assert_eq!(read.data["messages"].as_array().map(Vec::len), Some(13));
    while_nothing_runs(&mut cluster, |data, copied| {
        std::fs::remove_dir_all(data).expect("it can be removed");
        copy(copied, data);
    });

    // The broker still runs, and remembers what this connection has seen. It reports once that this is gone.
    assert_eq!(ask(&mut asker, "users", &json!({})).reason(), "ahead");
    let since = say(&mut asker, "depois da volta", 15);
    let (upto, at) = (&read.data["upto"], &read.data["timestamp"]);
    let request = json!({"user": "ana", "session": session, "since": upto, "at": at});
    let missed = ask(&mut asker, "sync", &request);
    let texts = missed.data["messages"].as_array().expect("messages").iter().map(|one| &one["message"]);
    assert_eq!(texts.collect::<Vec<_>>(), since.iter().collect::<Vec<_>>(), "{missed:?}");
    assert!(missed.data["restored"].as_u64() < upto.as_u64());
}

#[test]
fn disks_of_different_ages_do_not_serve_different_histories_side_by_side() {
    let mut cluster = Cluster::start();
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    assert!(ask(&mut asker, "channel", &json!({"channel": "geral"})).is_ok());
    while_nothing_runs(&mut cluster, copy);
    say(&mut asker, "hoje", 10);
    cluster.assert_alike();

    let servidores = cluster.servidores();
    for servidor in &servidores {
        cluster.process(servidor).kill9();
    }
    for servidor in &servidores[1..] {
        let data = cluster.data(servidor);
        cluster.wipe_data(servidor);
        copy(&data.with_extension("copy"), &data);
        cluster.process(servidor).start();
    }
    cluster.coordinator();
    // This broker has seen nothing of the other history.
    say(&mut PlainClient::new(cluster.port("broker-2")), "depois da volta", 15);

    cluster.process(&servidores[0]).start();
    let (stopped, exit) = until("one side stops", PATIENCE, || {
        servidores.iter().find_map(|servidor| Some((servidor, cluster.process(servidor).ended()?)))
    });
    assert_eq!(exit, ProcessExit::Exited(74));
    assert!(cluster.log_tail(stopped, 20).contains("copies of different ages"));
}
