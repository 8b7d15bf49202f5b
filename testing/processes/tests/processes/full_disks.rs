//! Full and read-only disks. There is a clear error, no acknowledged message is lost, and everything works again once there is
//! room.

use std::time::Duration;

use papo_kit::cluster::{Cluster, Gateway, ProcessExit};
use papo_kit::{PlainClient, Volume, metric, until};
use papo_processes::Load;
use serde_json::json;

use crate::operators::operate;

const LIMIT: Duration = Duration::from_secs(60);
/// A broker must answer within 5 s. A client that waits longer than this was left without an answer.
const DEADLINE: Duration = Duration::from_secs(30);
/// Enough for everything that a test writes, and small enough to be filled at once.
const SIZE: u64 = 16 << 20;

/// Whether a gauge of a servidor, such as `disk_full`, is 1.
fn shows(cluster: &Cluster, servidor: &str, gauge: &str) -> bool {
    metric(cluster.http_port(servidor), &format!("papo_servidor_{gauge}")) == Some(1.0)
}

/// Stops a servidor, and moves its data to a small disk.
fn moved_to_small_disk(cluster: &mut Cluster, servidor: &str, size: u64) -> Volume {
    assert_eq!(cluster.process(servidor).terminate(), ProcessExit::Exited(0));
    let disk = Volume::over(&cluster.data(servidor), size)
        .expect("file systems can be mounted: as root, or in `unshare --map-root-user --mount`");
    cluster.process(servidor).start();
    cluster.wait_until_whole();
    disk
}

#[test]
fn one_full_disk_is_tolerated_and_two_refuse_messages_until_there_is_space() {
    let mut cluster = Cluster::start();
    let coordinator = cluster.coordinator();
    let followers: Vec<String> =
        cluster.servidores().into_iter().filter(|name| *name != coordinator).collect();
    let mut disks = Vec::new();
    for follower in &followers {
        disks.push(moved_to_small_disk(&mut cluster, follower, SIZE));
    }
    let load = Load::start(&cluster);
    load.wait_for_more(60);

    disks[0].leave(0).expect("it is ours");
    until("the first servidor says that its disk is full", LIMIT, || {
        shows(&cluster, &followers[0], "disk_full").then_some(())
    });
    load.wait_for_more(60);
    assert!(cluster.log_tail(&followers[0], 1000).contains("disk is full"));

    let mut asker = PlainClient::new(cluster.port("broker-1"));
    asker.settle("login", &json!({"user": "ana"}));
    asker.settle("channel", &json!({"user": "ana", "channel": "cheio"}));
    disks[1].leave(0).expect("it is ours");
    let mut attempt = 0;
    let refused = until("one disk of three is no majority", LIMIT, || {
        attempt += 1;
        let message = json!({"user": "ana", "channel": "cheio", "message": "oi", "request_id": format!("full-{attempt}")});
        let answer = asker.ask("publish", &message, DEADLINE).expect("every request is answered");
        (!answer.is_ok() && answer.reason() == "disk_full").then_some(message)
    });
    for follower in &followers {
        assert!(shows(&cluster, follower, "disk_reserve"), "{follower} does not say so");
        assert_eq!(cluster.process(follower).ended(), None, "a full disk is waited out");
    }

    disks.iter().for_each(|disk| disk.relieve().expect("it is ours"));
    load.wait_for_more(60);
    until("the write that was refused succeeds under the same id", LIMIT, || {
        asker.ask("publish", &refused, DEADLINE).filter(|answer| answer.is_ok())
    });
    for follower in &followers {
        until("it logs that there is room again", LIMIT, || {
            let told = cluster.log_tail(follower, 1000).contains("more than its reserve again");
            (told && !shows(&cluster, follower, "disk_full")).then_some(())
        });
    }
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
}

#[test]
fn a_servidor_starts_only_once_its_disk_is_writable() {
    let mut cluster = Cluster::start();
    let load = Load::start(&cluster);
    load.wait_for_more(60);
    let victim = cluster.follower();
    let disk = moved_to_small_disk(&mut cluster, &victim, SIZE);

    for (trouble, words) in [("full", "is full"), ("read-only", "cannot be written")] {
        assert_eq!(cluster.process(&victim).terminate(), ProcessExit::Exited(0));
        match trouble {
            "full" => {
                std::fs::remove_file(cluster.data(&victim).join("ballast")).and_then(|()| disk.leave(0))
            }
            _ => disk.forbid_writing(),
        }
        .expect("it is ours");
        cluster.process(&victim).start();
        let ended = until("it refuses to start", LIMIT, || cluster.process(&victim).ended());
        let told = cluster.log_tail(&victim, 10);
        assert_eq!(ended, ProcessExit::Exited(74), "{trouble}: {told}");
        let data = cluster.data(&victim).display().to_string();
        assert!(told.contains(words) && told.contains(&data), "{trouble}: {told}");
        load.wait_for_more(30);

        disk.relieve().expect("it is ours");
        cluster.process(&victim).kill9();
        cluster.process(&victim).start();
        cluster.wait_until_whole();
    }
    load.wait_for_more(30);
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
}

#[test]
fn while_all_disks_are_full_people_read_also_after_a_restart_and_an_administrator_frees_room() {
    let mut cluster = Cluster::start();
    let servidores = cluster.servidores();
    for servidor in &servidores {
        cluster.process(servidor).set_variable("PAPO_ACCOUNT_DISK_QUOTA", "0");
    }
    // Two fillings, a start and the deletion can take all of the smallest ballast. These disks have twice that.
    let disks: Vec<_> =
        servidores.iter().map(|name| moved_to_small_disk(&mut cluster, name, 4 * SIZE)).collect();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let [ana, ended, eva] = ["ana", "ana", "eva"].map(|user| gateway.session(user));
    operate(&cluster, &["role", "ana", "admin"]).expect("an operator may");
    gateway.call(&ended, "logout", &json!({})).ok();
    gateway.call(&ana, "channel", &json!({"channel": "cofre", "private": true})).ok();
    let message = json!({"channel": "cofre", "message": "w".repeat(8000)});
    gateway.call(&ana, "publish", &message).ok();
    gateway.call(&eva, "channel", &json!({"channel": "lixo"})).ok();
    let junk = json!({"channel": "lixo", "message": "x".repeat(8000)});
    for _ in 0..500 {
        until("it is stored", LIMIT, || (gateway.call(&eva, "publish", &junk).status == 200).then_some(()));
    }

    // A restart empties the WALs. Otherwise a slow checkpoint decides how much of the ballast the first filling takes.
    for servidor in &servidores {
        assert_eq!(cluster.process(servidor).terminate(), ProcessExit::Exited(0));
    }
    cluster.start_all();
    cluster.wait_until_whole();
    for disk in &disks {
        disk.leave(0).expect("it is ours");
    }
    let read = |session| gateway.call(session, "messages", &json!({"channel": "cofre", "limit": 1}));
    let is_refused = || gateway.call(&ana, "publish", &message).refusal() == (507, "disk_full");
    until("a writer is told of the disks", LIMIT, || is_refused().then_some(()));
    assert_eq!(read(&ana).ok()["messages"][0]["user"], "ana");
    assert_eq!(read(&ended).status, 401);

    for (servidor, disk) in servidores.iter().zip(&disks) {
        assert_eq!(cluster.process(servidor).terminate(), ProcessExit::Exited(0));
        disk.leave(0).expect("it is ours");
    }
    cluster.start_all();
    assert_eq!(read(&ana).ok()["messages"][0]["user"], "ana");
    assert!(is_refused());

    let admin = gateway.session("ana");
    gateway.call(&admin, "deactivate", &json!({"user": "eva"})).ok();
    gateway.call(&admin, "delete_channel", &json!({"channel": "lixo"})).ok();
    until("writing resumes", LIMIT, || (gateway.call(&ana, "publish", &message).status == 200).then_some(()));
    cluster.assert_alike();
}
