//! All disks are restored from a copy, and the chat continues from there.

use std::path::Path;
use std::process::Command;
use std::time::Duration;

use papo_kit::cluster::{Browser, Cluster, Gateway, PATIENCE, ProcessExit};
use papo_kit::{Listener, PlainClient, until};
use serde_json::{Value, json};

fn say(asker: &mut PlainClient, word: &str, times: usize) -> Vec<String> {
    let texts: Vec<_> = (0..times).map(|number| format!("{word} {number}")).collect();
    for text in &texts {
        let publish = json!({"user": "bia", "channel": "geral", "message": text});
        assert!(asker.settle("publish", &publish).is_ok());
    }
    texts
}

fn copy(from: &Path, to: &Path) {
    let copied = Command::new("cp").arg("-a").args([from, to]).status().expect("there is cp");
    assert!(copied.success());
}

fn put_back(data: &Path, copied: &Path) {
    std::fs::remove_dir_all(data).expect("it can be removed");
    copy(copied, data);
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
    let session = asker.settle("login", &json!({"user": "ana"})).data["session"].clone();
    assert!(asker.settle("channel", &json!({"channel": "geral"})).is_ok());
    assert!(asker.settle("join", &json!({"user": "ana", "session": session, "channel": "geral"})).is_ok());
    say(&mut asker, "ontem", 3);
    while_nothing_runs(&mut cluster, copy);

    say(&mut asker, "hoje", 10);
    let read = asker.settle("sync", &json!({"user": "ana", "session": session, "since": 0}));
    assert_eq!(read.data["messages"].as_array().map(Vec::len), Some(13));
    while_nothing_runs(&mut cluster, put_back);

    // The broker still runs, and remembers what this connection has seen. It reports once that this is gone.
    assert_eq!(asker.settle("users", &json!({})).reason(), "ahead");
    let since = say(&mut asker, "depois da volta", 15);
    let (upto, at) = (&read.data["upto"], &read.data["timestamp"]);
    let request = json!({"user": "ana", "session": session, "since": upto, "at": at});
    let missed = asker.settle("sync", &request);
    let texts = missed.data["messages"].as_array().expect("messages").iter().map(|one| &one["message"]);
    assert_eq!(texts.collect::<Vec<_>>(), since.iter().collect::<Vec<_>>(), "{missed:?}");
    assert!(missed.data["restored"].as_u64() < upto.as_u64());
}

#[test]
fn disks_of_different_ages_do_not_serve_different_histories_side_by_side() {
    let mut cluster = Cluster::start();
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    assert!(asker.settle("channel", &json!({"channel": "geral"})).is_ok());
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

/// Follows the events as a page does, until it shows the last of `expected`.
#[track_caller]
fn assert_shows(page: &mut Browser, shown: &mut Vec<Value>, expected: &[String]) {
    let last = expected.last().expect("something is expected");
    until("the page shows the last message", PATIENCE, || {
        let event = page.read().expect("the connection is open");
        match event["event"].as_str() {
            Some("restored") => shown.retain(|message| message["index"].as_u64() <= event["index"].as_u64()),
            Some("message") => shown.push(event),
            _ => {}
        }
        shown.last().is_some_and(|message| message["text"] == *last).then_some(())
    });
    assert_eq!(shown.iter().map(|message| message["text"].clone()).collect::<Vec<_>>(), expected);
}

#[test]
fn an_open_page_follows_disks_that_are_put_back() {
    let mut cluster = Cluster::start();
    let mut gateway = Gateway::start(&cluster, "gateway-1", &[]);
    let cookie = gateway.register("ana");
    let mut page = gateway.resume(&cookie, &json!({ "understands": { "events": ["restored"] } }));
    for service in ["channel", "join"] {
        page.say(&json!({ "service": service, "channel": "geral" }));
        page.event("answer");
    }
    let broker = cluster.port("broker-1");
    let kept = say(&mut PlainClient::new(broker), "ontem", 2);
    while_nothing_runs(&mut cluster, copy);
    let mut shown = Vec::new();
    let lost = say(&mut PlainClient::new(broker), "hoje", 10);
    assert_shows(&mut page, &mut shown, &[kept.clone(), lost].concat());

    // The gateway finds a log that is shorter than what it has seen, and then one that is longer.
    for (word, times) in [("menos", 3), ("mais", 20)] {
        gateway.process().stop();
        while_nothing_runs(&mut cluster, put_back);
        let new = say(&mut PlainClient::new(broker), word, times);
        gateway.process().cont();
        assert_shows(&mut page, &mut shown, &[kept.clone(), new].concat());
    }
}

#[test]
fn proxies_forward_the_messages_of_a_new_log() {
    const BEFORE: usize = 100;
    let mut cluster = Cluster::start();
    let subscriber = Listener::new(cluster.port("proxy-1"), &["geral"]);
    let broker = cluster.port("broker-1");
    let connect = || {
        let mut asker = PlainClient::new(broker);
        assert!(asker.settle("channel", &json!({"channel": "geral"})).is_ok());
        asker
    };
    // A publication is lost while servidores still connect to the proxy.
    let first_heard = |asker: &mut PlainClient, word: &str| {
        until("a message is forwarded", PATIENCE, || {
            let said = say(asker, word, 1).remove(0);
            let mut heard = std::iter::from_fn(|| subscriber.next(Duration::from_secs(1)));
            heard.find(|(_, message)| message["message"] == said)?.1["index"].as_u64()
        })
    };
    let mut asker = connect();
    say(&mut asker, "ontem", BEFORE);
    let before = first_heard(&mut asker, "hoje");
    while_nothing_runs(&mut cluster, |data, _| std::fs::remove_dir_all(data).expect("it can be removed"));
    assert!(first_heard(&mut connect(), "depois") < before);
}
