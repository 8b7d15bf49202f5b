//! What an unknown bug costs. The servidores are sabotaged, and have the bugs that their variable `SABOTAGE` lists.

use std::time::Duration;

use papo_kit::cluster::{
    Cluster, PATIENCE, Process, ProcessExit, Shape, beside, free_ports, local, mortal, take_turn,
};
use papo_kit::{PlainClient, metric, until};
use papo_processes::ask;
use papo_service::Ports;
use serde_json::{Value, json};

/// A part of the message of every sabotaged panic.
const PRIVATE: &str = "private text";
const ONE: Shape = Shape { servidores: 1, newcomers: 0, brokers: 1, proxies: 1 };

fn cluster_with(shape: Shape, bugs: &str) -> Cluster {
    let mut cluster = Cluster::lay_out(shape, &std::env::temp_dir(), &|_, _, port| local(port));
    cluster.sabotage();
    for servidor in cluster.servidores() {
        cluster.process(&servidor).set_variable("SABOTAGE", bugs);
    }
    cluster.start_all();
    cluster.wait_until_whole();
    cluster
}

/// Writes a first message. Returns keys that suit all requests of these tests.
fn begin(client: &mut PlainClient) -> Value {
    let login = client.settle("login", &json!({"user": "ana", "password": "a good password"}));
    let mut keys =
        json!({"session": login.data["session"], "channel": "lobby", "message": "hello", "query": "hello"});
    assert!(client.settle("channel", &keys).is_ok());
    keys["target"] = client.settle("publish", &keys).index().into();
    keys
}

#[test]
fn a_request_that_panics_is_refused_each_time_and_disturbs_nobody() {
    let bugs = [
        ("decode", "users"),
        ("arrive", "leave"),
        ("check", "channels"),
        ("plan", "typing"),
        ("read", "messages"),
        ("read", "search"),
        ("authorize", "pin"),
        ("order", "edit"),
        ("answer", "threads"),
        ("encode", "unread"),
    ];
    let listed = bugs.map(|(stage, service)| format!("panic:{stage}:{service}")).join(" ");
    let mut cluster = cluster_with(ONE, &format!("{listed} panic:password:check"));
    let mut client = PlainClient::new(cluster.port("broker-1"));
    let keys = begin(&mut client);

    // That is more than any queue has in progress, so a lost place would show.
    const ROUNDS: usize = 65;
    for (stage, service) in bugs {
        for _ in 0..ROUNDS {
            let reply = client.settle(service, &keys);
            assert_eq!(reply.reason(), "bug", "{stage}: {reply:?}");
        }
    }
    for _ in 0..3 {
        let login = json!({"user": "ana", "password": "a good password"});
        assert_eq!(client.settle("login", &login).reason(), "bug");
    }
    let mut operator = cluster.plain_client("servidor-1");
    for service in ["users", "channels"] {
        assert_eq!(ask(&mut operator, service, &keys).reason(), "bug");
    }

    assert!(client.settle("publish", &keys).is_ok());
    let history = client.settle("history", &keys);
    assert_eq!(history.data["messages"].as_array().map(Vec::len), Some(2), "{history:?}");
    let counted = metric(cluster.http_port("servidor-1"), "papo_contained_panics_total");
    assert!(counted >= Some((ROUNDS * bugs.len()) as f64), "{counted:?}");
    assert_eq!(cluster.process("servidor-1").terminate(), ProcessExit::Exited(0));
    let log = cluster.log_tail("servidor-1", usize::MAX);
    assert_eq!(log.matches("panicked while handling a request for `search`").count(), 1, "{log}");
    assert!(!log.contains(PRIVATE), "{log}");
}

#[cfg(target_os = "linux")]
#[test]
fn after_a_request_that_spins_writes_return_without_an_operator() {
    let _turn = take_turn();
    let folder = tempfile::tempdir().expect("a directory");
    let home = folder.path();
    let sabotaged = beside("papo").with_file_name("sabotaged").join("servidor");
    std::os::unix::fs::symlink(sabotaged, home.join("servidor")).expect("it is ours");
    for program in ["broker", "proxy", "referencia", "gateway"] {
        std::os::unix::fs::symlink(beside("papo"), home.join(program)).expect("it is ours");
    }
    let ports = Ports::new(free_ports(50));
    let arguments = vec![
        "local".to_owned(),
        "--no-client".to_owned(),
        format!("--ports={}", ports.lowest()),
        format!("--programs={}", home.display()),
        format!("--data={}", home.join("data").display()),
    ];
    let mut papo = Process::new("papo", "papo", arguments, home.join("screen"));
    papo.set_variable("SABOTAGE", "spin:check:threads");
    papo.start();
    let mut client = PlainClient::new(ports.broker_clients(1).port());
    let keys = begin(&mut client);

    // The broker carries the request from one servidor to the next.
    assert_eq!(ask(&mut client, "threads", &keys).reason(), "unavailable");
    // On a crowded machine, ten seconds of processor time take much longer.
    let patience = 5 * PATIENCE;
    let report = "without progress while handling a request for `threads`";
    until("the stall is reported", patience, || papo.log_tail(100).contains(report).then_some(()));
    until("writes return", patience, || ask(&mut client, "publish", &keys).is_ok().then_some(()));
}

/// Waits until the servidor has ended at that entry.
#[track_caller]
fn assert_stops_at(cluster: &mut Cluster, entry: u64, operation: &str, target: &str) {
    let way_out = format!("papo export --from-disk {}", cluster.data("servidor-1").display());
    let servidor = cluster.process("servidor-1");
    until("the servidor ends", PATIENCE, || servidor.ended());
    assert_eq!(servidor.kill9(), Some(ProcessExit::Exited(70)));
    let log = servidor.log_tail(usize::MAX);
    let last_run = log.rsplit("servidor starts").next().expect("it has started");
    for part in [format!("entry {entry} to {target}"), format!("entry {entry} ({operation})"), way_out] {
        assert!(last_run.contains(&part), "{part}: {last_run}");
    }
    assert!(!log.contains(PRIVATE), "{log}");
}

#[test]
fn an_entry_that_panics_is_named_and_all_before_it_is_saved() {
    let mut cluster = cluster_with(ONE, "panic:apply:pin");
    let mut client = PlainClient::new(cluster.port("broker-1"));
    let keys = begin(&mut client);
    let message = keys["target"].as_u64().expect("an index");
    until("the entry is written", PATIENCE, || {
        client.ask("pin", &keys, Duration::from_millis(500));
        cluster.process("servidor-1").ended()
    });
    assert_stops_at(&mut cluster, message + 1, "pin", "the state");

    // The replay at a start names its entry too, and so does the rebuilding of the views.
    let data = cluster.data("servidor-1");
    std::fs::remove_file(data.join("views.db")).expect("it is ours");
    for (bug, target) in
        [("panic:apply:publish", "the state"), (&format!("panic:views:{message}"), "the views")]
    {
        cluster.process("servidor-1").set_variable("SABOTAGE", bug);
        cluster.process("servidor-1").start();
        assert_stops_at(&mut cluster, message, "publish", target);
    }

    let export = mortal(&beside("papo")).args(["export", "--from-disk"]).arg(data).output().expect("it runs");
    assert!(export.status.success(), "{}", String::from_utf8_lossy(&export.stderr));
    let backup = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(&backup, export.stdout).expect("there is room");
    drop(cluster);

    let restored = Cluster::start_as(ONE, &std::env::temp_dir());
    let mut import = mortal(&beside("papo"));
    import.arg("import").arg(backup.path()).arg(format!("--broker={}", local(restored.port("broker-1"))));
    let import = import.env("PAPO_KEYS", &restored.reach().keys).output().expect("it runs");
    assert!(import.status.success(), "{}", String::from_utf8_lossy(&import.stderr));
    let mut client = PlainClient::new(restored.port("broker-1"));
    let login = client.settle("login", &json!({"user": "ana", "password": "a good password"}));
    let history = client.settle("history", &json!({"session": login.data["session"], "channel": "lobby"}));
    assert_eq!(history.data["messages"][0]["message"], "hello", "{history:?}");
}
