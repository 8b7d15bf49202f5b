//! Starts from snapshots, and a chat whose memory is nearly full of request ids.

use std::fs;
use std::path::PathBuf;

use papo_kit::cluster::{Cluster, PATIENCE, ProcessExit, Shape, local};
use papo_kit::{PlainClient, metric, until};
use papo_processes::Load;
use serde_json::json;

use crate::deleting::telling;

const FROM_SNAPSHOT: &str = "starting from the snapshot";

fn cluster_with(servidores: u8, argument: &str) -> Cluster {
    let shape = Shape { servidores, ..Shape::default() };
    let mut cluster = Cluster::lay_out(shape, &std::env::temp_dir(), &|_, _, port| local(port));
    for name in cluster.servidores() {
        cluster.process(&name).add_arguments(&[argument.to_owned()]);
    }
    cluster.start_all();
    cluster.wait_until_whole();
    cluster
}

fn state(cluster: &Cluster, servidor: &str) -> PathBuf {
    let path = cluster.data(servidor).join("snapshot/state");
    until("it has a snapshot", PATIENCE, || path.exists().then_some(()));
    path
}

fn has_logged(cluster: &Cluster, name: &str, text: &str) -> bool {
    cluster.log_tail(name, 10_000).contains(text)
}

#[test]
fn a_whole_a_torn_and_a_lost_snapshot_all_lose_nothing() {
    let mut cluster = cluster_with(3, "--snapshot-entries=20");
    let load = Load::start(&cluster);
    load.wait_for_more(150);
    let names = cluster.servidores();
    let states: Vec<_> = names.iter().map(|name| state(&cluster, name)).collect();
    for name in &names {
        cluster.process(name).kill9();
    }
    let bytes = fs::read(&states[1]).expect("it is ours");
    fs::write(&states[1], &bytes[..bytes.len() / 2]).expect("it is ours");
    fs::remove_file(&states[2]).expect("it is ours");
    for name in &names {
        cluster.process(name).start();
    }
    cluster.wait_until_whole();
    load.wait_for_more(60);
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
    let used: Vec<_> = names.iter().map(|name| has_logged(&cluster, name, FROM_SNAPSHOT)).collect();
    assert_eq!(used, [true, false, false]);
    assert!(has_logged(&cluster, &names[1], "it is damaged"));
}

#[test]
fn after_a_snapshot_retries_are_recognised_and_old_damage_is_found() {
    const NAME: &str = "servidor-1";
    let mut cluster = cluster_with(1, "--snapshot-entries=1");
    let mut client = PlainClient::new(cluster.port("broker-1"));
    let login = json!({"user": "Anastácia", "password": "uma senha comprida", "request_id": "login"});
    let session = client.settle("login", &login).data["session"].clone();
    client.settle("channel", &json!({"session": session, "channel": "tesouraria", "request_id": "canal"}));
    let said = |id: &str, text| json!({"session": session, "channel": "tesouraria", "message": text, "request_id": id});
    let first = client.settle("publish", &said("1", "a primeira mensagem")).index();
    let deleted = client.settle("publish", &said("2", "um engano")).index();
    assert!(
        client.settle("delete", &json!({"session": session, "target": deleted, "request_id": "3"})).is_ok()
    );
    // A snapshot is stored a moment after it is taken, so the third new one was taken after the message.
    for round in 0..3 {
        let path = state(&cluster, NAME);
        let before = fs::read(&path).ok();
        let mut ids = 0..;
        until("a new snapshot", PATIENCE, || {
            client.settle("publish", &said(&format!("{round}-{:?}", ids.next()), "outra"));
            (fs::read(&path).ok() != before).then_some(())
        });
    }
    cluster.process(NAME).kill9();
    let words = ["Anastácia", "tesouraria", "primeira", "argon2"];
    assert_eq!(telling(&cluster.data(NAME).join("snapshot"), &words), [""; 0]);
    cluster.process(NAME).start();
    cluster.wait_until_whole();
    assert!(has_logged(&cluster, NAME, FROM_SNAPSHOT));
    assert_eq!(telling(&cluster.data(NAME), &["um engano"]), [""; 0]);

    assert_eq!(client.settle("publish", &said("1", "a primeira mensagem")).index(), first);
    assert_eq!(client.settle("publish", &said("1", "outro texto")).data["reason"], "id_reused");
    assert!(client.settle("login", &login).data["session"].is_string());

    assert_eq!(cluster.process(NAME).terminate(), ProcessExit::Exited(0));
    let path = cluster.data(NAME).join("log.db");
    let mut log = fs::read(&path).expect("it is ours");
    let places: Vec<_> = (0..log.len()).filter(|at| log[*at..].starts_with(b"a primeira mensagem")).collect();
    places.iter().for_each(|at| log[*at] ^= 1);
    fs::write(&path, log).expect("it is ours");
    // First the check in the background finds it, and then a start without the snapshot. No other servidor has a copy.
    for _ in 0..2 {
        cluster.process(NAME).start();
        let lost = until("it names the lost text", PATIENCE, || {
            cluster.log_health(NAME).map(|log| log.lost_texts.first).filter(|lost| !lost.is_empty())
        });
        assert_eq!(lost, [first]);
        cluster.wait_until_whole();
        let page = client.settle("history", &json!({"channel": "tesouraria", "after": 0, "limit": 1}));
        assert!(page.is_ok() && !page.data.to_string().contains("primeira"), "{page:?}");
        cluster.process(NAME).kill9();
        fs::remove_dir_all(cluster.data(NAME).join("snapshot")).expect("it is ours");
    }
}

#[test]
fn more_writes_than_the_memory_remembers_are_slowed_down_with_the_reason() {
    let cluster = cluster_with(1, "--memory-limit=40KiB");
    let mut client = PlainClient::new(cluster.port("broker-1"));
    let mut publish = |id: u32| {
        let data = json!({"user": "ana", "channel": "nenhum", "message": "oi", "request_id": id.to_string()});
        client.settle("publish", &data)
    };
    let mut ids = 0..;
    let refused = until("a write is slowed down", PATIENCE, || {
        ids.by_ref().take(100).map(&mut publish).find(|reply| reply.data["reason"] == "rate_limited")
    });
    assert!(
        refused.data["description"].as_str().is_some_and(|it| it.contains("memória")),
        "{:?}",
        refused.data
    );
    assert!(refused.data["retry_after_ms"].as_u64() >= Some(1000));
    until("it passes later", PATIENCE, || {
        Some(publish(u32::MAX)).filter(|it| it.data["reason"] != "rate_limited")
    });
    assert!((0..30).all(|_| publish(0).reason() == "no_such_channel"), "a retry takes no memory");
    let number = |name| metric(cluster.http_port("servidor-1"), name);
    until("the metrics show it", PATIENCE, || {
        (number("papo_servidor_request_ids")? >= number("papo_servidor_request_id_threshold")?).then_some(())
    });
}
