//! Runs today's programs on what an earlier release stored in `testing/releases`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, Process, Shape, beside, local};
use papo_kit::{PlainClient, PlainReply, Terminal, until};
use papo_protocol::{CLUSTER_VERSION, OLDEST_SERVED_VERSION};
use papo_service::keys;
use papo_transport::ZmqContext;
use serde_json::{Value, json};

use crate::archives::Archive;
use crate::second_factor::code;

/// The files of a release, by its commit.
#[derive(Clone, Copy)]
pub(crate) struct Release(pub(crate) &'static str);

/// A read, and what the release answered.
pub(crate) struct RecordedRead {
    pub(crate) user: String,
    pub(crate) service: String,
    pub(crate) data: Value,
    pub(crate) answer: Value,
    /// Whether a restored backup gives this answer too.
    pub(crate) is_restored: bool,
}

impl Release {
    pub(crate) fn path(self, file: &str) -> PathBuf {
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../releases").join(self.0).join(file)
    }

    pub(crate) fn json(self, file: &str) -> Value {
        serde_json::from_slice(&fs::read(self.path(file)).expect("it is in the repository")).expect("JSON")
    }

    pub(crate) fn reads(self) -> Vec<RecordedRead> {
        let lines = fs::read_to_string(self.path("answers.jsonl")).expect("it is in the repository");
        // Release 0.4.0 showed the mention of a renamed handle as that of a deleted account. No other recorded mention has that name.
        let lines = lines.replace(r#","mentions":["(conta apagada)"]"#, "");
        let read = |line| {
            let mut read: Value = serde_json::from_str(line).expect("JSON");
            let [user, service] =
                ["user", "service"].map(|key| read[key].as_str().expect("a text").to_owned());
            let is_restored = read["restored"] != false;
            RecordedRead {
                user,
                service,
                data: read["data"].take(),
                answer: read["answer"].take(),
                is_restored,
            }
        };
        lines.lines().map(read).collect()
    }

    /// Returns a cluster with copies of the disks, and nothing started.
    fn lay_out(self) -> Cluster {
        let cluster = Cluster::lay_out(Shape::default(), &std::env::temp_dir(), &|_, _, port| local(port));
        for servidor in cluster.servidores() {
            let data = cluster.data(&servidor);
            fs::create_dir_all(&data).expect("the folder is ours");
            let mut tar = Command::new("tar");
            run(tar
                .current_dir(data)
                .arg("-xzf")
                .arg(self.path("disks.tar.gz"))
                .args(["--strip-components=1", &servidor]));
        }
        cluster
    }

    /// Starts a chat on copies of the disks. It goes to the oldest version that is served, and no further.
    pub(crate) fn start(self) -> OldChat {
        self.start_with(None)
    }

    /// Like [`Release::start`], with the programs in a folder instead of today's.
    pub(crate) fn start_with(self, programs: Option<&Path>) -> OldChat {
        self.start_after(|process| process.comes_from(programs))
    }

    /// Like [`Release::start`], after a change to each process.
    pub(crate) fn start_after(self, prepare: impl FnMut(&mut Process)) -> OldChat {
        let mut cluster = self.lay_out();
        cluster.processes().for_each(prepare);
        cluster.start_all();
        cluster.wait_until_whole();
        OldChat::new(self, cluster)
    }

    /// Like [`Release::start`], with one servidor down.
    pub(crate) fn start_without(self, servidor: &str) -> OldChat {
        let mut cluster = self.lay_out();
        cluster.processes().filter(|process| process.name() != servidor).for_each(Process::start);
        OldChat::new(self, cluster)
    }

    /// Restores a backup of the release into a new chat.
    pub(crate) fn restore(self, backup: &str) -> OldChat {
        let cluster = Cluster::start();
        run(papo(&cluster).arg("import").arg(self.path(backup)));
        OldChat::new(self, cluster)
    }

    /// Restores the archive of the release onto the first disk of a new chat. The other servidores copy it from there.
    pub(crate) fn restore_archive(self) -> OldChat {
        let mut cluster =
            Cluster::lay_out(Shape::default(), &std::env::temp_dir(), &|_, _, port| local(port));
        run(Command::new("tar").current_dir(cluster.folder()).arg("-xzf").arg(self.path("archive.tar.gz")));
        // The restore asks the other servidores whether their disks are empty too.
        cluster.processes().filter(|process| process.name() != "servidor-1").for_each(Process::start);
        let servidores = cluster.servidores();
        let peers: Vec<_> = servidores.iter().map(|name| local(cluster.port(name)).to_string()).collect();
        let mut restore = papo(&cluster);
        restore.arg("restore").arg(cluster.folder().join("archive"));
        restore.arg("--key").arg(self.path("archive.key"));
        restore.arg("--data").arg(cluster.data("servidor-1"));
        restore.args(["--layout=disk", "--name=servidor-1", "--genesis", &servidores.join(",")]);
        run(restore.args(["--peers", &peers.join(",")]));
        cluster.process("servidor-1").start();
        cluster.wait_until_whole();
        OldChat::new(self, cluster)
    }

    /// `pinned` is the checksum of the list of checksums.
    #[track_caller]
    pub(crate) fn assert_unchanged(self, pinned: &str) {
        assert_eq!(sha256(&self.path("SHA256SUMS")), pinned, "the files of a release must never change");
        run(Command::new("sha256sum").current_dir(self.path("")).args(["--check", "SHA256SUMS"]));
    }

    pub(crate) fn assert_each_disk_gives_the_digest(self) {
        self.assert_each_disk_gives_the_digest_and(|_, _| {});
    }

    /// `check` gets each servidor while it has exactly the state that the release left, in which nothing has expired.
    pub(crate) fn assert_each_disk_gives_the_digest_and(self, check: impl Fn(&Cluster, &str)) {
        let expected = self.json("digest.json");
        let mut cluster = self.lay_out();
        // One at a time: without a majority, nothing is added to the log.
        for servidor in cluster.servidores() {
            cluster.process(&servidor).start();
            let status = until(&format!("{servidor} applies its log"), PATIENCE, || {
                cluster.status(&servidor).filter(|status| expected["applied"] == status.applied)
            });
            assert_eq!(status.digest, expected["digest"], "of {servidor}");
            check(&cluster, &servidor);
            cluster.process(&servidor).kill9();
        }
    }
}

/// A running chat with the data of a release. People log in as its `logins.json` says, before their first request.
pub(crate) struct OldChat {
    pub(crate) client: PlainClient,
    pub(crate) cluster: Cluster,
    release: Release,
    sessions: BTreeMap<String, String>,
}

impl OldChat {
    fn new(release: Release, cluster: Cluster) -> Self {
        Self {
            client: PlainClient::new(cluster.port("broker-1")),
            cluster,
            release,
            sessions: BTreeMap::new(),
        }
    }

    pub(crate) fn accept_clock(&self) {
        run(papo(&self.cluster).args(["clock", "accept"]));
    }

    /// Returns everybody who can log in.
    pub(crate) fn people(&self) -> Vec<String> {
        self.release.json("logins.json").as_object().expect("a map").keys().cloned().collect()
    }

    #[track_caller]
    pub(crate) fn session(&mut self, user: &str) -> String {
        if !self.sessions.contains_key(user) {
            let mut login = self.release.json("logins.json")[user].take();
            if login["password"].is_string() {
                login["user"] = user.into();
                login = self.client.settle("login", &login).data;
            } else if login["sso_login"].is_object() {
                login["sso_login"]["user"] = user.into();
                let keys = keys::read(&self.cluster.reach().keys.with_file_name(keys::GATEWAYS));
                let context = ZmqContext::with_keys(keys.expect("keys")).expect("libzmq has CURVE");
                let mut gateway = PlainClient::with(&context, self.cluster.port("broker-1"));
                login = gateway.settle("sso_login", &login["sso_login"]).data;
            }
            let Some(session) = login["session"].as_str() else { panic!("{user} cannot log in: {login}") };
            self.sessions.insert(user.to_owned(), session.to_owned());
        }
        self.sessions[user].clone()
    }

    #[track_caller]
    pub(crate) fn ask(&mut self, user: &str, service: &str, data: &Value) -> PlainReply {
        let mut data = data.clone();
        data["session"] = self.session(user).into();
        self.client.settle(service, &data)
    }

    /// Like [`OldChat::ask`], for a request that must succeed.
    #[track_caller]
    pub(crate) fn must(&mut self, user: &str, service: &str, data: &Value) -> Value {
        let reply = self.ask(user, service, data);
        assert!(reply.is_ok(), "{user} asks for {service} {data}: {reply:?}");
        reply.data
    }

    #[track_caller]
    pub(crate) fn assert_answers(&mut self, reads: impl IntoIterator<Item = RecordedRead>) {
        let mut found = Vec::new();
        for RecordedRead { user, service, data, mut answer, .. } in reads {
            let mut today = match service.as_str() {
                "search" | "full_search" => self.search(&user, &service, data.clone()),
                _ => self.ask(&user, &service, &data).data,
            };
            if let Some(Value::Array(rights)) = today.pointer_mut("/may/here") {
                // No release has user groups.
                rights.retain(|right| right != "tie" && right != "untie");
                // A release without calls or handles had no rights for them.
                if ["2ec15c8", "6275897", "2a59ace", "f5c4fc9"].contains(&self.release.0) {
                    rights.retain(|right| right != "call" && right != "join_call");
                }
                if ["2ec15c8", "6275897", "2a59ace"].contains(&self.release.0) {
                    rights.retain(|right| right != "handle");
                }
            }
            if self.release.0 == "f5c4fc9" && service == "audit_trail" {
                allow_corrected_handles(&mut answer, &mut today);
            }
            // These releases left a link open to somebody who had used it, and showed bots a suspended address.
            if service == "departure" && data["person"] == "bia" && today["invitation_links"] == 1 {
                answer["invitation_links"] = 1.into();
            }
            if user == "robo" && service == "people" {
                for person in answer["people"].as_array_mut().expect("a list") {
                    person.as_object_mut().expect("a map").retain(|_, value| value != "suspensa@example.org");
                }
                assert!(!today.to_string().contains("suspensa@example.org"));
            }
            found.extend(differences(&format!("{user} asks for {service} {data}: "), &answer, Some(&today)));
        }
        assert!(found.is_empty(), "{}", found.join("\n"));
    }

    /// Returns all hits as one page. A busy servidor ends a page early, and one that has just started may still be indexing.
    #[track_caller]
    fn search(&mut self, user: &str, service: &str, mut data: Value) -> Value {
        let mut hits = Vec::new();
        let mut last = until("the search ends", PATIENCE, || {
            let mut page = Some(self.must(user, service, &data)).filter(|page| page["indexing"].is_null())?;
            hits.append(page["messages"].as_array_mut().expect("a list"));
            data["before"] = page["next"].clone();
            (page["more"] == false).then_some(page)
        });
        last["messages"] = hits.into();
        last
    }

    /// This is no audit, which knows neither imported clocks nor logins that replace a password.
    #[track_caller]
    pub(crate) fn assert_equal_digests(&self) {
        let digests: Vec<_> =
            self.cluster.read_back().digests.into_iter().map(|state| state.digest).collect();
        assert_eq!(digests, [digests[0].as_str(); 3]);
    }

    /// The name has no password, so only the saved session proves it, and that session never expires.
    pub(crate) fn assert_terminal_continues(&self) {
        let state = self.cluster.folder().join("client-state");
        run(Command::new("cp").arg("-r").arg(self.release.path("client-state")).arg(&state));
        let mut command = Command::new(beside("cliente"));
        command.arg(format!("--broker={}", local(self.cluster.port("broker-1"))));
        command.arg(format!("--proxy={}", local(self.cluster.port("proxy-1"))));
        command.arg("--state").arg(state).args(["--user=tito", "--language=pt"]);
        let mut terminal = Terminal::start(command, PATIENCE);
        let shown = terminal.see("enquanto tito estava fora") + &terminal.see("de ana para tito");
        assert!(!shown.contains("do terminal"), "it shows again what it had shown: {shown}");
    }
}

/// The audit trail of 0.4.0 showed a former handle as a deleted account, and hid who had set that of a private channel.
fn allow_corrected_handles(recorded: &mut Value, today: &mut Value) {
    for event in recorded["events"].as_array_mut().expect("a list") {
        if event["action"] == "set_handle" && event["user_number"].is_number() {
            event.as_object_mut().expect("a map").retain(|key, _| key != "user" && key != "user_number");
        }
    }
    let events = today["events"].as_array_mut().expect("a list");
    events.retain(|event| event["action"] != "set_handle" || event["channels"] != json!([]));
}

/// Checks a chat that has the log of its release. From 6275897 on, each release has the people and files that this needs.
pub(crate) fn assert_as_left(chat: &mut OldChat) {
    chat.assert_answers(chat.release.reads());
    chat.assert_terminal_continues();
    assert_files_and_credentials(chat);
    for user in chat.people() {
        chat.must(&user, "publish", &json!({ "channel": "geral", "message": "ainda aqui" }));
    }
    chat.assert_equal_digests();
}

/// Like [`assert_as_left`], for a chat that was restored from a backup.
pub(crate) fn assert_restored(chat: &mut OldChat) {
    /// A restore gives records new indices and request ids.
    fn remove_indices(value: &mut Value) {
        match value {
            Value::Object(keys) => {
                keys.retain(|key, value| key != "request_id" && !holds_index(key, value));
                keys.values_mut().for_each(remove_indices);
            }
            Value::Array(items) => items.iter_mut().for_each(remove_indices),
            _ => {}
        }
    }

    let mut reads = chat.release.reads();
    reads.retain(|read| read.is_restored);
    // Sessions end with a restore, and `gil` has no password.
    reads.retain(|read| read.user != "gil" && read.data["thread"].is_null() && read.data["around"].is_null());
    // A backup lacks parts of the audit trail, such as the acts in deleted channels.
    reads.retain(|read| !["audit", "audit_trail"].contains(&read.service.as_str()));
    // Targets are indices, which have changed.
    reads.retain(|read| read.data["targets"].is_null());
    for read in &mut reads {
        remove_indices(&mut read.answer);
        // The id of a section is an index too, unlike the ids of tokens and invitations.
        for section in read.answer.get_mut("sections").and_then(Value::as_array_mut).into_iter().flatten() {
            section.as_object_mut().expect("a map").remove("id");
        }
        // The original chat may have sent a scheduled message, so a restore returns them all.
        if read.service == "scheduled" {
            for message in read.answer["messages"].as_array_mut().expect("a list") {
                message["refused"] = "restored".into();
            }
        }
    }
    chat.assert_answers(reads);
    assert_files_and_credentials(chat);
}

fn holds_index(key: &str, value: &Value) -> bool {
    match key {
        "index" | "previous" | "reply_to" | "target" | "thread" | "upto" | "joined" | "last" | "found"
        | "at" | "first" | "marked" | "revision" | "section" | "closed" => value.is_number(),
        "all" | "reminders" | "chosen_threads" => value.is_array(),
        // A deleted account is named by a placeholder, a colon and an index.
        "with" => value.as_str().is_some_and(|name| name.contains(':')),
        _ => false,
    }
}

fn assert_files_and_credentials(chat: &mut OldChat) {
    let gateway = Gateway::start(&chat.cluster, "gateway", &["--registration=invite"]);
    for (name, file) in chat.release.json("files.json").as_object().expect("a map") {
        let session = chat.session(text(&file["user"]));
        let download = gateway.download(&session, text(&file["file"]), &[]);
        assert_eq!(download.status, 200, "{name}: {}", download.body);
        let path = chat.cluster.folder().join(name);
        fs::write(&path, download.bytes).expect("the folder is ours");
        assert_eq!(sha256(&path), file["sha256"], "{name}");
    }

    let tokens = chat.release.json("tokens.json");
    let read = |token| gateway.call(text(&tokens[token]), "about", &json!({ "channel": "cofre" })).status;
    assert_eq!([read("bia"), read("revoked")], [200, 401]);

    let post = |hook| {
        let path = format!("/hooks/{}", text(&tokens[hook]));
        gateway.ask("POST", &path, "", &json!({ "text": "disco livre" })).status
    };
    assert_eq!([post("hook"), post("revoked_hook")], [200, 404]);

    let register = |link| {
        let login = json!({ "user": link, "password": "um bom segredo", "register": true, "invitation": tokens[link], "request_id": link });
        let answer = gateway.ask("POST", "/session", "", &login);
        (answer.cookie.is_some(), answer.body["reason"].clone())
    };
    assert_eq!(register("invitation"), (true, Value::Null));
    assert_eq!(register("revoked_invitation"), (false, "invitation_used".into()));

    for (user, password) in [("expulsa", "senha de expulsa"), ("caio", "primeira senha")] {
        let answer = chat.client.settle("login", &json!({ "user": user, "password": password }));
        assert_eq!(answer.reason(), "wrong_password", "{user}: {answer:?}");
    }
}

pub(crate) fn assert_archive_gives_the_digest(chat: &OldChat) {
    let restored = until("the restore is reported", PATIENCE, || chat.cluster.status("servidor-1")?.restored);
    assert_eq!(
        json!({ "applied": restored.index, "digest": restored.digest }),
        chat.release.json("digest.json")
    );
}

/// Promotes a chat that was restored from its archive, and finishes its upgrade while today's archiver writes there.
pub(crate) fn assert_archive_continues(chat: &mut OldChat) {
    let restored = chat.release.json("digest.json")["applied"].as_u64().expect("an index");
    fs::copy(chat.release.path("archive.key"), chat.cluster.folder().join("key")).expect("there is room");
    let mut archive = Archive::lay_out(&chat.cluster, None);
    archive.papo(&["promote"]);
    // From f5c4fc9 on, the chat remembers its archive under this name, and would miss it.
    archive.process.set_variable("PAPO_PLACE_NAME", "principal");
    archive.process.start();
    archive.catch_up(&mut chat.cluster);
    assert_oldest_served_version(&chat.cluster);
    let before_finish = archive.check_with(None).expect("it is whole");
    finish_upgrade(&chat.cluster);
    archive.catch_up(&mut chat.cluster);
    assert!(restored < before_finish && before_finish < archive.check_with(None).expect("it is whole"));
}

/// Checks that a gateway takes the cookies and the positions in `browser.json`.
pub(crate) fn assert_browser_continues(chat: &mut OldChat, first_missed: &str) {
    let gateway = Gateway::start(&chat.cluster, "gateway", &[]);
    let browser = chat.release.json("browser.json");
    let state: Value =
        serde_json::from_str(text(&browser["localStorage"]["papo:paula:state"])).expect("JSON");
    for cookie in browser["cookies"].as_array().expect("a list") {
        // The stored session lasts only 30 days, so the cookie gets a new one.
        let (_, user) = text(&cookie["value"]).split_once("%20").expect("a session and a name");
        let cookie = format!("{}={}%20{user}", text(&cookie["name"]), chat.session(user));
        let mut page = gateway.open(&cookie, &state["positions"]);
        assert_eq!(page.event("message")["text"], first_missed);
    }
}

fn log_in_with_code(chat: &mut OldChat, code: &Value) -> PlainReply {
    let factor = chat.release.json("second-factor.json");
    chat.client
        .settle("login", &json!({ "user": factor["user"], "password": factor["password"], "code": code }))
}

/// Needs `oathtool`, which stands in for the app with the second factor.
pub(crate) fn assert_code_of_app(chat: &mut OldChat) {
    let factor = chat.release.json("second-factor.json");
    // The code of the next step stays valid for longest.
    let reply = log_in_with_code(chat, &code(text(&factor["secret"]), 1).into());
    assert!(reply.is_ok(), "{reply:?}");
}

pub(crate) fn assert_recovery_codes_and_guests(chat: &mut OldChat) {
    let factor = chat.release.json("second-factor.json");
    assert_eq!(log_in_with_code(chat, &Value::Null).reason(), "code_required");
    let reply = log_in_with_code(chat, &factor["recovery_code"]);
    assert!(reply.is_ok(), "{reply:?}");
    assert_eq!(log_in_with_code(chat, &factor["used_recovery_code"]).reason(), "code_used");

    let invitation = chat.release.json("tokens.json")["guest_invitation"].take();
    let login = json!({ "user": "convidada", "password": "um bom segredo", "invitation": invitation });
    let reply = chat.client.settle("login", &login);
    assert_eq!(reply.data["guest"], true, "{reply:?}");
}

/// Returns one key of each item of a list.
#[track_caller]
pub(crate) fn each(list: &Value, key: &str) -> Vec<Value> {
    list.as_array().expect("a list").iter().map(|item| item[key].clone()).collect()
}

#[track_caller]
pub(crate) fn text(value: &Value) -> &str {
    value.as_str().expect("a text")
}

/// Returns today's `papo`, with the keys and addresses of the cluster.
pub(crate) fn papo(cluster: &Cluster) -> Command {
    let mut papo = Command::new(beside("papo"));
    papo.env("PAPO_KEYS", &cluster.reach().keys);
    papo.env("PAPO_FROM", local(cluster.port("servidor-1")).to_string());
    papo.env("PAPO_BROKER", local(cluster.port("broker-1")).to_string());
    papo
}

/// Returns the cluster version of each servidor.
pub(crate) fn cluster_versions(cluster: &Cluster) -> Vec<u32> {
    let status = |name: &String| until(&format!("{name} answers"), PATIENCE, || cluster.status(name));
    cluster.servidores().iter().map(|name| status(name).cluster_version).collect()
}

/// Waits until every servidor has a version that is served, which must be the oldest one.
#[track_caller]
pub(crate) fn assert_oldest_served_version(cluster: &Cluster) {
    let versions = until("every servidor has a version that is served", PATIENCE, || {
        Some(cluster_versions(cluster))
            .filter(|all| all.iter().all(|version| *version >= OLDEST_SERVED_VERSION))
    });
    assert_eq!(versions, [OLDEST_SERVED_VERSION; 3], "the upgrade finished by itself");
}

/// Runs `papo upgrade finish`, and waits until every servidor has the newest cluster version.
#[track_caller]
pub(crate) fn finish_upgrade(cluster: &Cluster) {
    run(papo(cluster).args(["upgrade", "finish"]));
    until("every servidor has the newest cluster version", PATIENCE, || {
        cluster_versions(cluster).iter().all(|version| *version == CLUSTER_VERSION).then_some(())
    });
}

pub(crate) fn sha256(file: &Path) -> String {
    run(Command::new("sha256sum").arg(file))[..64].to_owned()
}

/// Describes where `today` differs from `old`. Later releases may add keys.
fn differences(path: &str, old: &Value, today: Option<&Value>) -> Vec<String> {
    match (old, today) {
        (Value::Object(old), Some(Value::Object(today))) => old
            .iter()
            .flat_map(|(key, old)| differences(&format!("{path}.{key}"), old, today.get(key)))
            .collect(),
        (Value::Array(old), Some(Value::Array(today))) if old.len() == today.len() => {
            let items = old.iter().enumerate();
            items.flat_map(|(n, old)| differences(&format!("{path}[{n}]"), old, today.get(n))).collect()
        }
        (_, Some(today)) if old == today => Vec::new(),
        (_, Some(today)) => vec![format!("{path} was {old}, and is {today}")],
        (_, None) => vec![format!("{path} was {old}, and is missing")],
    }
}

#[track_caller]
fn run(command: &mut Command) -> String {
    let output = command.output().expect("it runs");
    assert!(output.status.success(), "{command:?}: {output:?}");
    String::from_utf8(output.stdout).expect("it is text")
}
