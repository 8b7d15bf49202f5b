//! Connections to the brokers: one DEALER for each address that their names resolve to.
//!
//! Each broker is sent a heartbeat every 100 ms, and at once when the state of this servidor changes: brokers send requests
//! only to servidores that they hear. If a broker stops answering heartbeats, its connection is opened again.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use papo_chat::replica::Replica;
use papo_protocol::wire::envelope::{ServidorHeartbeat, State, ToBroker};
use papo_transport::{
    Change, HostPort, Kind, LinkChanges, Links, Net, Resolver, SocketId, SocketOptions, TargetId,
};

/// How often heartbeats are sent: brokers tolerate a silence of four times as long.
const HEARTBEAT: Duration = Duration::from_millis(100);

/// The connection to a broker that has answered no heartbeat for this long is opened again.
const SILENCE: Duration = Duration::from_secs(3);

/// The sockets to all brokers.
pub(crate) struct Brokers {
    targets: Vec<TargetId>,
    links: Links,
    /// When each broker last answered, or was connected to.
    heard: BTreeMap<SocketId, Instant>,
    heartbeat: ServidorHeartbeat,
    next_heartbeat: Instant,
}

impl Brokers {
    /// Connects to every address that `targets` resolve to, now and later.
    pub(crate) fn new(resolver: &mut Resolver, targets: &[HostPort], name: String, incarnation: u64) -> Self {
        let heartbeat =
            ServidorHeartbeat { state: State::Unavailable, coordinates: false, incarnation, index: 0, name };
        let targets = targets.iter().map(|target| resolver.watch(target)).collect();
        let options = SocketOptions { send_queue: 20_000, ..crate::links::options() };
        let links = Links::new(Kind::Dealer, options);
        Self { targets, links, heard: BTreeMap::new(), heartbeat, next_heartbeat: Instant::now() }
    }

    /// Handles an address change. Returns false if it does not concern brokers.
    pub(crate) fn resolved(&mut self, net: &mut impl Net, change: &Change) -> bool {
        if !self.targets.contains(&change.target) {
            return false;
        }
        let changes = self.links.follow(net, change);
        self.take(changes);
        self.next_heartbeat = Instant::now();
        true
    }

    fn take(&mut self, LinkChanges { opened, closed, failed }: LinkChanges) {
        for (_, socket) in closed {
            self.heard.remove(&socket);
        }
        for (address, socket) in opened {
            tracing::info!(broker = %address, "connecting");
            self.heard.insert(socket, Instant::now());
        }
        for error in failed {
            tracing::warn!(%error, "cannot connect to a broker");
        }
    }

    /// Sends a new state to all brokers at once.
    pub(crate) fn announce(&mut self, net: &mut impl Net, state: State, replica: &Replica) {
        self.heartbeat.state = state;
        self.send_heartbeats(net, replica);
    }

    /// Sends heartbeats when they are due, and opens silent connections again.
    pub(crate) fn turn(&mut self, net: &mut impl Net, replica: &Replica) {
        let now = Instant::now();
        if now < self.next_heartbeat && replica.coordinates() == self.heartbeat.coordinates {
            return;
        }
        self.send_heartbeats(net, replica);
        let silent = self.links.iter().filter(|(_, socket)| self.heard[socket].elapsed() >= SILENCE);
        for address in silent.map(|(address, _)| address).collect::<Vec<SocketAddr>>() {
            let changes = self.links.reopen(net, address);
            self.take(changes);
        }
    }

    fn send_heartbeats(&mut self, net: &mut impl Net, replica: &Replica) {
        self.heartbeat.coordinates = replica.coordinates();
        self.heartbeat.index = replica.chat().last_applied();
        self.next_heartbeat = Instant::now() + HEARTBEAT;
        for socket in self.heard.keys() {
            // A broker that is away gets the next one.
            let _ = net.send(*socket, ToBroker::Heartbeat(self.heartbeat.clone()).encode());
            net.flush(*socket);
        }
    }

    /// Notes that a broker has answered.
    pub(crate) fn heard(&mut self, socket: SocketId) {
        if let Some(heard) = self.heard.get_mut(&socket) {
            *heard = Instant::now();
        }
    }

    /// Returns whether this socket leads to a broker.
    pub(crate) fn owns(&self, socket: SocketId) -> bool {
        self.heard.contains_key(&socket)
    }

    /// Returns how many brokers have answered a heartbeat lately.
    pub(crate) fn alive(&self) -> usize {
        self.heard.values().filter(|heard| heard.elapsed() < SILENCE).count()
    }

    /// Returns when [`Brokers::turn`] must be called next.
    pub(crate) fn deadline(&self) -> Instant {
        self.next_heartbeat
    }
}
