//! A socket that connects, and works on its owner's thread: a dealer, a publisher or a subscriber.
//!
//! libzmq passes each message through its I/O thread, which costs a wake-up in each direction. See [`crate::ZmqNet::inline`].

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use mio::Token;
use tracing::debug;

use super::connections::{Connections, length};
use super::curve::ClientKeys;
use super::mechanism::Side;
use super::session::ZmtpSession;
use crate::error::SendError;
use crate::net::{Frames, Share, SocketOptions};
use crate::poller::Registry;
use crate::refusals::Refusals;

/// The pause between attempts to connect doubles from the first to the longest.
const FIRST_PAUSE: Duration = Duration::from_millis(50);
const LONGEST_PAUSE: Duration = Duration::from_secs(1);

/// The bytes that a publisher keeps for a peer that is away or frozen. Each such peer has its own copy.
const KEPT_BYTES: usize = 8 << 20;

/// A socket that keeps one connection to each of its addresses.
pub(crate) struct Dialer {
    pub(crate) connections: Connections,
    side: Side,
    keys: Option<ClientKeys>,
    send_queue: usize,
    /// For a dealer, in the order of their turns.
    targets: Vec<Target>,
    /// How often each topic was subscribed to.
    topics: BTreeMap<Vec<u8>, usize>,
}

struct Target {
    address: SocketAddr,
    state: State,
    pause: Duration,
    /// Publications during the first attempt, or for a peer that was connected before. Its subscribers may be there before we are, and
    /// plain ones fetch nothing.
    backlog: Option<Backlog>,
    was_open: bool,
}

#[derive(Default)]
struct Backlog {
    messages: Vec<Frames>,
    bytes: usize,
}

#[derive(Clone, Copy)]
enum State {
    Waiting(Instant),
    Connecting(Token),
    Open(Token),
}

impl Dialer {
    pub(crate) fn new(
        side: Side,
        options: &SocketOptions,
        keys: Option<ClientKeys>,
        registry: Arc<Registry>,
        refusals: Refusals,
    ) -> Self {
        // Not by address: several peers may have one, and a frozen peer would use up the share of the others.
        let limits = SocketOptions { share: Share::ALL, ..options.clone() };
        Self {
            connections: Connections::outgoing(side, limits, registry, refusals),
            side,
            keys,
            send_queue: options.send_queue,
            targets: Vec::new(),
            topics: BTreeMap::new(),
        }
    }

    pub(crate) fn connect(&mut self, address: SocketAddr) {
        if self.targets.iter().all(|target| target.address != address) {
            let (state, backlog) = (State::Waiting(Instant::now()), Some(Backlog::default()));
            self.targets.push(Target { address, state, pause: FIRST_PAUSE, backlog, was_open: false });
        }
    }

    pub(crate) fn disconnect(&mut self, address: SocketAddr) {
        self.connections.flush();
        for target in self.targets.extract_if(.., |target| target.address == address) {
            if let State::Connecting(token) | State::Open(token) = target.state {
                self.connections.drop_peer(token, &"not wanted any more");
            }
        }
    }

    /// Returns when to call [`Dialer::advance`] next at the latest.
    pub(crate) fn deadline(&self, now: Instant) -> Option<Instant> {
        let attempts = self.targets.iter().filter_map(|target| match target.state {
            State::Waiting(until) => Some(until),
            State::Connecting(_) | State::Open(_) => None,
        });
        attempts.chain(self.connections.deadline(now)).min()
    }

    pub(crate) fn send(&mut self, frames: &Frames) -> Result<(), SendError> {
        match self.side {
            _ if frames.is_empty() => return Err(SendError::Unroutable),
            Side::Dealer => {
                let taker =
                    self.targets.iter().position(|target| target.offer(&mut self.connections, frames));
                self.targets.rotate_left(taker.ok_or(SendError::Full)? + 1);
            }
            Side::Publisher => {
                for target in &mut self.targets {
                    if let State::Open(token) = target.state
                        && let Some(peer) = self.connections.peer(token)
                    {
                        if peer.held_bytes() < KEPT_BYTES {
                            target.offer(&mut self.connections, frames);
                        }
                    } else if let Some(backlog) = &mut target.backlog
                        && backlog.messages.len() < self.send_queue
                        && backlog.bytes < KEPT_BYTES
                    {
                        backlog.bytes += length(frames);
                        backlog.messages.push(frames.clone());
                    }
                }
            }
            Side::Subscriber | Side::Router => return Err(SendError::Unroutable),
        }
        self.connections.sent();
        Ok(())
    }

    pub(crate) fn subscribe(&mut self, topic: &[u8]) {
        if self.side == Side::Subscriber {
            *self.topics.entry(topic.to_vec()).or_default() += 1;
            self.tell_all(&subscription(true, topic));
        }
    }

    pub(crate) fn unsubscribe(&mut self, topic: &[u8]) {
        let Some(count) = self.topics.get_mut(topic) else { return };
        *count -= 1;
        if *count == 0 {
            self.topics.remove(topic);
            self.tell_all(&subscription(false, topic));
        }
    }

    /// No subscription may be dropped for lack of room. The system ends the connection to a peer that does not read them.
    fn tell_all(&mut self, subscription: &Frames) {
        for target in &self.targets {
            if let State::Open(token) = target.state {
                queue(&mut self.connections, token, subscription);
            }
        }
    }

    /// Notices connections that have opened or ended, and begins those that are due.
    pub(crate) fn advance(&mut self, now: Instant) {
        let Self { connections, side, keys, targets, topics, .. } = self;
        for target in targets {
            match target.state {
                State::Waiting(until) if until <= now => {
                    match connections.dial(target.address, ZmtpSession::connecting(*side, keys.clone())) {
                        Ok(token) => target.state = State::Connecting(token),
                        Err(error) => debug!(peer = %target.address, %error, "cannot connect"),
                    }
                }
                State::Waiting(_) => continue,
                State::Connecting(token)
                    if connections.peer(token).is_some_and(|it| it.session.is_open()) =>
                {
                    (target.state, target.pause, target.was_open) = (State::Open(token), FIRST_PAUSE, true);
                    let backlog = target.backlog.replace(Backlog::default()).unwrap_or_default().messages;
                    for frames in topics.keys().map(|topic| subscription(true, topic)).chain(backlog) {
                        queue(connections, token, &frames);
                    }
                }
                State::Connecting(_) | State::Open(_) => {}
            }
            connections.flush();
            if !matches!(target.state, State::Connecting(token) | State::Open(token) if connections.peer(token).is_some())
            {
                target.state = State::Waiting(now + target.pause);
                target.pause = LONGEST_PAUSE.min(target.pause * 2);
                target.backlog.take_if(|_| !target.was_open);
            }
        }
        // A proxy subscribes to everything, so a publisher need not know what it asks for.
        while *side == Side::Publisher && connections.receive().is_some() {}
    }
}

impl Drop for Dialer {
    /// The last messages of a process, such as a coordinator's handover, are followed by no wait.
    fn drop(&mut self) {
        self.connections.flush();
    }
}

impl Target {
    /// Queues a message if the peer is connected and has room.
    fn offer(&self, connections: &mut Connections, frames: &Frames) -> bool {
        let State::Open(token) = self.state else { return false };
        let has_room = connections.peer_and_room(token).is_some_and(|(_, has_room)| has_room);
        if has_room {
            queue(connections, token, frames);
        }
        has_room
    }
}

fn queue(connections: &mut Connections, token: Token, frames: &Frames) {
    if let Some(bytes) = connections.peer(token).map(|peer| peer.session.encode(frames)) {
        connections.queue(token, bytes.into());
    }
}

fn subscription(begins: bool, topic: &[u8]) -> Frames {
    vec![[&[u8::from(begins)], topic].concat()]
}
