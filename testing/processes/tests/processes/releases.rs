//! Runs today's programs on what an earlier release stored in `testing/releases`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use papo_core::chat::CLUSTER_VERSION;
use papo_kit::cluster::{Cluster, PATIENCE, Shape, beside, local};
use papo_kit::{PlainClient, PlainReply, Terminal, until};
use papo_service::keys;
use papo_transport::ZmqContext;
use serde_json::Value;

/// The files of a release, by its commit.
#[derive(Clone, Copy)]
pub(crate) struct Release(pub(crate) &'static str);

/// A read, and what the release answered.
pub(crate) struct RecordedRead {
    pub(crate) user: String,
    pub(crate) service: String,
    pub(crate) data: Value,
    pub(crate) answer: Value,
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
        let read = |line| {
            let mut read: Value = serde_json::from_str(line).expect("JSON");
            let [user, service] =
                ["user", "service"].map(|key| read[key].as_str().expect("a text").to_owned());
            RecordedRead { user, service, data: read["data"].take(), answer: read["answer"].take() }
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

    /// Starts a chat on copies of the disks. Its upgrade is not finished.
    pub(crate) fn start(self) -> OldChat {
        let mut cluster = self.lay_out();
        cluster.start_all();
        cluster.wait_until_whole();
        OldChat::new(self, cluster)
    }

    /// Restores a backup of the release into a new chat.
    pub(crate) fn restore(self, backup: &str) -> OldChat {
        let cluster = Cluster::start();
        run(papo(&cluster).arg("import").arg(self.path(backup)));
        OldChat::new(self, cluster)
    }

    #[track_caller]
    pub(crate) fn assert_checksum(self, file: &str, pinned: &str) {
        assert_eq!(sha256(&self.path(file)), pinned, "the files of a release must never change");
    }

    /// `pinned` is the checksum of the list of checksums.
    #[track_caller]
    pub(crate) fn assert_unchanged(self, pinned: &str) {
        self.assert_checksum("SHA256SUMS", pinned);
        run(Command::new("sha256sum").current_dir(self.path("")).args(["--check", "SHA256SUMS"]));
    }

    pub(crate) fn assert_each_disk_gives_the_digest(self) {
        let expected = self.json("digest.json");
        let mut cluster = self.lay_out();
        // One at a time: without a majority, nothing is added to the log.
        for servidor in cluster.servidores() {
            cluster.process(&servidor).start();
            let status = until(&format!("{servidor} applies its log"), PATIENCE, || {
                cluster.status(&servidor).filter(|status| expected["applied"] == status.applied)
            });
            assert_eq!(status.digest, expected["digest"], "of {servidor}");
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
        for RecordedRead { user, service, data, answer } in reads {
            let today = self.ask(&user, &service, &data).data;
            found.extend(differences(&format!("{user} asks for {service} {data}: "), &answer, Some(&today)));
        }
        assert!(found.is_empty(), "{}", found.join("\n"));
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
