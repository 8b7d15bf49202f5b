//! Runs every program as a process on this machine, so that tests can kill and inspect it.
//!
//! A [`Cluster`] starts each [`Process`] on 127.0.0.1 with free ports and a directory of its own. It can kill -9 and freeze
//! processes, delete their disks and start them again. All of them end when this process does, even by kill -9. An operation that
//! fails panics, and the panic ends the test or measurement. The end of every log is then printed. With `PAPO_KEEP=1` in the
//! environment, all logs, ledgers and databases are kept.
//!
//! `papo` must be in the same directory as this one (`target/<profile>/`): run `cargo build --workspace --bins` first.

mod api;
mod bot;
mod gateway;
mod layout;
mod ports;
mod process;
mod turns;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use papo_protocol::wire::reply::{Answer, LogHealth, Reply, Role, Status};
use papo_protocol::wire::request::{Body, Request};
use papo_transport::HostPort;
use tempfile::TempDir;

use crate::audit::{Evidence, Ledger, Report, audit};
use crate::{Asker, PlainClient, Reach, ReadBack, Verdict, check_health, until};
use layout::Ports;

pub use api::{ApiAnswer, EventStream, ServerEvent};
pub use bot::{Bot, BotEnd};
pub use gateway::{Browser, Gateway, HttpAnswer};
pub use layout::{CLIENTS, REFERENCIA, Route, Shape, local};
pub use ports::{free_port, free_ports};
pub use process::{Process, ProcessExit, beside, mortal};
pub use turns::{Turn, take_turn};

/// How long anything may take on this machine under load. It is generous, because it only ends what has failed.
pub const PATIENCE: Duration = Duration::from_secs(60);
/// How long a servidor may take to answer a status request.
const ANSWER: Duration = Duration::from_millis(500);
/// The number of lines of each log that a failure prints.
const TAIL: usize = 25;
/// If this variable is in the environment, a failed test leaves its directory behind.
const KEEP: &str = "PAPO_KEEP";

/// A running Papo in a directory of its own, which is deleted with it. It starts only once its test has [a turn](take_turn).
#[derive(Debug)]
pub struct Cluster {
    members: Vec<String>,
    ports: Ports,
    reach: Reach,
    programs: Option<PathBuf>,
    /// Declared before the directory, so that the processes have ended when it is deleted.
    processes: BTreeMap<String, Process>,
    folder: TempDir,
    _turn: Turn,
}

impl Cluster {
    /// Starts everything, and returns when every servidor is a member and every broker answers.
    #[track_caller]
    pub fn start() -> Self {
        Self::start_as(Shape::default(), &std::env::temp_dir())
    }

    /// Like [`Cluster::start`], with other numbers of processes, and with the directory inside `place`.
    #[track_caller]
    pub fn start_as(shape: Shape, place: &Path) -> Self {
        let mut cluster = Self::lay_out(shape, place, &|_, _, port| local(port));
        cluster.start_all();
        cluster.wait_until_whole();
        cluster
    }

    /// Returns a cluster with a directory inside `place` and nothing started. `route` decides how processes reach each other.
    #[track_caller]
    pub fn lay_out(shape: Shape, place: &Path, route: Route<'_>) -> Self {
        let turn = take_turn();
        let folder = tempfile::Builder::new().prefix("papo-cluster-").tempdir_in(place);
        let folder =
            folder.unwrap_or_else(|error| panic!("cannot make a folder in {}: {error}", place.display()));
        let ports = Ports::choose(shape);
        let (processes, reach) = layout::lay_out(shape, &ports, folder.path(), route);
        let processes = processes.into_iter().map(|process| (process.name().to_owned(), process)).collect();
        Self { members: shape.servidores(), ports, reach, programs: None, processes, folder, _turn: turn }
    }

    /// Applies [`Process::comes_from`] to all processes, and to each [`Gateway`] that starts later.
    pub fn comes_from(&mut self, folder: Option<&Path>) {
        self.programs = folder.map(Path::to_owned);
        self.processes().for_each(|process| process.comes_from(folder));
    }

    /// Returns the folder that [`Cluster::comes_from`] has set.
    pub fn programs(&self) -> Option<&Path> {
        self.programs.as_deref()
    }

    /// Returns the names of all processes, servidores first.
    pub fn names(&self) -> Vec<String> {
        let mut names: Vec<String> = self.ports.names().cloned().collect();
        names.sort_by_key(|name| !name.starts_with("servidor"));
        names
    }

    /// Returns the names of the servidores that are expected to be members.
    pub fn servidores(&self) -> Vec<String> {
        self.members.clone()
    }

    /// Changes the expected members. [`Cluster::wait_until_whole`] waits for them, and audits read their histories.
    #[track_caller]
    pub fn expect_members(&mut self, servidores: &[&str]) {
        self.members = servidores.iter().map(|&name| name.to_owned()).collect();
        let at = |name: &String| (name.clone(), local(self.ports.own(name).0));
        self.reach.servidores = self.members.iter().map(at).collect();
    }

    /// Returns the cluster's directory. Files in it are deleted with the cluster.
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Returns the addresses of the cluster as seen from here.
    pub fn reach(&self) -> &Reach {
        &self.reach
    }

    /// Returns a client that sends requests to a process's first port, with keys.
    #[track_caller]
    pub fn plain_client(&self, name: &str) -> PlainClient {
        PlainClient::with(&self.reach.context, self.port(name))
    }

    /// Returns the first port of a process: for direct requests at a servidor, for clients at a broker, and for subscribers at a
    /// proxy.
    #[track_caller]
    pub fn port(&self, name: &str) -> u16 {
        self.ports.own(name).0
    }

    /// Returns the port of a process's probes and metrics.
    #[track_caller]
    pub fn http_port(&self, name: &str) -> u16 {
        self.ports.http(name)
    }

    /// Returns every ZeroMQ port, with the name of its process.
    pub fn zeromq_ports(&self) -> Vec<(String, u16)> {
        let two = |name: &String| {
            let (one, other) = self.ports.own(name);
            let other = (other != one).then_some(other);
            [Some(one), other].into_iter().flatten().map(|port| (name.clone(), port)).collect::<Vec<_>>()
        };
        self.ports.names().flat_map(two).collect()
    }

    /// Returns the data directory of a servidor. Its parent directory belongs to this servidor alone.
    pub fn data(&self, servidor: &str) -> PathBuf {
        layout::data(self.folder.path(), servidor)
    }

    /// Returns a process, to kill, freeze or start it.
    #[track_caller]
    pub fn process(&mut self, name: &str) -> &mut Process {
        self.processes.get_mut(name).unwrap_or_else(|| panic!("there is no {name}"))
    }

    /// Returns all processes.
    pub fn processes(&mut self) -> impl Iterator<Item = &mut Process> {
        self.processes.values_mut()
    }

    /// Returns the arguments of a process without the port for probes and metrics, to start another one like it.
    #[track_caller]
    pub fn arguments(&self, name: &str) -> Vec<String> {
        let arguments = self.processes[name].arguments().iter();
        arguments.filter(|argument| !argument.starts_with("--http=")).cloned().collect()
    }

    /// Returns the end of a process's log.
    #[track_caller]
    pub fn log_tail(&self, name: &str, lines: usize) -> String {
        self.processes[name].log_tail(lines)
    }

    /// Starts every process that is not running, except for servidores that are not expected to be members.
    #[track_caller]
    pub fn start_all(&mut self) {
        let members = &self.members;
        let wanted =
            |name: &String| !name.starts_with("servidor") || members.iter().any(|member| member == name);
        for (_, process) in self.processes.iter_mut().filter(|(name, _)| wanted(name)) {
            if process.pid().is_none() {
                process.start();
            }
        }
    }

    /// Cuts a servidor off from the others in `from`, and from nothing else.
    #[track_caller]
    pub fn cut(&self, servidor: &str, from: &[String]) {
        fs::write(layout::cut(self.folder.path(), servidor), from.join("\n")).expect("it is ours");
    }

    /// Makes servidores run the sabotaged build, which forgets what it acknowledged, from their next start on.
    /// With the variable `SABOTAGE`, it has the bugs that are listed there instead.
    ///
    /// # Panics
    /// If that build is missing. `scripts/build-sabotaged` creates it.
    #[track_caller]
    pub fn sabotage(&mut self) {
        let programs = beside("papo").with_file_name("sabotaged");
        for servidor in self.members.clone() {
            self.process(&servidor).comes_from(Some(&programs));
        }
    }

    /// Deletes the data of a servidor, which must not be running.
    #[track_caller]
    pub fn wipe_data(&mut self, servidor: &str) {
        assert!(!self.process(servidor).is_running(), "{servidor} runs");
        fs::remove_dir_all(self.data(servidor)).expect("it is ours");
    }

    /// Returns a servidor's status, or `None` if it does not answer.
    #[track_caller]
    pub fn status(&self, servidor: &str) -> Option<Status> {
        let mut asker = Asker::new(&self.reach.context, local(self.port(servidor)).into()).expect("sockets");
        match Reply::decode(&asker.ask(&Request::new(Body::Status), ANSWER)?).ok()?.answer {
            Ok(Answer::Status(status)) => Some(*status),
            _ => None,
        }
    }

    /// Returns what a servidor says of damage to its log, or `None` if it does not answer.
    #[track_caller]
    pub fn log_health(&self, servidor: &str) -> Option<LogHealth> {
        Some(self.status(servidor)?.details?.log)
    }

    /// Whether a servidor answers, and knows of no damage in its log that is not repaired.
    #[track_caller]
    pub fn has_whole_log(&self, servidor: &str) -> bool {
        self.log_health(servidor).is_some_and(|log| {
            log == LogHealth { mended: log.mended, occasions: log.occasions, ..LogHealth::default() }
        })
    }

    /// Waits until all running servidores agree on a coordinator, and returns its name.
    #[track_caller]
    pub fn coordinator(&mut self) -> String {
        let mut running = self.members.clone();
        running.retain(|name| self.process(name).is_running());
        until("all running servidores follow one coordinator", PATIENCE, || {
            let statuses: Option<Vec<Status>> = running.iter().map(|name| self.status(name)).collect();
            let statuses = statuses?;
            let coordinator = statuses.iter().find(|status| status.role == Role::Coordinator)?;
            let agreed = statuses.iter().all(|status| status.coordinator == coordinator.name);
            agreed.then(|| coordinator.name.clone())
        })
    }

    /// Returns a running servidor that does not coordinate.
    #[track_caller]
    pub fn follower(&mut self) -> String {
        let coordinator = self.coordinator();
        let mut others = self.members.clone();
        others.retain(|name| *name != coordinator && self.process(name).is_running());
        others.into_iter().next().expect("somebody follows")
    }

    /// Waits until everything that runs also works: all expected servidores are members under one coordinator, and every broker
    /// answers.
    ///
    /// # Panics
    /// If that takes too long, or if a started process has ended by itself.
    #[track_caller]
    pub fn wait_until_whole(&mut self) {
        let mut flaw = "the status was not checked".to_owned();
        let began = std::time::Instant::now();
        while began.elapsed() < PATIENCE {
            for process in self.processes.values_mut() {
                if let Some(ended) = process.ended() {
                    panic!("{} ended by itself: {ended:?}", process.name());
                }
            }
            match check_health(&self.reach, Duration::from_millis(500)) {
                Ok(_) => return,
                Err(why) => flaw = why.to_string(),
            }
        }
        panic!("not everything works after {PATIENCE:?}: {flaw}");
    }

    /// Waits until all servidores have applied the whole log, reads every history and file, and checks every promise. Nothing
    /// may write any more when this is called.
    ///
    /// # Panics
    /// If a servidor does not catch up, or a history cannot be read to its end. The message includes the report on what could be
    /// read.
    #[track_caller]
    pub fn audit(&mut self, ledgers: &[Ledger]) -> Report {
        self.wait_until_whole();
        let ReadBack { histories, digests, missing } = self.read_back_with(ledgers);
        let report = audit(&Evidence { ledgers, histories: &histories, digests: &digests });
        assert!(missing.is_empty(), "{}; {report}", missing.join("; "));
        report
    }

    /// Like [`Cluster::audit`], and panics unless every promise was kept.
    #[track_caller]
    pub fn assert_kept(&mut self, ledgers: &[Ledger]) {
        let report = self.audit(ledgers);
        assert!(report.verdict == Verdict::Pass, "{report}");
        println!("{report}");
    }

    /// Audits the histories without ledgers, and panics if they break a promise.
    #[track_caller]
    pub fn assert_alike(&mut self) {
        let report = self.audit(&[]);
        assert!(report.verdict != Verdict::Fail, "{report}");
    }

    /// Reads every servidor's history directly from it, after all have applied the same log or the time is up.
    #[track_caller]
    pub fn read_back(&self) -> ReadBack {
        self.read_back_with(&[])
    }

    #[track_caller]
    fn read_back_with(&self, ledgers: &[Ledger]) -> ReadBack {
        crate::read_back(&self.reach, 0, ledgers, PATIENCE).expect("there are sockets left")
    }

    /// Keeps the directory when the cluster is dropped.
    pub fn keep_folder(&mut self) {
        self.folder.disable_cleanup(true);
    }

    /// Prints the end of every log on standard error, and keeps the directory if `PAPO_KEEP` is in the environment.
    fn tell_failure(&mut self) {
        for process in self.processes.values() {
            eprintln!("--- the end of the log of {}:\n{}", process.name(), process.log_tail(TAIL));
        }
        if std::env::var_os(KEEP).is_some() {
            self.folder.disable_cleanup(true);
            eprintln!("--- data, ledgers and logs are kept in {}", self.folder.path().display());
        }
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.tell_failure();
        }
    }
}

/// The addresses, as an argument of a program.
fn list(addresses: &[HostPort]) -> String {
    addresses.iter().map(ToString::to_string).collect::<Vec<_>>().join(",")
}
