//! A simulated cluster in one thread. It drives replicas exactly as the servidor's loop does, in virtual time, over a simulated
//! network and simulated disks. One seed decides every random choice.
//!
//! A servidor's process wakes up a moment after something arrives. It handles its whole inbox, then a tick if the deadline has
//! passed, and then carries out every output of the core. Each step is checked at once (`reference_log`), so a run ends where a
//! promise is broken.

mod client_requests;
pub mod clients;
pub mod disk;
mod faults;
mod log_faults;
mod log_repair;
mod machine;
pub mod network;
pub mod node;
mod operations;
mod proxy;
pub mod reference_log;
mod rows;
mod services;
mod snapshots;
pub mod time;
mod turn;
mod uploads;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap, HashMap, VecDeque};
use std::ops::RangeInclusive;
use std::sync::Arc;

use papo_chat::repair;
use papo_chat::replica::{Answer, ClientRequest, Input, Message, Notice, RequestToken, Status};
use papo_protocol::log::{ClusterId, Entry, Findings, Index, Position};
use papo_protocol::voters::{ServerId, ServerName, Voter};
use papo_protocol::{Availability, ConversationName, Delivery, Role};

use crate::checks::{p7_availability, require};
use crate::coverage::{Coverage, Happening};
use crate::plan::Point;
use clients::Client;
use disk::Content;
use network::{Link, Network};
use node::{Incoming, Node, name};
use proxy::Proxy;
use reference_log::ReferenceLog;
use services::{ServiceEvent, Services};
use time::{MS, Time, US};

/// A scheduled event.
#[derive(Debug)]
enum Event {
    Arrives {
        to: usize,
        packet: Packet,
    },
    /// The process handles its inbox.
    Turn {
        node: usize,
        generation: u64,
    },
    /// The process's timer fires.
    Wakes {
        node: usize,
        generation: u64,
    },
    Synced {
        node: usize,
        generation: u64,
    },
    /// The process is killed.
    Dies {
        node: usize,
        generation: u64,
        at: Point,
    },
    /// The grace period of a process that was asked to stop is over.
    GraceOver {
        node: usize,
        generation: u64,
    },
    /// An event at a broker, a proxy, the referencia or a client session.
    Service(ServiceEvent),
    /// A servidor learns another one's new address.
    Resolved {
        link: Link,
    },
    LogRead {
        node: usize,
        generation: u64,
        read: u64,
        entries: Vec<Arc<Entry>>,
    },
    LogExamined {
        node: usize,
        generation: u64,
        read: u64,
        found: Findings,
    },
    /// The slow check has read these entries, or its pause is over.
    Scrubs {
        node: usize,
        generation: u64,
        read: Option<RangeInclusive<Index>>,
    },
    Asked {
        node: usize,
        token: RequestToken,
        request: ClientRequest,
        patience: Time,
    },
    Answered {
        node: usize,
        token: RequestToken,
        answer: Answer,
        applied: Index,
        shown: Index,
    },
    Published {
        proxy: usize,
        delivery: Box<Delivery>,
    },
    /// A client sends its next request, or retries the current one.
    Client {
        client: usize,
    },
    /// A client's attempt timed out.
    Silence {
        client: usize,
        token: RequestToken,
    },
}

/// A message in transit.
#[derive(Clone, Debug)]
enum Packet {
    Replica { from: ServerId, cluster: Option<ClusterId>, message: Message },
    Mending { from: ServerName, message: repair::Message },
    Markers(papo_chat::MarkerCopies),
}

struct Scheduled {
    at: Time,
    number: u64,
    /// Boxed to keep the items that the heap moves small.
    event: Box<Event>,
}

impl PartialEq for Scheduled {
    fn eq(&self, other: &Self) -> bool {
        self.number == other.number
    }
}

impl Eq for Scheduled {}

impl PartialOrd for Scheduled {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Scheduled {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        (self.at, self.number).cmp(&(other.at, other.number))
    }
}

/// An answer that a client received.
#[derive(Clone, Copy, Debug)]
pub struct ClientAnswer {
    /// The answer.
    pub answer: Answer,
    /// When it arrived.
    pub at: Time,
    /// The servidor that gave it.
    pub by: usize,
    /// The last index that the servidor had applied.
    pub applied: Index,
    /// The last index in the servidor's views.
    pub shown: Index,
}

/// A change of the voters that a coordinator appended, and its position in the log.
#[derive(Debug)]
struct Change {
    position: Position,
    voters: Vec<Voter>,
}

/// The simulated world.
pub struct Cluster {
    /// The virtual time.
    pub now: Time,
    /// The source of all randomness in the run.
    pub rng: fastrand::Rng,
    /// The servidores.
    pub nodes: Vec<Node>,
    /// The network between them.
    pub network: Network,
    /// How long a sync takes.
    pub sync: std::ops::Range<Time>,
    /// The clients.
    pub clients: Vec<Client>,
    /// The proxies.
    pub proxies: Vec<Proxy>,
    /// The one log that must exist, and everything that was promised about it.
    pub reference_log: ReferenceLog,
    /// The answer to each request.
    pub told: HashMap<RequestToken, ClientAnswer>,
    /// The last announced index of each conversation.
    pub tips: BTreeMap<ConversationName, Index>,
    /// All notices so far: when, from which servidor, and what.
    pub notices: Vec<(Time, usize, Notice)>,
    /// All availabilities that brokers were told: when, by which servidor, and what.
    pub announced: Vec<(Time, usize, Availability)>,
    /// The changes of the voters that coordinators have appended.
    changes: Vec<Change>,
    /// The contents of lost disks, and of logs before they lost their ends.
    lost: Vec<Content>,
    tokens: RequestToken,
    /// The number of probing writes that succeeded.
    pub proven: usize,
    /// The number of times that a replica read entries back from its disk.
    pub log_reads: usize,
    client_by_token: HashMap<RequestToken, usize>,
    /// How often each kind of event happened.
    pub coverage: Coverage,
    /// Brokers, proxies, the referencia and client sessions, if the run has them.
    services: Option<Box<Services>>,
    /// How far all wall clocks are ahead of the true time, and whether they have ever been.
    clock_error: i64,
    was_clock_ahead: bool,
    /// Whether clocks that were behind have gone on to another wrong time. The chat then may not recognise their correction.
    pub(crate) has_clock_wandered: bool,
    /// The packets that wait on jammed links.
    jammed: BTreeMap<Link, VecDeque<Packet>>,
    events: BinaryHeap<Reverse<Scheduled>>,
    number: u64,
    /// Whether every step is printed on standard error.
    pub trace: bool,
}

impl Cluster {
    /// Returns `count` servidores with empty disks. All are founders with a rank, and none is started.
    pub fn new(count: usize, seed: u64) -> Self {
        let mut rng = fastrand::Rng::with_seed(seed);
        let mut nodes: Vec<Node> = (0..count).map(|number| Node::new(number, rng.u64(1..))).collect();
        for (number, node) in nodes.iter_mut().enumerate() {
            node.genesis = (0..count).map(name).collect();
            node.rank = Some(number as u64 + 1);
        }
        Self {
            now: 0,
            rng,
            nodes,
            network: Network::default(),
            sync: 200 * US..2 * MS,
            clients: Vec::new(),
            proxies: vec![Proxy::default(), Proxy::default()],
            reference_log: ReferenceLog::default(),
            told: HashMap::new(),
            tips: BTreeMap::new(),
            notices: Vec::new(),
            announced: Vec::new(),
            changes: Vec::new(),
            lost: Vec::new(),
            tokens: client_requests::FIRST,
            proven: 0,
            log_reads: 0,
            client_by_token: HashMap::new(),
            coverage: Coverage::default(),
            services: None,
            clock_error: 0,
            was_clock_ahead: false,
            has_clock_wandered: false,
            jammed: BTreeMap::new(),
            events: BinaryHeap::new(),
            number: 0,
            trace: false,
        }
    }

    /// Returns a founded cluster that has settled: the highest rank coordinates and all others follow.
    pub fn founded(count: usize, seed: u64) -> Self {
        let mut cluster = Self::new(count, seed);
        cluster.start_all();
        cluster.settle();
        cluster
    }

    /// Waits until one servidor coordinates, all running ones follow it, and all have applied the whole log.
    pub fn settle(&mut self) {
        self.until("all follow one coordinator and have applied the same", 60 * time::S, Self::is_settled);
    }

    /// Waits until `node` coordinates a settled cluster.
    pub fn settle_under(&mut self, node: usize) {
        self.until("the expected one coordinates and all have applied the same", 60 * time::S, |cluster| {
            cluster.coordinator() == Some(node) && cluster.is_settled()
        });
    }

    /// Waits until all running servidores follow one coordinator. Unlike [`Cluster::settle`], it allows for requests in progress.
    pub fn settle_with_clients(&mut self) {
        self.until("all follow one coordinator", 60 * time::S, |cluster| {
            let coordinator = cluster.coordinator().map(name);
            coordinator.is_some()
                && cluster.running().all(|node| cluster.status(node).coordinator == coordinator)
        });
    }

    /// Whether all running servidores follow one coordinator, have applied its whole log and stored everything, and the voters
    /// among them serve.
    pub fn is_settled(&self) -> bool {
        let Some(coordinator) = self.coordinator() else { return false };
        let leader = self.status(coordinator);
        leader.applied == leader.last
            && self.running().all(|node| {
                let status = self.status(node);
                let follows = node == coordinator || status.coordinator == Some(name(coordinator));
                let has_all = status.applied == leader.last && !self.nodes[node].disk.has_work();
                let serves = self.nodes[node].availability == Availability::Serving
                    || !leader.voters.iter().any(|voter| voter.id == status.me);
                follows && status.epoch == leader.epoch && has_all && serves
            })
    }

    /// Runs until `done` returns true.
    ///
    /// # Panics
    /// If that takes longer than `limit`.
    #[track_caller]
    pub fn until(&mut self, what: &str, limit: Time, done: impl Fn(&Self) -> bool) {
        let end = self.now + limit;
        while !done(self) {
            if !self.step(end) {
                require(p7_availability::late(&format!("{what}\n{}", self.describe()), time::span(limit)));
            }
        }
    }

    /// Runs for `span`.
    pub fn pass(&mut self, span: Time) {
        let end = self.now + span;
        while self.step(end) {}
    }

    /// Handles the next event up to `end` and returns true. If there is none, sets the time to `end` and returns false.
    fn step(&mut self, end: Time) -> bool {
        if self.events.peek().is_none_or(|Reverse(next)| next.at > end) {
            self.now = end;
            return false;
        }
        let Reverse(Scheduled { at, event, .. }) = self.events.pop().expect("there is one");
        self.now = at;
        self.reference_log.true_time.elapsed = at;
        self.happens(*event);
        true
    }

    fn schedule(&mut self, at: Time, event: Event) {
        self.number += 1;
        self.events.push(Reverse(Scheduled {
            at: at.max(self.now),
            number: self.number,
            event: Box::new(event),
        }));
    }

    fn happens(&mut self, event: Event) {
        match event {
            Event::Arrives { to, packet: Packet::Replica { from, cluster, message } } => {
                if self.trace {
                    eprintln!("{} {} -> {}: {message:?}", self.clock(), from.name, name(to));
                }
                self.deliver(to, Incoming::Input(Input::Received { from, cluster, message }));
            }
            Event::Arrives { to, packet: Packet::Mending { from, message } } => {
                self.deliver(to, Incoming::Mending(repair::Input::Received { from, message }));
            }
            Event::Arrives { to, packet: Packet::Markers(copies) } => {
                self.deliver(to, Incoming::Markers(copies));
            }
            Event::Asked { node, token, request, patience } => {
                self.deliver(node, Incoming::Request { token, request, patience });
            }
            Event::Turn { node, generation } if self.is_current(node, generation) => {
                self.nodes[node].turn_at = None;
                self.turn(node);
            }
            Event::Wakes { node, generation } if self.is_current(node, generation) => {
                self.wakes(node);
            }
            Event::Synced { node, generation } if self.is_current(node, generation) => self.synced(node),
            Event::Dies { node, generation, at } if self.is_current(node, generation) => {
                if self.nodes[node].dies_at == Some(at) {
                    self.die(node, at);
                }
            }
            Event::GraceOver { node, generation } => {
                if self.is_current(node, generation) {
                    self.coverage.count(Happening::GraceOver);
                    self.crash(node);
                }
            }
            Event::Service(event) => self.service_happens(event),
            Event::Resolved { link } => self.network.misleads(link, false),
            Event::LogRead { node, generation, read, entries } if self.is_current(node, generation) => {
                self.deliver(node, Incoming::Input(Input::LogRead { read, entries }));
            }
            Event::LogExamined { node, generation, read, found } if self.is_current(node, generation) => {
                self.deliver(node, Incoming::Input(Input::LogExamined { read, found }));
            }
            Event::Scrubs { node, generation, read } if self.is_current(node, generation) => {
                self.scrub(node, read);
            }
            Event::Turn { .. } | Event::Wakes { .. } | Event::Synced { .. } => {}
            Event::LogRead { .. } | Event::LogExamined { .. } | Event::Scrubs { .. } | Event::Dies { .. } => {
            }
            Event::Answered { node, token, answer, applied, shown } => {
                let told = ClientAnswer { answer, at: self.now, by: node, applied, shown };
                self.answered(token, told);
            }
            Event::Published { proxy, delivery } => {
                self.reference_log.published(&delivery);
                if !self.proxies[proxy].take(&delivery) {
                    self.coverage.count(Happening::Republished);
                }
            }
            Event::Client { client } => self.client_goes_on(client),
            Event::Silence { client, token } => self.client_hears_nothing(client, token),
        }
    }

    fn is_current(&self, node: usize, generation: u64) -> bool {
        self.nodes[node].generation == generation && self.nodes[node].replica.is_some()
    }

    fn running(&self) -> impl Iterator<Item = usize> {
        (0..self.nodes.len()).filter(|node| self.nodes[*node].runs())
    }

    /// Returns the number of the servidor with this name.
    pub(crate) fn number(&self, name: &str) -> usize {
        self.nodes.iter().position(|node| node.name == name).expect("only known names are sent to")
    }

    /// Returns the status that a servidor reports.
    pub fn status(&self, node: usize) -> Status {
        let node = &self.nodes[node];
        node.replica.as_ref().expect("it runs").status(node.read_clocks(self.now))
    }

    /// Returns the running coordinator with the highest epoch.
    pub fn coordinator(&self) -> Option<usize> {
        self.running()
            .map(|node| (self.status(node), node))
            .filter(|(status, _)| status.role == Role::Coordinator)
            .max_by_key(|(status, _)| status.epoch)
            .map(|(_, node)| node)
    }

    /// Returns the highest epoch of any running servidor.
    pub fn epoch(&self) -> u64 {
        self.running().map(|node| self.status(node).epoch).max().unwrap_or(0)
    }

    pub(crate) fn clock(&self) -> String {
        format!("{:>10.3}ms", self.now as f64 / MS as f64)
    }

    /// Describes the state of every servidor, to explain why a run failed.
    pub fn describe(&self) -> String {
        let mut text =
            format!("at {}, {} entries are known to be committed\n", self.clock(), self.reference_log.last());
        for (number, node) in self.nodes.iter().enumerate() {
            let disk = &node.disk;
            text += &format!(
                "{} disk {} {:?} log {} vote {:?}: ",
                node.name,
                disk.content.id,
                disk.health,
                disk.content.log.len(),
                disk.content.vote
            );
            if !disk.content.is_whole() {
                text += &format!("{:?} {:?} ", disk.content.bad_rows, disk.content.record);
            }
            if node.replica.is_none() {
                text += "down\n";
                continue;
            }
            let Status { me, role, epoch, coordinator, voters, last, commit, applied, waiting, rank, .. } =
                self.status(number);
            let voters: Vec<String> =
                voters.iter().map(|voter| format!("{}/{}", voter.id.name, voter.id.disk)).collect();
            text += &format!(
                "{role:?} rank {rank} epoch {epoch} of {coordinator:?} last {last} commit {commit} applied {applied} \
                 waiting {waiting} {:?}{} as {} among {voters:?}\n",
                node.availability,
                if node.paused { " paused" } else { "" },
                me.disk,
            );
        }
        let busy: Vec<&Client> = self.clients.iter().filter(|client| client.request.is_some()).collect();
        text += &format!("{} clients wait: {busy:?}\n", busy.len());
        text
    }
}
