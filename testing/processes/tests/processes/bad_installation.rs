//! Errors when a servidor starts. It prints a clear error, ends with the right exit code, and does not disturb the others.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::FileExt;
use std::path::Path;
use std::time::Duration;

use papo_chat::replica::Hello;
use papo_kit::cluster::{Cluster, Process, ProcessExit, Shape, free_port, local};
use papo_kit::{FixedPage, LogFile, PlainClient, until};
use papo_protocol::log::Position;
use papo_protocol::voters::{DiskId, ServerId};
use papo_protocol::wire::reply::Role;
use papo_transport::{Kind, Net, SocketOptions, ZmqNet};
use serde_json::json;

const LIMIT: Duration = Duration::from_secs(30);

/// Starts a servidor with changed arguments of `like`, and waits until it ends.
fn ends(cluster: &Cluster, like: &str, changes: &[(&str, String)]) -> (ProcessExit, String) {
    let mut process = changed(cluster, like, changes);
    process.start();
    let ended = until("a servidor that cannot run ends", LIMIT, || process.ended());
    (ended, process.log_tail(20))
}

fn changed(cluster: &Cluster, like: &str, changes: &[(&str, String)]) -> Process {
    let mut arguments = cluster.arguments(like);
    for (key, value) in changes {
        let flag = format!("--{key}=");
        arguments.retain(|argument| !argument.starts_with(&flag));
        arguments.push(format!("{flag}{value}"));
    }
    Process::new("another", "servidor", arguments, cluster.folder().join("another.log"))
}

/// Returns flags for ports that no other process uses.
fn elsewhere() -> Vec<(&'static str, String)> {
    let [port, replication] = [free_port(), free_port()];
    vec![
        ("port", port.to_string()),
        ("replication-port", replication.to_string()),
        ("advertise", format!("127.0.0.1:{port}")),
    ]
}

#[test]
fn a_data_directory_in_use_is_refused() {
    let cluster = Cluster::start();
    let (ended, log) = ends(&cluster, "servidor-1", &elsewhere());
    assert_eq!(ended, ProcessExit::Exited(74), "{log}");
    assert!(log.contains("in use") || log.contains("already"), "{log}");
}

#[test]
fn a_port_in_use_is_reported() {
    let cluster = Cluster::start();
    let data = cluster.folder().join("new").display().to_string();
    let (ended, log) = ends(&cluster, "servidor-1", &[("data", data)]);
    assert_eq!(ended, ProcessExit::Exited(78), "{log}");
    assert!(log.contains(&cluster.port("servidor-1").to_string()), "{log}");
}

#[test]
fn a_second_servidor_with_the_same_name_is_refused_without_harm() {
    let mut cluster = Cluster::start();
    let data = cluster.folder().join("impostor").display().to_string();
    let mut changes = elsewhere();
    changes.push(("data", data));
    let mut impostor = changed(&cluster, "servidor-1", &changes);
    impostor.start();
    until("the second servidor logs the conflict", LIMIT, || {
        let told = impostor.log_tail(50) + &cluster.log_tail("servidor-1", 50);
        told.contains("uses this servidor's name").then_some(())
    });
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    assert!(asker.ask("login", &json!({"user": "ana"}), LIMIT).is_some_and(|answer| answer.is_ok()));
    impostor.kill9();
    cluster.assert_alike();
}

#[test]
fn a_servidor_with_data_of_another_cluster_is_ignored() {
    let foreign = {
        // Its last servidor has a name that is free in the second cluster.
        let mut other = Cluster::start_as(Shape { servidores: 4, ..Shape::default() }, &std::env::temp_dir());
        let mut asker = PlainClient::new(other.port("broker-1"));
        assert!(asker.ask("login", &json!({"user": "estranha"}), LIMIT).is_some_and(|answer| answer.is_ok()));
        other.process("servidor-4").terminate();
        let kept = tempfile::tempdir().expect("a folder can be made");
        for file in fs::read_dir(other.data("servidor-4")).expect("it has data") {
            let file = file.expect("it can be listed");
            fs::copy(file.path(), kept.path().join(file.file_name())).expect("it can be copied");
        }
        kept
    };
    let mut cluster = Cluster::start();
    let mut changes = elsewhere();
    changes.extend([("data", foreign.path().display().to_string()), ("name", "servidor-4".into())]);
    let mut stranger = changed(&cluster, "servidor-1", &changes);
    stranger.start();
    until("a servidor logs that it belongs to another cluster", LIMIT, || {
        let told = stranger.log_tail(50) + &cluster.log_tail("servidor-1", 50);
        told.contains("another cluster").then_some(())
    });
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    let answer = until("users are listed", LIMIT, || asker.ask("users", &json!({}), LIMIT));
    assert_eq!(answer.data["users"], json!([]), "nothing of the other cluster is here");
    stranger.kill9();
    cluster.assert_alike();
}

#[test]
fn a_servidor_of_a_release_that_is_too_old_is_named_and_does_no_harm() {
    let mut cluster = Cluster::start();
    let coordinator = cluster.coordinator();
    let id = ServerId { name: "esquecido".to_owned(), disk: DiskId(7) };
    let header = [vec![1], rmp_serde::to_vec(&(id, (), ())).expect("it can be encoded")].concat();
    let wall = papo_service::wall_time();
    let hello =
        Hello { rank: 9, last: Position::default(), epoch: 0, cluster_version: 4, incarnation: 1, wall };
    let greeting = rmp_serde::to_vec(&BTreeMap::from([("Hello", hello)])).expect("it can be encoded");

    let mut net = ZmqNet::new(&cluster.reach().context).expect("there are sockets left");
    let socket = net.open(Kind::Dealer, &SocketOptions::default()).expect("there are sockets left");
    net.connect(socket, local(cluster.port(&coordinator))).expect("the address is well formed");
    until("the coordinator names the old servidor", LIMIT, || {
        net.send(socket, vec![header.clone(), greeting.clone()]).ok()?;
        net.flush(socket);
        cluster.log_tail(&coordinator, 50).contains("esquecido runs a release before 0.5.0").then_some(())
    });

    let status = until("the coordinator answers", LIMIT, || cluster.status(&coordinator));
    assert!(status.peers.iter().all(|peer| peer.name != "esquecido"), "{:?}", status.peers);
    assert!(PlainClient::new(cluster.port("broker-1")).settle("login", &json!({"user": "ana"})).is_ok());
    cluster.assert_alike();
}

#[test]
fn a_log_is_repaired_unless_its_first_page_is_destroyed() {
    let mut cluster = Cluster::start();
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    for n in 0..50 {
        let data = json!({"user": format!("ana{n}")});
        assert!(until("a login is answered", LIMIT, || asker.ask("login", &data, LIMIT)).is_ok());
    }
    let victim = cluster.follower();
    cluster.process(&victim).terminate();
    let log = cluster.data(&victim).join("log.db");
    flip_bits(&log);
    cluster.process(&victim).start();
    cluster.assert_alike();
    until("it has repaired its log", LIMIT, || cluster.has_whole_log(&victim).then_some(()));

    cluster.process(&victim).terminate();
    LogFile::open(&cluster.data(&victim)).and_then(|log| log.zero(FixedPage::Header)).expect("it is ours");
    let damaged = fs::read(&log).expect("it can be read");
    cluster.process(&victim).start();
    let ended = until("it ends", LIMIT, || cluster.process(&victim).ended());
    assert_eq!(ended, ProcessExit::Exited(74), "what is wrong with the disk has its own exit code");
    let told = cluster.log_tail(&victim, 3);
    assert!(told.contains("log.db") && told.contains("set-aside"), "it says what to do: {told}");
    assert_eq!(
        fs::read(&log).expect("it can be read"),
        damaged,
        "what is left of it is for the operator to look at"
    );

    // The others continue. When the data is out of the way, the servidor starts empty and learns everything.
    cluster.process(&victim).kill9();
    cluster.wipe_data(&victim);
    cluster.process(&victim).start();
    cluster.assert_alike();
}

fn flip_bits(path: &Path) {
    let file = fs::OpenOptions::new().read(true).write(true).open(path).expect("it can be opened");
    let length = file.metadata().expect("it has a length").len();
    let mut page = vec![0_u8; 4096];
    // Every page except the first one, which holds the schema.
    for at in (4096..length).step_by(4096) {
        file.read_exact_at(&mut page, at).expect("it can be read");
        page.iter_mut().skip(100).step_by(97).for_each(|byte| *byte ^= 0x10);
        file.write_all_at(&page, at).expect("it can be written");
    }
}

#[test]
fn an_unresolvable_name_does_not_stop_the_service() {
    let mut cluster = Cluster::start();
    let victim = cluster.follower();
    cluster.process(&victim).terminate();
    let more = |flag: &str, nowhere: &str| {
        let known = cluster
            .arguments(&victim)
            .iter()
            .find_map(|a| a.strip_prefix(&format!("--{flag}=")).map(str::to_owned));
        known.map_or_else(|| nowhere.to_owned(), |known| format!("{nowhere},{known}"))
    };
    let changes = [
        ("broker", more("broker", "broker.invalid:5558")),
        ("proxy", more("proxy", "proxy.invalid:5555")),
        ("peers", "servidor.invalid:5570".to_owned()),
    ];
    let mut lost = changed(&cluster, &victim, &changes);
    lost.start();
    until("it serves all the same", LIMIT, || {
        cluster.status(&victim).filter(|status| status.role == Role::Follower).map(|_| ())
    });
    cluster.assert_alike();
    lost.kill9();
}
