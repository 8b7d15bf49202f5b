//! P15 with the real programs: `papo archive`, the loss of every disk, `papo restore` and `papo promote`.

use std::path::Path;
use std::process::Command;

use papo_kit::cluster::{Cluster, PATIENCE, Process, ProcessExit, Shape, beside, free_port, local};
use papo_kit::s3::S3;
use papo_kit::{metric, until};
use papo_protocol::wire::reply::ArchiveStatus;
use serde_json::{Value, json};

use crate::bucket::{Person, configure};
use crate::conversations::{Device, wait_until_erased};
use crate::deleting::telling;

/// A running `papo archive`.
pub(crate) struct Archive {
    pub(crate) process: Process,
    /// The place and the key, as arguments.
    location: [String; 2],
    variables: Vec<(&'static str, String)>,
    pub(crate) http: u16,
}

fn addresses(cluster: &Cluster) -> String {
    cluster
        .servidores()
        .iter()
        .map(|name| local(cluster.port(name)).to_string())
        .collect::<Vec<_>>()
        .join(",")
}

impl Archive {
    pub(crate) fn start(cluster: &Cluster, server: Option<&S3>) -> Self {
        let mut archive = Self::lay_out(cluster, server);
        archive.papo(&["archive-key", &cluster.folder().join("key").display().to_string()]);
        archive.process.start();
        archive
    }

    /// The place is `archive` and the key is `key`, both in the cluster's folder.
    pub(crate) fn lay_out(cluster: &Cluster, server: Option<&S3>) -> Self {
        let path = |name| cluster.folder().join(name).display().to_string();
        let location =
            [server.map_or(path("archive"), |it| it.address("archive")), format!("--key={}", path("key"))];
        let mut variables = server.map(S3::variables).unwrap_or_default();
        variables.extend([
            ("PAPO_KEYS", cluster.reach().keys.display().to_string()),
            ("PAPO_FROM", addresses(cluster)),
        ]);
        let http = free_port();
        let arguments = [&["archive".to_owned(), format!("--http={}", local(http))], &location[..]].concat();
        let mut process = Process::new("archive", "papo", arguments, path("archive.log").into());
        variables.iter().for_each(|(name, value)| process.set_variable(name, value));
        Self { process, location, variables, http }
    }

    /// Checks the archive with these programs or today's, and returns its last entry.
    #[track_caller]
    pub(crate) fn check_with(&self, programs: Option<&Path>) -> Result<u64, String> {
        let program = programs.map_or_else(|| beside("papo"), |folder| folder.join("papo"));
        let output =
            Command::new(program).args(["restore", "--check"]).args(&self.location).output().unwrap();
        if !output.status.success() {
            return Err(String::from_utf8(output.stderr).unwrap());
        }
        let said = String::from_utf8(output.stdout).unwrap();
        Ok(said.split_once(": entry ").unwrap().1.split_once(',').unwrap().0.parse().unwrap())
    }

    #[track_caller]
    pub(crate) fn papo(&self, arguments: &[&str]) -> String {
        let output =
            Command::new(beside("papo")).args(arguments).envs(self.variables.clone()).output().unwrap();
        assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }

    /// Waits for a report that is newer than this call.
    #[track_caller]
    fn wait_for(&mut self, cluster: &mut Cluster, holds: impl Fn(&ArchiveStatus, u64) -> bool) {
        let began = std::time::Instant::now();
        until("the archiver reports it", PATIENCE, || {
            assert!(self.process.is_running(), "{}", self.process.log_tail(20));
            let (coordinator, waited) = (cluster.coordinator(), began.elapsed().as_millis() as u64);
            cluster.status(&coordinator)?.archive.filter(|it| it.silent_ms < waited && holds(it, waited))
        });
    }

    #[track_caller]
    pub(crate) fn catch_up(&mut self, cluster: &mut Cluster) {
        let coordinator = cluster.coordinator();
        let written = until("it answers", PATIENCE, || cluster.status(&coordinator)).applied;
        // The time alone is not exact: it leaves out how long the report was on its way.
        self.wait_for(cluster, |it, waited| {
            it.index >= written && it.behind_ms < waited && !it.verified.is_empty() && it.problem.is_empty()
        });
    }

    /// Does what the init container of the first servidor does, and starts that.
    #[track_caller]
    fn start_first(&self, cluster: &mut Cluster, more: &[&str]) -> String {
        let data = format!("--data={}", cluster.data("servidor-1").display());
        let (genesis, peers) = (cluster.servidores().join(","), addresses(cluster));
        let layout =
            ["--if-empty", "--layout=disk", "--name=servidor-1", "--genesis", &genesis, "--peers", &peers];
        let said = self
            .papo(&[&["restore", &self.location[0], &self.location[1], &data], &layout[..], more].concat());
        cluster.process("servidor-1").start();
        cluster.wait_until_whole();
        said
    }

    #[track_caller]
    pub(crate) fn burn_and_restore(&self, cluster: &mut Cluster, more: &[&str]) -> String {
        for name in cluster.servidores() {
            cluster.process(&name).kill9();
            cluster.wipe_data(&name);
        }
        cluster.servidores()[1..].iter().for_each(|name| cluster.process(name).start());
        self.start_first(cluster, more)
    }
}

fn say(person: &Person, text: &str) -> Value {
    person.call("publish", &json!({"channel": "geral", "message": text}))
}

fn messages(person: &Person) -> Value {
    person.call("messages", &json!({"channel": "geral"}))["messages"].take()
}

#[test]
fn a_chat_that_has_lost_every_disk_comes_back_and_its_clients_and_its_archive_go_on() {
    let mut cluster = Cluster::start();
    let mut archive = Archive::start(&cluster, None);
    let ana = Person::new(&cluster);
    ana.call("join", &json!({"channel": "geral"}));
    let token = ana.gateway.token(&ana.session, None);
    let file = ana.send("um anexo legivel ");
    archive.catch_up(&mut cluster);
    let coordinator = cluster.coordinator();
    cluster.process(&coordinator).kill9();
    say(&ana, "uma frase legivel");
    archive.catch_up(&mut cluster);
    let archived = messages(&ana);
    assert!(telling(&cluster.folder().join("archive"), &["legivel"]).is_empty());
    until("the metrics show it", PATIENCE, || {
        metric(archive.http, "papo_archive_index").filter(|it| *it > 0.0)
    });

    archive.process.kill9();
    let mut stream = ana.gateway.events(&token, None).unwrap();
    for _ in 0..20 {
        say(&ana, "perdida");
    }
    assert_eq!(stream.texts(20), ["perdida"; 20]);
    let said = archive.burn_and_restore(&mut cluster, &[]);
    let status = cluster.status("servidor-3").unwrap();
    assert!(status.rehearsal && said.contains(&status.restored.unwrap().digest), "{said}");
    assert_eq!(messages(&ana), archived);
    ana.assert_gets(&file);
    say(&ana, "depois do fogo");
    // A bot resumes its stream, as it does after any interruption.
    until("the stream ends", PATIENCE, || stream.read().is_none().then_some(()));
    let mut stream =
        until("it is resumed", PATIENCE, || ana.gateway.events(&token, Some(&stream.last_id)).ok());
    stream.event("restored");
    assert_eq!(stream.texts(1), ["depois do fogo"]);

    archive.process.start();
    archive.wait_for(&mut cluster, |it, _| it.problem.contains("rehearsal"));
    archive.papo(&["promote"]);
    archive.catch_up(&mut cluster);
    assert_eq!(archive.process.terminate(), ProcessExit::Exited(0));

    // With the same arguments, a replaced disk learns from its peers, and a second loss is restored again.
    cluster.process("servidor-1").kill9();
    cluster.wipe_data("servidor-1");
    assert!(archive.start_first(&mut cluster, &[]).contains("learns it from its peers"));
    let continued = messages(&ana);
    archive.burn_and_restore(&mut cluster, &[]);
    assert_eq!(messages(&ana), continued);
    cluster.assert_alike();
}

#[test]
fn files_of_a_bucket_come_back_from_the_archive_alone_and_a_copy_leaves_the_originals_objects() {
    let Some(mut server) = S3::start() else { return };
    let shape = Shape { servidores: 2, brokers: 1, proxies: 1, ..Shape::default() };
    let mut cluster = Cluster::lay_out(shape, &std::env::temp_dir(), &|_, _, port| local(port));
    configure(&mut cluster, &server.variables());
    cluster.start_all();
    cluster.wait_until_whole();
    let mut archive = Archive::start(&cluster, Some(&server));
    let ana = Person::new(&cluster);
    let file = ana.send("no balde ");
    archive.catch_up(&mut cluster);
    server.stop();
    say(&ana, "durante a falha");
    archive.wait_for(&mut cluster, |it, _| it.problem.contains("unreachable"));
    server.resume();
    archive.catch_up(&mut cluster);
    archive.process.kill9();
    let (original, archived) = (server.objects(), messages(&ana));

    archive.burn_and_restore(&mut cluster, &["--files-bucket", &server.address("files")]);
    archive.process.start();
    archive.wait_for(&mut cluster, |it, _| it.problem.contains("rehearsal"));
    assert_eq!((messages(&ana), server.objects().len()), (archived, original.len() + 3));
    ana.assert_gets(&file);
    ana.call("delete", &json!({"target": file.message}));
    until("only the copy's objects are removed", PATIENCE, || (server.objects() == original).then_some(()));

    archive.burn_and_restore(&mut cluster, &[]);
    server.stop();
    ana.assert_gets(&file);
    assert!(!telling(&cluster.data("servidor-2").join("files"), &["no balde"]).is_empty());
    ana.call("delete", &json!({"target": file.message}));
    wait_until_erased(&cluster, &["no balde"]);
}

#[test]
fn clients_cannot_read_the_log_or_promote() {
    let shape = Shape { servidores: 1, brokers: 1, proxies: 1, ..Shape::default() };
    let cluster = Cluster::start_as(shape, &std::env::temp_dir());
    let mut ana = Device::new(&cluster, "ana");
    for service in ["log", "promote"] {
        assert_eq!(
            ana.tries(service, json!({"from": 1, "archive": {}, "name": ""})).reason(),
            "unknown_service"
        );
    }
}
