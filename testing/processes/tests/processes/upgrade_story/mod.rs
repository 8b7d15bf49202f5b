//! The real programs of the previous release are upgraded under load, rolled back, upgraded again, and the upgrade is finished.

mod people;

use std::collections::BTreeMap;
use std::fs;
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::time::Duration;

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, Process, ProcessExit, Shape, beside, local};
use papo_kit::{get, until};
use papo_processes::Load;
use papo_protocol::CLUSTER_VERSION;
use papo_protocol::clock::timestamp;
use papo_service::wall_time;
use serde_json::{Value, json};

use crate::archives::Archive;
use crate::deleting::telling;
use crate::releases::{
    Release, assert_oldest_served_version, cluster_versions, finish_upgrade, papo, sha256,
};
use people::{CHANNEL, People};

const GATEWAY: &str = "gateway";
/// The number of acknowledged messages that show that the chat works.
const MORE: u64 = 20;
/// The same for files.
const MORE_FILES: u64 = 1;
/// Writes and deletes the threads.
const AUTHOR: &str = "caio";
/// The channel that gets the handles and the scheduled messages.
const TEAM: &str = "obras";

#[test]
#[ignore = "needs Chromium and the previous release: make upgrade-test ARGS=processes"]
fn an_upgrade_a_rollback_and_a_finished_upgrade_lose_nothing() {
    let previous = &previous_programs();
    let mut story = Story::begin(previous);
    let version = cluster_versions(&story.cluster);
    let has_same_formats = version == [CLUSTER_VERSION; 3];
    assert!(
        has_same_formats || version == [CLUSTER_VERSION - 1; 3],
        "only the release before can be rolled back to: {version:?}"
    );
    let written_by_old = story.write("da versão antiga");

    println!("upgrading");
    story.replace_each(None);
    assert_eq!(cluster_versions(&story.cluster), version, "the upgrade finished by itself");
    story.read_and_delete(&written_by_old);
    let written_by_new = story.write("da versão nova");

    println!("rolling back");
    story.replace_each(Some(previous));
    story.read_and_delete(&written_by_new);
    let written_after_rollback = story.write("depois da volta");

    println!("upgrading again");
    story.replace_each(None);
    assert_eq!(cluster_versions(&story.cluster), version, "the upgrade finished by itself");

    println!("finishing");
    story.finish();
    story.read_and_delete(&written_after_rollback);
    if has_same_formats {
        println!("rolling back after the finish");
        let written_after_finish = story.write("depois do fim");
        story.replace_each(Some(previous));
        story.read_and_delete(&written_after_finish);
    } else {
        story.assert_disk_is_refused_by(previous);
        story.replace_archiver(None);
        until("the previous release refuses the archive", PATIENCE, || {
            story.archive.check_with(Some(previous)).err().filter(|it| it.contains("a newer release"))
        });
    }

    story.people.talk();
    let said = story.people.assert_all_shown_once();
    let history = story.call("history", &json!({ "channel": CHANNEL, "limit": 200 }));
    let stored = history["messages"].as_array().expect("a page").iter();
    assert_eq!(stored.filter_map(|record| record["message"].as_str()).collect::<Vec<_>>(), said);
    println!("the page and the terminal: {} messages, each shown and stored once", said.len());
    let ledger = story.load.finish();
    story.cluster.assert_kept(&[ledger]);
}

#[test]
#[ignore = "needs the previous release: make upgrade-test ARGS=processes"]
fn a_chat_whose_last_upgrade_was_never_finished_rolls_only_after_the_finish() {
    roll_unfinished(Release("6275897"), 2, ["lia", "mauro"]);
    roll_unfinished(Release("2a59ace"), 3, ["paula", "paula"]);
    roll_unfinished(Release("f5c4fc9"), 4, ["paula", "paula"]);
}

/// Starts the previous release on the disks of an older one, which have that cluster version, and upgrades it.
fn roll_unfinished(release: Release, version: u32, [author, dst]: [&str; 2]) {
    let mut chat = release.start_with(Some(&previous_programs()));
    assert_check_fails(&chat.cluster);

    // It has the highest rank, so it would coordinate if it could.
    let first = "servidor-3";
    replace(&mut chat.cluster, first);
    until("the new servidor asks for the finish", PATIENCE, || {
        chat.cluster.log_tail(first, 100).contains("papo upgrade finish").then_some(())
    });
    let is_ready = || get(chat.cluster.http_port(first), "/readyz").is_some_and(|page| page.status == 200);
    assert!(!is_ready());
    assert_check_fails(&chat.cluster);
    assert_eq!(cluster_versions(&chat.cluster).into_iter().max(), Some(version));

    let finish = papo(&chat.cluster).args(["upgrade", "finish"]).output().expect("it runs");
    assert!(finish.status.success(), "{finish:?}");
    until("the new servidor is ready", PATIENCE, || is_ready().then_some(()));
    assert_oldest_served_version(&chat.cluster);
    assert!(papo(&chat.cluster).args(["upgrade", "check"]).status().expect("it runs").success());

    for name in chat.cluster.names().into_iter().filter(|name| name != first) {
        replace(&mut chat.cluster, &name);
        chat.cluster.wait_until_whole();
        // No recorded answer includes this conversation.
        chat.must(author, "message", &json!({ "dst": dst, "message": name }));
        chat.assert_answers(release.reads());
    }
    assert_oldest_served_version(&chat.cluster);
    finish_upgrade(&chat.cluster);
    chat.assert_answers(release.reads());
    chat.assert_equal_digests();
}

/// Restarts a process with today's program.
fn replace(cluster: &mut Cluster, name: &str) {
    let process = cluster.process(name);
    assert_eq!(process.terminate(), ProcessExit::Exited(0), "{name} after SIGTERM");
    process.comes_from(None);
    process.start();
}

#[track_caller]
fn assert_check_fails(cluster: &Cluster) {
    let check = papo(cluster).args(["upgrade", "check"]).output().expect("it runs");
    assert_eq!(check.status.code(), Some(1), "{check:?}");
    assert!(String::from_utf8_lossy(&check.stderr).contains("papo upgrade finish"), "{check:?}");
}

#[test]
#[ignore = "needs the previous release: make upgrade-test ARGS=processes"]
fn the_previous_release_opens_a_rewritten_log_and_deletes_an_unfinished_one() {
    crate::rewriting::shrink_with_a_kill(Some(&previous_programs()));
}

fn previous_programs() -> PathBuf {
    let folder =
        PathBuf::from(std::env::var_os("PREVIOUS_PROGRAMS").expect("PREVIOUS_PROGRAMS names a folder"));
    // Both may report the same version number, so the programs themselves are compared.
    assert_ne!(sha256(&folder.join("papo")), sha256(&beside("papo")), "both are the same release");
    folder
}

struct Story {
    people: People,
    archive: Archive,
    load: Load,
    gateway: Gateway,
    cluster: Cluster,
    /// Of [`AUTHOR`].
    session: String,
}

/// What one release writes, and another reads and erases.
struct Written {
    thread: Thread,
    /// The handle of a channel.
    handle: String,
    /// The index and the text of a message for tomorrow.
    scheduled: (Value, String),
    keyword: String,
}

/// An edited message with a reaction, and a reply with a file.
struct Thread {
    root: u64,
    reply: u64,
    /// The text of the root.
    text: String,
    file: String,
    /// The content of the file.
    attached: String,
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

        let session = gateway.session(AUTHOR);
        gateway.call(&session, "channel", &json!({ "channel": CHANNEL })).ok();
        gateway.call(&session, "channel", &json!({ "channel": TEAM })).ok();
        let people = People::enter(&cluster, &gateway, previous);
        let mut archive = Archive::lay_out(&cluster, None);
        archive.papo(&["archive-key", &cluster.folder().join("key").display().to_string()]);
        archive.process.comes_from(Some(previous));
        archive.process.start();
        Self { people, archive, load: Load::with_files(&cluster, 4.0), gateway, cluster, session }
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
            self.load.wait_for_files(MORE_FILES);
            self.people.assert_all_shown_once();
        }
        self.replace_archiver(programs);
    }

    /// The archiver is killed, so that it cannot tidy up for the previous release.
    fn replace_archiver(&mut self, programs: Option<&Path>) {
        let coordinator = self.cluster.coordinator();
        let written = until("it answers", PATIENCE, || self.cluster.status(&coordinator)).applied;
        self.archive.catch_up(&mut self.cluster);
        self.archive.process.kill9();
        let archived = self.archive.check_with(programs).expect("it is whole");
        assert!(archived >= written, "the archive ends at {archived}, and the chat had {written}");
        self.archive.process.comes_from(programs);
        self.archive.process.start();
    }

    fn finish(&mut self) {
        self.people.talk();
        finish_upgrade(&self.cluster);
        self.load.wait_for_more(MORE);
        self.load.wait_for_files(MORE_FILES);
    }

    #[track_caller]
    fn call(&self, service: &str, data: &Value) -> Value {
        self.gateway.call(&self.session, service, data).ok()
    }

    fn write(&mut self, when: &str) -> Written {
        let handle = when.replace(' ', "-");
        self.call("handle", &json!({ "channel": TEAM, "handle": handle }));
        let text = format!("um plano {when}");
        let at = timestamp::format(wall_time().plus(Duration::from_hours(24)));
        let index =
            self.call("schedule", &json!({ "channel": TEAM, "message": text, "at": at }))["index"].take();
        self.wait_for_disks(&text, true);
        let keyword = format!("palavra {when}");
        self.call("keywords", &json!({ "keywords": [keyword] }));
        self.wait_for_disks(&keyword, true);
        Written { thread: self.write_thread(when), handle, scheduled: (index, text), keyword }
    }

    fn read_and_delete(&mut self, Written { thread, handle, scheduled: (index, text), keyword }: &Written) {
        self.read_and_delete_thread(thread);
        assert_eq!(self.call("handles", &json!({}))["handles"][0]["handle"], *handle);
        assert_eq!(self.call("scheduled", &json!({}))["messages"][0]["message"], *text);
        assert_eq!(self.call("full_preferences", &json!({}))["keywords"], json!([keyword]));
        self.call("keywords", &json!({ "keywords": [] }));
        self.call("handle", &json!({ "channel": TEAM, "remove": true }));
        self.call("unschedule", &json!({ "target": index }));
        for erased in [handle, text, keyword] {
            self.wait_for_disks(erased, false);
        }
    }

    fn write_thread(&mut self, when: &str) -> Thread {
        let [draft, text, attached] =
            ["um rascunho", "um segredo", "um anexo"].map(|what| format!("{what} {when}"));
        let index = |answer: Value| answer["index"].as_u64().expect("an index");
        let root = index(self.call("publish", &json!({ "channel": CHANNEL, "message": draft })));
        self.wait_for_text(&draft, true);
        self.call("edit", &json!({ "target": root, "message": text }));
        self.wait_for_text(&text, true);
        self.wait_for_text(&draft, false);
        self.call("react", &json!({ "target": root, "emoji": "🎉" }));

        let upload = until("the upload has an outcome", PATIENCE, || {
            Some(self.gateway.upload(&self.session, "anexo.txt", attached.as_bytes()))
                .filter(|it| it.status != 503)
        });
        let file = upload.ok()["file"].as_str().expect("an id").to_owned();
        let reply = json!({ "channel": CHANNEL, "message": "", "reply_to": root, "files": [file] });
        let reply = index(self.call("publish", &reply));
        self.wait_for_disks(&attached, true);
        Thread { root, reply, text, file, attached }
    }

    fn read_and_delete_thread(&mut self, Thread { root, reply, text, file, attached }: &Thread) {
        let page = self.call("messages", &json!({ "channel": CHANNEL, "thread": root }));
        assert_eq!(page["root"]["message"], *text);
        assert_eq!(page["root"]["reactions"], json!({ "🎉": [AUTHOR] }));
        assert_eq!(page["messages"][0]["files"][0]["id"], *file);
        let download = until("the download has an outcome", PATIENCE, || {
            Some(self.gateway.download(&self.session, file, &[])).filter(|it| it.status != 503)
        });
        assert_eq!(download.bytes, attached.as_bytes());

        for target in [reply, root] {
            self.call("delete", &json!({ "target": target }));
        }
        self.wait_for_text(text, false);
        self.wait_for_disks(attached, false);
    }

    fn wait_for_disks(&self, text: &str, is_there: bool) {
        for servidor in self.cluster.servidores() {
            until(&format!("{} the disk of {servidor}", presence(text, is_there)), PATIENCE, || {
                (telling(&self.cluster.data(&servidor), &[text]).is_empty() != is_there).then_some(())
            });
        }
    }

    fn wait_for_text(&mut self, text: &str, is_there: bool) {
        self.wait_for_disks(text, is_there);
        until(&format!("{} the page", presence(text, is_there)), PATIENCE, || {
            (self.people.on_page().iter().any(|shown| shown.starts_with(text)) == is_there).then_some(())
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
        assert!(reason.contains("a newer release of Papo wrote it"), "{reason}");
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

fn presence(text: &str, is_there: bool) -> String {
    format!("{text:?} is {}", if is_there { "on" } else { "gone from" })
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
