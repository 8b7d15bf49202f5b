//! The real programs of the previous release are upgraded under load, rolled back, upgraded again, and the upgrade is finished.

mod people;

use std::collections::BTreeMap;
use std::fs;
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::Command;

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, Process, ProcessExit, Shape, beside, local};
use papo_kit::{PlainClient, PlainReply, until};
use papo_processes::{Load, ask};
use serde_json::{Value, json};

use crate::deleting::telling;
use people::{CHANNEL, People};

const GATEWAY: &str = "gateway";
/// The number of acknowledged messages that show that the chat works.
const MORE: u64 = 20;

#[test]
#[ignore = "needs Chromium and the previous release: make upgrade-test ARGS=processes"]
fn an_upgrade_a_rollback_and_a_finished_upgrade_lose_nothing() {
    let previous = std::env::var_os("PREVIOUS_PROGRAMS").expect("PREVIOUS_PROGRAMS names a folder");
    let previous = Path::new(&previous);
    let release = |papo: PathBuf| Command::new(papo).arg("--version").output().expect("it runs").stdout;
    assert_ne!(release(previous.join("papo")), release(beside("papo")), "both are the same release");

    let mut story = Story::begin(previous);
    let written_by_old = story.publish("um segredo da versão antiga");

    println!("upgrading");
    story.replace_each(None);
    assert_eq!(story.finished(), [false; 3], "the upgrade finished by itself");
    story.delete(written_by_old);
    let written_by_new = story.publish("um segredo da versão nova");

    println!("rolling back");
    story.replace_each(Some(previous));
    story.delete(written_by_new);
    let written_after_rollback = story.publish("um segredo depois da volta");

    println!("upgrading again");
    story.replace_each(None);
    assert_eq!(story.finished(), [false; 3], "the upgrade finished by itself");

    println!("finishing");
    story.finish();
    story.load.wait_for_files(8);
    story.delete(written_after_rollback);
    story.assert_disk_is_refused_by(previous);

    story.people.talk();
    let said = story.people.assert_all_shown_once();
    let history = request(&story.cluster, "history", &json!({ "channel": CHANNEL, "limit": 200 }));
    let stored = history.data["messages"].as_array().expect("a page").iter();
    assert_eq!(stored.filter_map(|record| record["message"].as_str()).collect::<Vec<_>>(), said);
    println!("the page and the terminal: {} messages, each shown and stored once", said.len());
    let ledger = story.load.finish();
    story.cluster.assert_kept(&[ledger]);
}

struct Story {
    people: People,
    load: Load,
    gateway: Gateway,
    cluster: Cluster,
    /// Of the author of the messages that are deleted.
    session: Value,
}

#[derive(Clone, Copy)]
struct Message {
    index: u64,
    text: &'static str,
}

impl Story {
    fn begin(previous: &Path) -> Self {
        let mut cluster =
            Cluster::lay_out(Shape::default(), &std::env::temp_dir(), &|_, _, port| local(port));
        cluster.processes().for_each(|process| process.comes_from(Some(previous)));
        cluster.start_all();
        cluster.wait_until_whole();
        let mut gateway = Gateway::start(&cluster, GATEWAY, &[]);
        gateway.process().kill9();
        gateway.process().comes_from(Some(previous));
        gateway.process().start();
        until("the old gateway listens", PATIENCE, || TcpStream::connect(local(gateway.port())).ok());

        let login = json!({ "user": "caio", "password": "um bom segredo", "request_id": "login" });
        let session = request(&cluster, "login", &login).data["session"].clone();
        request(
            &cluster,
            "channel",
            &json!({ "session": session, "channel": CHANNEL, "request_id": "channel" }),
        );
        let people = People::enter(&cluster, &gateway, previous);
        Self { people, load: Load::with_files(&cluster, 4.0), gateway, cluster, session }
    }

    fn process(&mut self, name: &str) -> &mut Process {
        if name == GATEWAY { self.gateway.process() } else { self.cluster.process(name) }
    }

    /// Restarts one process after the other from `programs`, or from today's. Servidores go first in both directions, so that
    /// old ones meet new brokers, proxies and gateways, and the other way round.
    fn replace_each(&mut self, programs: Option<&Path>) {
        for name in self.cluster.names().iter().map(String::as_str).chain([GATEWAY]) {
            self.people.talk();
            assert_eq!(self.process(name).terminate(), ProcessExit::Exited(0), "{name} after SIGTERM");
            self.people.talk();
            self.load.wait_for_more(MORE);
            self.process(name).comes_from(programs);
            self.process(name).start();
            self.cluster.wait_until_whole();
            self.load.wait_for_more(MORE);
            self.people.assert_all_shown_once();
        }
    }

    /// Returns for each servidor whether the newest cluster version is in force.
    fn finished(&self) -> Vec<bool> {
        let is_finished = |servidor: &String| {
            let status = ask(&mut self.cluster.plain_client(servidor), "status", &json!({})).data;
            status["cluster_version"] == status["supported_version"].as_u64().expect("a version")
        };
        self.cluster.servidores().iter().map(is_finished).collect()
    }

    fn finish(&mut self) {
        self.people.talk();
        let mut papo = Command::new(beside("papo"));
        papo.args(["upgrade", "finish"]).env("PAPO_KEYS", &self.cluster.reach().keys);
        let output = papo.env("PAPO_FROM", local(self.cluster.port("servidor-1")).to_string()).output();
        let output = output.expect("it runs");
        assert!(output.status.success(), "{output:?}");
        until("every servidor has the new cluster version", PATIENCE, || {
            (self.finished() == [true; 3]).then_some(())
        });
        self.load.wait_for_more(MORE);
    }

    fn publish(&mut self, text: &'static str) -> Message {
        // Request ids are never erased, so this one must differ from the text.
        let id = text.to_uppercase();
        let data = json!({ "session": self.session, "channel": CHANNEL, "message": text, "request_id": id });
        let index = request(&self.cluster, "publish", &data).index();
        self.wait_for_text(text, true);
        Message { index, text }
    }

    fn delete(&mut self, Message { index, text }: Message) {
        let data =
            json!({ "session": self.session, "target": index, "request_id": format!("delete {index}") });
        request(&self.cluster, "delete", &data);
        self.wait_for_text(text, false);
    }

    fn wait_for_text(&mut self, text: &str, is_there: bool) {
        let what = format!("{text:?} is {}", if is_there { "on" } else { "gone from" });
        for servidor in self.cluster.servidores() {
            until(&format!("{what} the disk of {servidor}"), PATIENCE, || {
                (telling(&self.cluster.data(&servidor), &[text]).is_empty() != is_there).then_some(())
            });
        }
        until(&format!("{what} the page"), PATIENCE, || {
            (self.people.on_page().iter().any(|shown| shown == text) == is_there).then_some(())
        });
    }

    fn assert_disk_is_refused_by(&mut self, previous: &Path) {
        let name = self.cluster.follower();
        let data = self.cluster.data(&name);
        let servidor = self.cluster.process(&name);
        assert_eq!(servidor.terminate(), ProcessExit::Exited(0));
        let before = files(&data);
        servidor.comes_from(Some(previous));
        servidor.start();
        let exit = until("the old servidor refuses the disk", PATIENCE, || servidor.ended());
        let reason = servidor.log_tail(1);
        println!("the old servidor: {exit:?}, {reason}");
        assert_eq!(exit, ProcessExit::Exited(74), "{reason}");
        assert!(reason.contains("run the version that wrote it"), "{reason}");
        let after = files(&data);
        let changed = before.keys().chain(after.keys()).find(|file| before.get(*file) != after.get(*file));
        assert_eq!(changed, None, "the old servidor changed the disk");

        servidor.kill9();
        servidor.comes_from(None);
        servidor.start();
        self.cluster.wait_until_whole();
        self.load.wait_for_more(MORE);
    }
}

/// Repeats a request until it has an outcome, which must be success. An election may still be going on.
#[track_caller]
fn request(cluster: &Cluster, service: &str, data: &Value) -> PlainReply {
    let mut client = PlainClient::new(cluster.port("broker-1"));
    let reply = until(&format!("`{service}` has an outcome"), PATIENCE, || {
        Some(ask(&mut client, service, data))
            .filter(|reply| !["unknown", "not_ordered", "unavailable"].contains(&reply.reason()))
    });
    assert!(reply.is_ok(), "{reply:?}");
    reply
}

/// Returns the files that hold data. SQLite creates an empty WAL and its index (`-shm`) even if it only reads.
fn files(directory: &Path) -> BTreeMap<PathBuf, Vec<u8>> {
    let paths = fs::read_dir(directory).expect("a directory").map(|entry| entry.expect("an entry").path());
    let (folders, paths): (Vec<_>, Vec<_>) = paths.partition(|path| path.is_dir());
    paths
        .into_iter()
        .filter(|path| !path.to_string_lossy().ends_with("-shm"))
        .map(|path| (path.clone(), fs::read(path).expect("a file")))
        .filter(|(_, bytes)| !bytes.is_empty())
        .chain(folders.iter().flat_map(|folder| files(folder)))
        .collect()
}
