//! Connections to the other servidores: one DEALER for each address, connected to the ROUTER there, and one SUB for the log
//! that all of them publish.
//!
//! *Seeds* are addresses where a servidor may run: configured, remembered, or listed by the referencia. *Peers* are servidores
//! that have said in a greeting who they are. Each side sends on its own DEALER and receives on its own ROUTER, so the two
//! connections need no coordination.
//!
//! A silent connection is closed and opened again: its address may now belong to another process.

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use papo_chat::replica::Message;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::wire::topic::REPLICATION;
use papo_service::{Failure, listen};
use papo_transport::{
    Admits, Change, FanOut, Frames, HostPort, Kind, LinkChanges, Net, Resolver, Share, SocketId,
    SocketOptions, TargetId,
};

use crate::codec::{self, Address, Sender};
use crate::cut::Cut;

/// A connection that is silent for this long is opened again. Greetings come every second.
const SILENCE: Duration = Duration::from_secs(3);

/// How often to try to greet a servidor that has just started.
const NEWCOMER: Duration = Duration::from_millis(10);

/// Bytes of the largest frame: one batch of entries or one answer to a fetch, with room to spare.
const LARGEST: usize = 16 << 20;

/// How many messages are queued for a slow peer. It misses the rest.
const QUEUE: usize = 10_000;

/// How many batches of the log are queued for a frozen peer. It misses the rest, and fetches them later. The limit is low
/// because a batch may take half a megabyte of memory.
const BATCHES: usize = 128;
/// How many bytes these may take, for all peers at one address. With files, every batch is large.
const BATCH_BYTES: usize = 16 << 20;

#[derive(Debug)]
struct Peer {
    address: Address,
    /// The target that its messages are sent to.
    target: TargetId,
    /// The target at which it publishes the log.
    replication: TargetId,
    heard: Instant,
    /// Identifies its process; 0 until it has greeted.
    incarnation: u64,
}

/// All sockets that connect this servidor to the others.
pub(crate) struct Links {
    pub(crate) router: SocketId,
    pub(crate) subscriber: SocketId,
    pub(crate) publisher: SocketId,
    own: Address,
    dealers: papo_transport::Links,
    replication: FanOut,
    /// The addresses of each target of the dealers, latest last.
    addresses: BTreeMap<TargetId, Vec<SocketAddr>>,
    /// Seeds, by address, from which no greeting has come yet.
    seeds: BTreeMap<String, TargetId>,
    peers: BTreeMap<String, Peer>,
    /// Servidores that have just started and were not greeted yet. They cannot send to us until they know our address.
    newcomers: BTreeMap<String, Newcomer>,
    /// The servidores that a drill cuts off from this one.
    pub(crate) cut: Cut,
    reviewed: Instant,
}

/// When to greet a new servidor next, and when to leave it to the regular greetings.
#[derive(Clone, Copy, Debug)]
struct Newcomer {
    at: Instant,
    until: Instant,
}

pub(crate) fn options() -> SocketOptions {
    SocketOptions {
        max_message: LARGEST,
        send_queue: QUEUE,
        receive_queue: QUEUE,
        ..SocketOptions::default()
    }
}

/// Options of the sockets that send and receive batches of the log.
fn replication_options() -> SocketOptions {
    let share = Share { unread_bytes: BATCH_BYTES, ..Share::ALL };
    SocketOptions { send_queue: BATCHES, share, ..options() }
}

impl Links {
    /// Binds the listening sockets. `advertised` is the address that other servidores connect to.
    pub(crate) fn bind(
        net: &mut impl Net,
        peer: SocketAddr,
        replication: SocketAddr,
        advertised: &HostPort,
        cut: Cut,
    ) -> Result<Self, Failure> {
        // Operators send requests to servidores directly.
        let router = net.open(Kind::Router, &SocketOptions { admits: Admits::Operators, ..options() })?;
        let bound = listen(net, router, peer, "servidores")?;
        let publisher = net.open(Kind::ProxyOut, &replication_options())?;
        let published = listen(net, publisher, replication, "servidores that replicate the log")?;
        let subscriber = net.open(Kind::Subscribe, &replication_options())?;
        net.subscribe(subscriber, REPLICATION.as_bytes());
        let own = Address {
            peer: advertised.to_string(),
            replication: advertised.with_port(published.port()).to_string(),
        };
        tracing::info!(address = %bound, replication = %published, advertised = %own.peer, "listening for servidores");
        Ok(Self {
            router,
            subscriber,
            publisher,
            own,
            dealers: papo_transport::Links::new(Kind::Dealer, options()),
            replication: FanOut::new(subscriber),
            addresses: BTreeMap::new(),
            seeds: BTreeMap::new(),
            peers: BTreeMap::new(),
            newcomers: BTreeMap::new(),
            cut,
            reviewed: Instant::now(),
        })
    }

    /// Returns the addresses at which others reach this servidor.
    pub(crate) fn own(&self) -> &Address {
        &self.own
    }

    /// Adds an address to greet, unless it is known already.
    pub(crate) fn add_seed(&mut self, resolver: &mut Resolver, target: &HostPort) {
        let name = target.to_string();
        let known = name == self.own.peer || self.peers.values().any(|peer| peer.address.peer == name);
        if !known {
            self.seeds.entry(name).or_insert_with(|| resolver.watch(target));
        }
    }

    /// Notes a message from a servidor, which may include its address. Returns true if that address is new.
    pub(crate) fn heard(
        &mut self,
        net: &mut impl Net,
        resolver: &mut Resolver,
        name: &str,
        address: Option<Address>,
        incarnation: Option<u64>,
    ) -> bool {
        if let Some(peer) = self.peers.get_mut(name) {
            peer.heard = Instant::now();
            let target = peer.target;
            if incarnation.is_some_and(|new| std::mem::replace(&mut peer.incarnation, new) != new) {
                self.meet(net, name, target);
            }
            if address.as_ref().is_none_or(|address| *address == self.peers[name].address) {
                return false;
            }
        }
        let Some(address) = address else { return false };
        let (Ok(at), Ok(replication)) =
            (address.peer.parse::<HostPort>(), address.replication.parse::<HostPort>())
        else {
            tracing::warn!(servidor = name, address = address.peer, "peer announced an invalid address");
            return false;
        };
        self.forget(net, resolver, name);
        tracing::info!(servidor = name, address = %at, "peer connected");
        let target = self.seeds.remove(&address.peer).unwrap_or_else(|| resolver.watch(&at));
        let replication = resolver.watch(&replication);
        let (heard, incarnation) = (Instant::now(), incarnation.unwrap_or(0));
        self.peers.insert(name.to_owned(), Peer { address, target, replication, heard, incarnation });
        self.meet(net, name, target);
        true
    }

    /// Reconnects at once to a servidor that has restarted. The socket by itself would retry less and less often, up to a
    /// second apart, and meanwhile the servidor would serve clients without the messages we have for it.
    fn meet(&mut self, net: &mut impl Net, name: &str, target: TargetId) {
        self.reopen(net, target);
        self.newcomers.insert(name.to_owned(), Newcomer::new());
    }

    fn reopen(&mut self, net: &mut impl Net, target: TargetId) {
        if let Some(address) = self.address(target) {
            tell_failures(&self.dealers.reopen(net, address));
        }
    }

    fn address(&self, target: TargetId) -> Option<SocketAddr> {
        self.addresses.get(&target)?.last().copied()
    }

    fn forget(&mut self, net: &mut impl Net, resolver: &mut Resolver, name: &str) {
        let Some(peer) = self.peers.remove(name) else { return };
        resolver.forget(peer.target);
        resolver.forget(peer.replication);
        self.addresses.remove(&peer.target);
        self.dealers.forget(net, peer.target);
        self.replication.forget(net, peer.replication);
    }

    /// Handles an address change. Returns false if it does not concern servidores.
    pub(crate) fn resolved(&mut self, net: &mut impl Net, change: &Change) -> bool {
        if self.peers.values().any(|peer| peer.replication == change.target) {
            if let Err(error) = self.replication.follow(net, change) {
                tracing::warn!(%error, "cannot follow what a servidor publishes");
            }
            return true;
        }
        let mut targets = self.seeds.values().chain(self.peers.values().map(|peer| &peer.target));
        let is_ours = targets.any(|target| *target == change.target);
        if is_ours {
            let known = self.addresses.entry(change.target).or_default();
            known.retain(|address| !change.removed.contains(address));
            known.extend(&change.added);
            tell_failures(&self.dealers.follow(net, change));
        }
        is_ours
    }

    /// Opens silent connections again, and those that failed to open.
    pub(crate) fn review(&mut self, net: &mut impl Net) {
        let now = Instant::now();
        if now.duration_since(self.reviewed) < SILENCE {
            return;
        }
        self.reviewed = now;
        let silent = self.peers.values().filter(|peer| now.duration_since(peer.heard) >= SILENCE);
        for target in silent.map(|peer| peer.target).collect::<Vec<_>>() {
            self.reopen(net, target);
        }
        tell_failures(&self.dealers.repair(net));
    }

    /// Returns the socket for messages to a servidor.
    fn dealer(&self, name: &str) -> Option<SocketId> {
        self.dealers.socket(self.address(self.peers.get(name)?.target)?)
    }

    /// Sends a message to one servidor. Returns false if it is unknown or its queue is full.
    pub(crate) fn send(&self, net: &mut impl Net, to: &str, header: &[u8], message: &Message) -> bool {
        self.send_frames(net, to, vec![header.to_vec(), codec::encode(message)])
    }

    /// The same for a message that is encoded already.
    pub(crate) fn send_frames(&self, net: &mut impl Net, to: &str, frames: Vec<Vec<u8>>) -> bool {
        if self.cut.severs(to) {
            return true;
        }
        let Some(socket) = self.dealer(to) else { return false };
        let sent = net.send(socket, frames);
        // The rest of this turn may be long, and must delay no heartbeat, vote or acknowledgement.
        net.flush(socket);
        sent.is_ok()
    }

    /// Asks one servidor for its status, in the way of an operator's REQ socket, which every release understands.
    pub(crate) fn ask_status(&self, net: &mut impl Net, of: &str) {
        let Some(socket) = self.dealer(of).filter(|_| !self.cut.severs(of)) else { return };
        // If this fails, the servidor is reported as missing.
        let _ = net.send(socket, vec![Vec::new(), Request::new(Body::Status).encode()]);
        net.flush(socket);
    }

    /// Publishes a message to all servidores. While a drill cuts some of them off, the others are sent it one by one, since a
    /// publication reaches every subscriber.
    pub(crate) fn broadcast(&self, net: &mut impl Net, header: &[u8], message: &Message) {
        if self.cut.severs_some() {
            for name in self.peers.keys() {
                self.send(net, name, header, message);
            }
            return;
        }
        let frames: Frames = vec![REPLICATION.as_bytes().to_vec(), header.to_vec(), codec::encode(message)];
        // PUB drops what it cannot send. Heartbeats show the others that they missed something.
        let _ = net.send(self.publisher, frames);
        // Flushed now, so that the others store it at the same time as we do.
        net.flush(self.publisher);
    }

    /// Accepts a subscription to the log of this servidor.
    pub(crate) fn subscribed(&self, net: &mut impl Net, frames: &Frames) {
        if frames.first().is_some_and(|frame| frame.split_first() == Some((&1, REPLICATION.as_bytes()))) {
            net.subscribe(self.publisher, REPLICATION.as_bytes());
        }
    }

    /// Greets all peers and all seeds.
    pub(crate) fn greet(&self, net: &mut impl Net, sender: &Sender, message: &Message) {
        let frames = self.greeting(sender, message);
        let sockets: BTreeSet<SocketId> = if self.cut.severs_some() {
            // Any seed may lead to a servidor that is cut off.
            let others = self.peers.keys().filter(|name| !self.cut.severs(name));
            others.filter_map(|name| self.dealer(name)).collect()
        } else {
            self.dealers.iter().map(|(_, socket)| socket).collect()
        };
        for socket in sockets {
            // If this fails, the next greeting follows in a second.
            let _ = net.send(socket, frames.clone());
        }
    }

    /// Returns when the next servidor that has just started must be greeted.
    pub(crate) fn newcomers_deadline(&self) -> Option<Instant> {
        self.newcomers.values().map(|newcomer| newcomer.at).min()
    }

    /// Greets servidores that have just started, as soon as they are connected. If they waited for the next regular greeting,
    /// they would serve clients for up to a second without being able to send us anything.
    pub(crate) fn greet_newcomers(&mut self, net: &mut impl Net, sender: &Sender, message: &Message) {
        let frames = self.greeting(sender, message);
        let now = Instant::now();
        let mut newcomers = std::mem::take(&mut self.newcomers);
        newcomers.retain(|name, newcomer| {
            if self.cut.severs(name) {
                return false;
            }
            if now < newcomer.at {
                return true;
            }
            newcomer.at = now + NEWCOMER;
            let greeted = self.dealer(name).is_some_and(|socket| net.send(socket, frames.clone()).is_ok());
            !greeted && now < newcomer.until
        });
        self.newcomers = newcomers;
    }

    fn greeting(&self, sender: &Sender, message: &Message) -> Frames {
        let sender = Sender { address: Some(self.own.clone()), ..sender.clone() };
        vec![sender.encode(), codec::encode(message)]
    }

    /// Returns the names and addresses of all peers, to be stored.
    pub(crate) fn addresses(&self) -> impl Iterator<Item = (&str, &str)> {
        self.peers.iter().map(|(name, peer)| (name.as_str(), peer.address.peer.as_str()))
    }
}

impl Newcomer {
    fn new() -> Self {
        let at = Instant::now();
        Self { at, until: at + SILENCE }
    }
}

fn tell_failures(changes: &LinkChanges) {
    for error in &changes.failed {
        tracing::warn!(%error, "cannot connect to a servidor");
    }
}
