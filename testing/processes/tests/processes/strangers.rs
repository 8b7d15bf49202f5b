//! Which credentials each port accepts. Every port of the real programs is tried with each credential, and with none.

use std::fs::File;
use std::time::Duration;

use papo_kit::cluster::{Cluster, Process, REFERENCIA, beside, free_port, mortal};
use papo_kit::{PlainClient, until};
use papo_service::keys;
use papo_transport::ZmqContext;
use serde_json::json;

const PATIENCE: Duration = Duration::from_secs(30);
/// How long a client without access waits for an answer.
const SILENCE: Duration = Duration::from_secs(2);

/// Returns a context without keys, and then one for each credential, from the least to the most trusted.
fn credentials(cluster: &Cluster) -> [(&'static str, ZmqContext); 4] {
    let dir = cluster.reach().keys.parent().expect("it is in a directory");
    let with = |name: &str| {
        let keys = keys::read(&dir.join(name)).expect("the cluster has made them");
        ZmqContext::with_keys(keys).expect("libzmq has CURVE")
    };
    [
        ("nobody", ZmqContext::new()),
        ("clients", with(keys::CLIENTS)),
        ("operators", with(keys::OPERATORS)),
        ("services", with(keys::SERVICES)),
    ]
}

/// Checks that a port answers clients with the credentials `admitted`, and no others.
fn assert_answers(credentials: &[(&'static str, ZmqContext)], port: u16, admitted: &[&str]) {
    for (name, context) in credentials {
        let is_admitted = admitted.contains(name);
        let limit = if is_admitted { PATIENCE } else { SILENCE };
        let answer = PlainClient::with(context, port).ask("status", &json!({}), limit);
        assert_eq!(answer.is_some(), is_admitted, "{name} at {port}: {answer:?}");
    }
}

#[test]
fn each_port_answers_only_authorized_peers() {
    let cluster = Cluster::start();
    let credentials = credentials(&cluster);
    // Its mode is open.
    assert_answers(&credentials, cluster.port("broker-1"), &["nobody", "clients", "operators", "services"]);
    assert_answers(&credentials, cluster.port("servidor-1"), &["operators", "services"]);
    assert_answers(&credentials, cluster.port(REFERENCIA), &["services"]);
}

#[test]
fn a_strict_broker_refuses_clients_without_a_key() {
    let cluster = Cluster::start();
    let credentials = credentials(&cluster);
    let (port, keys) = (free_port(), cluster.reach().keys.display());
    let arguments = [
        "--listen=127.0.0.1".to_owned(),
        format!("--client-port={port}"),
        format!("--servidor-port={}", free_port()),
        format!("--keys={keys}"),
        // It finds no servidor, and reports that to clients that have access.
        "--deadline=500ms".to_owned(),
    ];
    let log = cluster.folder().join("strict.log");
    // Strict is the default mode.
    let mut broker = Process::new("strict", "broker", arguments.to_vec(), log);
    broker.start();
    let (_, services) = &credentials[3];
    until("it listens", PATIENCE, || PlainClient::with(services, port).ask("users", &json!({}), SILENCE));
    assert_answers(&credentials, port, &["clients", "operators", "services"]);
}

/// An export contains everything that was said, even in private. An import can make users appear to have said anything.
#[test]
fn even_in_a_new_and_open_chat_only_operators_and_services_export_and_import() {
    let cluster = Cluster::start();
    for (name, context) in credentials(&cluster) {
        let mut client = PlainClient::with(&context, cluster.port("broker-1"));
        let import = json!({ "record": { "service": "channel", "channel": name }, "request_id": name });
        for (service, data) in [("export", json!({})), ("import", import)] {
            let told = client.settle(service, &data);
            let has_key = matches!(name, "operators" | "services");
            assert_eq!((told.is_ok(), told.data["denied"] == true), (has_key, !has_key), "{name}: {told:?}");
        }
    }
}

#[test]
fn a_backup_is_not_imported_without_a_key() {
    let cluster = Cluster::start();
    let broker = cluster.port("broker-1");
    let backup = File::open(concat!(env!("CARGO_MANIFEST_DIR"), "/../releases/2ec15c8/backup.jsonl"));
    let mut import = mortal(&beside("papo"));
    import.args(["import", "-", &format!("--broker=127.0.0.1:{broker}")]).current_dir(cluster.folder());
    let output = import.stdin(backup.expect("it is kept")).output().expect("it runs");
    let told = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(1), "{told}");
    assert!(told.matches("--keys").count() == 1, "{told}");

    let mut stranger = PlainClient::new(broker);
    assert_eq!(stranger.settle("users", &json!({})).data["users"], json!([]));
    assert!(!stranger.settle("invitation", &json!({ "admin": true })).is_ok());
}
