//! What operators see and change with `papo`: people, roles, and keys that do not fit.

use std::fs;
use std::path::Path;

use papo_kit::cluster::{Cluster, PATIENCE, Shape, beside, local, mortal};
use papo_kit::{PlainClient, until};
use papo_service::keys;
use serde_json::{Value, json};

/// Runs `papo` with these keys. Returns what it printed, and as an error also its complaints if it failed.
pub(crate) fn papo(keys: &Path, arguments: &[&str]) -> Result<String, String> {
    let output = mortal(&beside("papo")).args(arguments).env("PAPO_KEYS", keys).output().expect("it runs");
    let [out, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("text"));
    if output.status.success() { Ok(out) } else { Err(out + &errors) }
}

/// A flag with the address of a process.
pub(crate) fn at(cluster: &Cluster, flag: &str, name: &str) -> String {
    format!("--{flag}={}", local(cluster.port(name)))
}

pub(crate) fn operate(cluster: &Cluster, arguments: &[&str]) -> Result<String, String> {
    papo(&cluster.reach().keys, &[arguments, &[&at(cluster, "from", "servidor-1")]].concat())
}

fn people(cluster: &Cluster) -> Value {
    let list = operate(cluster, &["people", "--json"]).expect("they are listed");
    serde_json::from_str::<Value>(&list).expect("JSON")["people"].take()
}

/// With one servidor, every read sees every write.
fn small_cluster() -> Cluster {
    Cluster::start_as(Shape { servidores: 1, newcomers: 0, brokers: 1, proxies: 1 }, &std::env::temp_dir())
}

#[test]
fn an_operator_appoints_and_dismisses_administrators_and_a_backup_keeps_that() {
    let cluster = small_cluster();
    let mut client = PlainClient::new(cluster.port("broker-1"));
    let [ana, bia, _] = ["ana", "bia", "dora"].map(|user| {
        client.settle("login", &json!({"user": user, "password": "a good password"})).data["session"].take()
    });
    assert!(client.settle("login", &json!({"user": "zeca"})).is_ok());
    operate(&cluster, &["bot", "deploy"]).expect("the name is free");

    for nameless in [&mut client, &mut cluster.plain_client("broker-1")] {
        assert_eq!(
            nameless.settle("role", &json!({"user": "bia", "admin": true})).reason(),
            "invalid_session"
        );
        assert_eq!(nameless.settle("people", &json!({})).reason(), "invalid_session");
    }
    let remove = |session: &Value, user: &str| json!({"session": session, "user": user});
    operate(&cluster, &["role", "ANA", "admin"]).expect("she has a password");
    assert!(client.settle("remove", &remove(&ana, "dora")).is_ok());
    operate(&cluster, &["role", "ana", "member"]).expect("even the last one");
    assert_eq!(client.settle("remove", &remove(&ana, "zeca")).reason(), "denied");
    operate(&cluster, &["role", "bia", "admin"]).expect("she has a password");
    assert!(client.settle("role", &json!({"session": bia, "user": "ana", "admin": true})).is_ok());
    let dismissal = json!({"session": ana, "user": "bia", "admin": false});
    assert_eq!(client.settle("role", &dismissal).reason(), "denied");
    operate(&cluster, &["role", "ana", "member"]).expect("she is there");

    for (name, role, cause) in [
        ("nobody", "member", "there is no account nobody"),
        ("zeca", "admin", "zeca has no password"),
        ("deploy", "admin", "deploy is a bot"),
        ("dora", "admin", "is deactivated"),
        ("ana", "boss", "admin, member"),
    ] {
        let errors = operate(&cluster, &["role", name, role]).expect_err(name);
        assert!(errors.contains(cause), "{errors}");
    }
    let before = people(&cluster);
    let shown = before.as_array().expect("a list").iter();
    let shown: Vec<_> = shown.map(|it| json!([it["name"], it["role"], it["bot"], it["removed"]])).collect();
    let expected = json!([
        ["ana", "member", false, false],
        ["bia", "admin", false, false],
        ["dora", "member", false, true],
        ["zeca", "member", false, false],
        ["deploy", "member", true, false],
    ]);
    assert_eq!(json!(shown), expected);

    let folder = tempfile::tempdir().expect("a directory");
    let backup = folder.path().join("backup").display().to_string();
    let transfer = |cluster: &Cluster, command| {
        papo(&cluster.reach().keys, &[command, &backup, &at(cluster, "broker", "broker-1")]).expect(command);
    };
    transfer(&cluster, "export");
    drop(cluster);
    let restored = small_cluster();
    transfer(&restored, "import");
    assert_eq!(people(&restored), before);
}

#[test]
fn a_servidor_with_new_keys_is_named_by_both_sides_and_returns_with_the_old_ones() {
    let mut cluster = Cluster::start();
    let old = cluster.reach().keys.clone();
    let (folder, aside) = (old.parent().expect("it is in a directory"), cluster.folder().join("other-keys"));
    let restart = |cluster: &mut Cluster| {
        cluster.process("servidor-1").terminate();
        cluster.process("servidor-1").start();
    };
    let kept = cluster.folder().join("kept-keys");
    fs::rename(folder, &kept).expect("it can be moved");
    keys::create(folder).expect("there is room");
    restart(&mut cluster);

    for (name, warning) in [
        ("servidor-1", "our keys are refused"),
        ("servidor-1", "refused the keys of a peer"),
        ("servidor-2", "our keys are refused"),
        ("broker-1", "refused the keys of a peer"),
    ] {
        until(&format!("{name} logs `{warning}`"), PATIENCE, || {
            cluster
                .log_tail(name, 1000)
                .lines()
                .any(|it| it.contains("WARN") && it.contains(warning))
                .then_some(())
        });
    }
    let (broker, servidor) = (at(&cluster, "broker", "broker-1"), at(&cluster, "servidor", "servidor-1"));
    let refused = format!("the keys of this command are refused by {}", local(cluster.port("broker-1")));
    for (folder, sentences) in [
        (folder, [refused.as_str(), "the keys of servidor-1 are refused by"]),
        (
            kept.as_path(),
            ["servidor-2 refuses the keys of 127.0.0.1", "no answer from servidor-1, and keys are refused"],
        ),
    ] {
        until(&format!("the status says {sentences:?}"), PATIENCE, || {
            let said = papo(&folder.join(keys::OPERATORS), &["status", &broker, &servidor]).err()?;
            sentences.iter().all(|sentence| said.contains(sentence)).then_some(())
        });
    }
    let public = PlainClient::new(cluster.port("broker-1")).settle("status", &json!({}));
    assert!(public.is_ok() && public.data["refuses_keys_of"].is_null(), "{public:?}");

    fs::rename(folder, aside).and_then(|()| fs::rename(kept, folder)).expect("they can be moved");
    restart(&mut cluster);
    cluster.wait_until_whole();
    until("a write reaches every servidor", PATIENCE, || papo(&old, &["status", "--write", &broker]).ok());
}
