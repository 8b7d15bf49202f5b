//! Runs every program as a process, with a breakable connection between every two of them.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};

use papo_kit::cluster::{Process, ProcessExit, Shape, local};
use papo_kit::{Reach, Volume};

use crate::clock::{self, Clock};
use crate::network::{From, Network, Node};

/// The number of log lines that are shown for a process that ended by itself.
const TAIL: usize = 12;
/// The size of a servidor's own file system. It only takes memory for what is stored.
const ROOM: u64 = 2 << 30;

/// A running Papo on this machine. All processes end when this one does.
#[derive(Debug)]
pub struct Cluster {
    chat: papo_kit::cluster::Cluster,
    /// The processes that are down on purpose.
    down: BTreeSet<Node>,
    previous: Option<PathBuf>,
    network: Network,
    shape: Shape,
    /// The file systems of servidores that no longer use the disk of this machine. They are dropped after the processes.
    volumes: BTreeMap<Node, Volume>,
    /// Whether a servidor was dismissed, and it is not certain that all have been admitted again.
    pub(crate) dismissed: bool,
    /// The clock of all processes, after [`Cluster::fake_clock`].
    pub(crate) clock: Clock,
    /// How many names [`Cluster::new_name`] has given out.
    names: usize,
    /// Things that no process may ever do, in one sentence each.
    complaints: Vec<String>,
}

impl Cluster {
    /// Prepares everything in `folder`, and starts nothing. The programs are in the directory of this one, and those of the
    /// previous release in `previous`.
    ///
    /// # Errors
    /// If there are no files or threads left.
    pub fn lay_out(shape: Shape, folder: &Path, previous: Option<&Path>) -> io::Result<Self> {
        let network = Network::start()?;
        let route = |from: Option<&str>, to: &str, port: u16| {
            let (at, from) = match from {
                Some(from) => (local(0), From::Always(from.to_owned())),
                None => (advertised(to, port), From::Owner),
            };
            network.listen(at, from, to, local(port)).expect("there are ports and files left")
        };
        let mut chat = papo_kit::cluster::Cluster::lay_out(shape, folder, &route);
        chat.keep_folder();
        Ok(Self {
            down: chat.names().into_iter().collect(),
            clock: Clock::new(chat.folder())?,
            names: 0,
            chat,
            previous: previous.map(Path::to_owned),
            network,
            shape,
            volumes: BTreeMap::new(),
            dismissed: false,
            complaints: Vec::new(),
        })
    }

    /// Gives all processes a clock that can jump, from their next start on.
    pub(crate) fn fake_clock(&mut self) {
        let library = clock::library().expect("without it, no jump is drawn");
        self.chat.processes().for_each(|process| self.clock.install(&library, process));
    }

    /// Returns the processes, for requests that bypass the breakable network.
    pub(crate) fn chat(&self) -> &papo_kit::cluster::Cluster {
        &self.chat
    }

    /// Returns a name that no user has.
    pub(crate) fn new_name(&mut self) -> String {
        self.names += 1;
        format!("testemunha{}", self.names)
    }

    /// Returns the number of processes of each kind.
    pub fn shape(&self) -> Shape {
        self.shape
    }

    /// Returns the network between the processes.
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// Returns the directory for files that must stay until the end.
    pub fn folder(&self) -> &Path {
        self.chat.folder()
    }

    /// Returns every port of every process, as the processes listen on them, without the breakable network.
    pub fn ports(&self) -> Vec<(Node, u16)> {
        let pages = self.chat.names().into_iter().map(|name| {
            let port = self.chat.http_port(&name);
            (name, port)
        });
        self.chat.zeromq_ports().into_iter().chain(pages).collect()
    }

    /// Returns a broker's own port for clients.
    pub fn client_port(&self, broker: &str) -> u16 {
        self.chat.port(broker)
    }

    /// Returns a process's port for probes and metrics.
    pub fn http_port(&self, node: &str) -> u16 {
        self.chat.http_port(node)
    }

    /// Returns the data directory of a servidor.
    pub fn data(&self, servidor: &str) -> PathBuf {
        self.chat.data(servidor)
    }

    /// Gives a servidor a file system of its own, unless it has one, so that it can be full or read-only without affecting the
    /// others. The servidor must be down.
    ///
    /// # Errors
    /// If no file system can be mounted.
    pub fn own_volume(&mut self, servidor: &str) -> io::Result<&Volume> {
        if !self.volumes.contains_key(servidor) {
            let path = self.data(servidor).parent().expect("it is in a folder").to_owned();
            fs::create_dir_all(&path)?;
            self.volumes.insert(servidor.to_owned(), Volume::over(&path, ROOM)?);
        }
        Ok(&self.volumes[servidor])
    }

    /// Returns the servidor's own file system, if it has one.
    pub fn volume(&self, servidor: &str) -> Option<&Volume> {
        self.volumes.get(servidor)
    }

    /// Returns the addresses of the cluster. Connections of clients pass the breakable network. Direct requests to servidores do
    /// not.
    pub fn reach(&self) -> &Reach {
        self.chat.reach()
    }

    /// Returns the directory with the programs of the previous release.
    pub fn previous(&self) -> Option<&Path> {
        self.previous.as_deref()
    }

    /// Chooses the release that a process uses from its next start on.
    pub fn set_release(&mut self, node: &str, previous: bool) {
        let folder = self.previous.clone().filter(|_| previous);
        self.process(node).comes_from(folder.as_deref());
    }

    /// Returns the processes that use the previous release at their next start, servidores last.
    pub fn of_previous_release(&mut self) -> Vec<Node> {
        let Some(previous) = self.previous.clone() else { return Vec::new() };
        let old = self.chat.processes().filter(|process| process.program().starts_with(&previous));
        old.map(|process| process.name().to_owned()).collect()
    }

    /// Returns the program that a running process executes, according to the kernel.
    pub fn runs_program(&mut self, node: &str) -> Option<PathBuf> {
        fs::read_link(format!("/proc/{}/exe", self.process(node).pid()?)).ok()
    }

    /// Starts a process that is down.
    pub fn start(&mut self, node: &str) {
        if self.down.remove(node) {
            self.process(node).start();
            if let Some(pid) = self.process(node).pid() {
                self.network.is_process(node, pid);
                self.clock.readers.push(pid);
            }
        }
    }

    /// Starts all processes that are down.
    pub fn start_all(&mut self) {
        for node in self.down.clone() {
            self.start(&node);
        }
    }

    /// Kills a process with SIGKILL. Returns how it ended, or `None` if it was down.
    pub fn kill9(&mut self, node: &str) -> Option<ProcessExit> {
        self.note_deaths();
        self.down.insert(node.to_owned());
        self.process(node).kill9()
    }

    /// Sends SIGTERM and waits for the end. Complains unless the exit code is 0.
    pub fn stop(&mut self, node: &str) -> Option<ProcessExit> {
        self.note_deaths();
        if !self.down.insert(node.to_owned()) {
            return None;
        }
        let ended = self.process(node).terminate();
        if ended != ProcessExit::Exited(0) {
            let tail = self.process(node).log_tail(TAIL);
            self.complain(format!("{node} ended with {ended:?} after SIGTERM:\n{tail}"));
        }
        Some(ended)
    }

    /// SIGSTOP.
    pub fn freeze(&mut self, node: &str) {
        if self.process(node).is_running() {
            self.process(node).stop();
        }
    }

    /// SIGCONT.
    pub fn thaw(&mut self, node: &str) {
        if self.process(node).is_running() {
            self.process(node).cont();
        }
    }

    /// Returns the state of a process according to the kernel. `T` means frozen.
    pub fn state(&mut self, node: &str) -> Option<char> {
        let stat = fs::read_to_string(format!("/proc/{}/stat", self.process(node).pid()?)).ok()?;
        // The name may contain spaces and parentheses.
        stat.rsplit_once(')')?.1.trim_start().chars().next()
    }

    /// Returns the process ids of everything that runs.
    pub fn pids(&mut self) -> Vec<(Node, u32)> {
        let running = self.chat.processes();
        running.filter_map(|process| Some((process.name().to_owned(), process.pid()?))).collect()
    }

    /// Returns how a process ended by itself, if it did, and marks it as down. The caller expected it, so this does not complain.
    pub fn has_ended(&mut self, node: &str) -> Option<ProcessExit> {
        let ended = self.process(node).ended()?;
        self.process(node).kill9();
        self.down.insert(node.to_owned());
        Some(ended)
    }

    /// Complains about every process that ended by itself, and marks it as down.
    pub fn note_deaths(&mut self) {
        for node in self.chat.names() {
            if self.down.contains(&node) {
                continue;
            }
            if let Some(ended) = self.has_ended(&node) {
                let tail = self.log_tail(&node, TAIL);
                self.complain(format!("{node} ended by itself with {ended:?}:\n{tail}"));
            }
        }
    }

    /// Records something that no process may do.
    pub fn complain(&mut self, sentence: String) {
        println!("           !! {sentence}");
        self.complaints.push(sentence);
    }

    /// Returns all complaints so far.
    pub fn complaints(&self) -> &[String] {
        &self.complaints
    }

    /// Returns the end of a process's log.
    pub fn log_tail(&self, node: &str, lines: usize) -> String {
        self.chat.log_tail(node, lines)
    }

    fn process(&mut self, node: &str) -> &mut Process {
        self.chat.process(node)
    }
}

/// Returns the address that a servidor advertises: 127.0.1.n with its own port numbers. The replication port must keep its
/// number.
fn advertised(servidor: &str, port: u16) -> SocketAddr {
    let n = servidor.rsplit_once('-').and_then(|(_, n)| n.parse().ok()).expect("servidores are numbered");
    SocketAddr::from((Ipv4Addr::new(127, 0, 1, n), port))
}
