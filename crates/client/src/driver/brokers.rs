//! Connections to the brokers: one socket per address. Each session uses one of them until it fails.

use std::collections::HashMap;
use std::net::SocketAddr;
use std::time::Duration;

use papo_protocol::clock::Instant;
use papo_transport::{Change, Frames, Kind, LinkChanges, Links, Net, SocketId, SocketOptions};

/// A broker answers everything within its deadline. So if a connection brings nothing for this long it is broken, even
/// if TCP considers it open.
const SILENCE: Duration = Duration::from_secs(10);

/// The connections to all addresses of the broker names.
pub(super) struct Brokers {
    links: Links,
    /// For each connection without an answer, when the first unanswered request was sent, or refused.
    silent: HashMap<SocketAddr, Instant>,
}

impl Brokers {
    pub(super) fn new() -> Self {
        // Room for one request from each of a few thousand sessions. Further requests wait in their sessions.
        let options = SocketOptions { send_queue: 4096, receive_queue: 4096, ..SocketOptions::default() };
        Self { links: Links::new(Kind::Dealer, options), silent: HashMap::new() }
    }

    pub(super) fn follow(&mut self, net: &mut impl Net, change: &Change) {
        let changes = self.links.follow(net, change);
        self.note(&changes);
    }

    /// Sends on connection number `way`, or on the next one that accepts the message. Returns the number of the
    /// connection used, or `None` if all refuse.
    pub(super) fn send(
        &mut self,
        net: &mut impl Net,
        now: Instant,
        way: usize,
        frames: &Frames,
    ) -> Option<usize> {
        let links: Vec<_> = self.links.iter().collect();
        for step in 0..links.len() {
            let way = (way + step) % links.len();
            let (address, socket) = links[way];
            // One that refuses the message is silent, too: libzmq gives up on a broker whose keys were wrong once.
            self.silent.entry(address).or_insert(now);
            if net.send(socket, frames.clone()).is_ok() {
                return Some(way);
            }
        }
        None
    }

    /// Sends on every connection that accepts the message.
    pub(super) fn send_to_all(&mut self, net: &mut impl Net, now: Instant, frames: &Frames) {
        for (address, socket) in self.links.iter() {
            self.silent.entry(address).or_insert(now);
            let _away = net.send(socket, frames.clone());
        }
    }

    pub(super) fn is_link(&self, socket: SocketId) -> bool {
        self.links.address(socket).is_some()
    }

    /// Notes that the connection has brought something.
    pub(super) fn heard(&mut self, socket: SocketId) {
        if let Some(address) = self.links.address(socket) {
            self.silent.remove(&address);
        }
    }

    /// Reconnects links that have been silent for too long, and retries those that could not be opened.
    pub(super) fn repair(&mut self, net: &mut impl Net, now: Instant) {
        let changes = self.links.repair(net);
        self.note(&changes);
        let silent = self.silent.iter().filter(|(_, since)| now.duration_since(**since) >= SILENCE);
        let silent: Vec<SocketAddr> = silent.map(|(address, _)| *address).collect();
        for address in silent {
            tracing::debug!(%address, "broker is silent, reconnecting");
            let changes = self.links.reopen(net, address);
            self.note(&changes);
        }
    }

    fn note(&mut self, changes: &LinkChanges) {
        for (address, _) in &changes.closed {
            self.silent.remove(address);
        }
        for error in &changes.failed {
            tracing::warn!(%error, "cannot connect to broker");
        }
    }
}
