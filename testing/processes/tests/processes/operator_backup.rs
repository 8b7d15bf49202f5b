//! A backup keeps what an operator has done with `papo`.

use papo_kit::PlainClient;
use papo_kit::cluster::{Cluster, Shape, beside, local, mortal};
use serde_json::{Value, json};

/// With one servidor, every read sees every write.
fn small_cluster() -> Cluster {
    Cluster::start_as(Shape { servidores: 1, newcomers: 0, brokers: 1, proxies: 1 }, &std::env::temp_dir())
}

/// Runs `papo` with an operator's keys, and returns what it printed.
#[track_caller]
fn papo(cluster: &Cluster, arguments: &[&str]) -> String {
    let address = match arguments[0] {
        "export" | "import" | "backup" => format!("--broker={}", local(cluster.port("broker-1"))),
        _ => format!("--from={}", local(cluster.port("servidor-1"))),
    };
    let mut papo = mortal(&beside("papo"));
    let output = papo.args(arguments).arg(address).env("PAPO_KEYS", &cluster.reach().keys).output();
    let output = output.expect("it runs");
    assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("text").trim().to_owned()
}

fn settings(cluster: &Cluster) -> [String; 3] {
    [&["people", "--json"][..], &["tokens"], &["retention"]].map(|command| papo(cluster, command))
}

fn log_in(client: &mut PlainClient, user: &str) -> Value {
    let mut reply = client.settle("login", &json!({"user": user, "password": "a good password"}));
    assert!(reply.is_ok(), "{reply:?}");
    reply.data["session"].take()
}

#[test]
fn bots_hooks_tokens_retention_and_roles_of_an_operator_are_restored() {
    let cluster = small_cluster();
    let mut client = PlainClient::new(cluster.port("broker-1"));
    let [ana, bia] = ["ana", "bia"].map(|user| log_in(&mut client, user));
    assert!(client.settle("channel", &json!({"session": bia, "channel": "lobby"})).is_ok());
    let revoked = [papo(&cluster, &["bot", "robo"]), papo(&cluster, &["hook", "lobby", "ci"])];
    let working = [papo(&cluster, &["token", "robo", "second"]), papo(&cluster, &["hook", "lobby", "ci"])];
    for token in &revoked {
        papo(&cluster, &["revoke", token]);
    }
    papo(&cluster, &["retention", "90", "--yes"]);
    papo(&cluster, &["retention", "30", "lobby", "--yes"]);
    papo(&cluster, &["role", "ana", "admin"]);
    assert!(client.settle("role", &json!({"session": ana, "user": "bia", "admin": true})).is_ok());
    let before = settings(&cluster);

    let folder = tempfile::tempdir().expect("a directory");
    let [export, backups] = ["export", "backups"].map(|name| folder.path().join(name).display().to_string());
    papo(&cluster, &["export", &export]);
    assert!(papo(&cluster, &["import", "--check", &export]).contains("the backup is whole"));
    // It verifies what it has written.
    papo(&cluster, &["backup", &backups]);
    drop(cluster);

    let restored = small_cluster();
    for _ in 0..2 {
        papo(&restored, &["import", &export]);
        assert_eq!(settings(&restored), before);
    }
    let mut client = PlainClient::new(restored.port("broker-1"));
    for (tokens, reason) in [(working, ""), (revoked, "invalid_session")] {
        for token in tokens {
            let message = json!({"session": token, "channel": "lobby", "message": "hello"});
            assert_eq!(client.settle("publish", &message).reason(), reason);
        }
    }
    let dismissal = json!({"session": log_in(&mut client, "bia"), "user": "ana", "admin": false});
    assert_eq!(client.settle("role", &dismissal).reason(), "denied", "an operator has appointed Ana");
}
