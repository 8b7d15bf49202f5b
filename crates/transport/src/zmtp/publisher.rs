//! A socket that publishes to any number of subscribers. The owner accepts each subscription under a key. A message
//! begins with a key, and goes to the subscribers that have exactly this key.
//!
//! An unencrypted message is encoded once and shared by all queues, except for its topic. Each peer gets its own
//! spelling of the topic, because SUB sockets filter messages again, by the bytes of their subscriptions. A peer whose
//! queue is full misses the message.
//!
//! Not done: missed messages are not sent later, and the peer is not notified.

use std::collections::{BTreeMap, BTreeSet, HashMap, VecDeque};
use std::sync::Arc;

use mio::Token;
use tracing::debug;

use super::connections::{Arrival, Connections};
use super::frame;
use super::mechanism::Side;
use super::peer::Outgoing;
use super::shares::Home;
use crate::error::SendError;
use crate::net::{Audience, Frames, MOST_TOPICS, SocketOptions};
use crate::poller::Registry;

/// A socket that publishes to subscribers. The owner decides about every subscription.
pub(crate) struct Publisher {
    pub(crate) connections: Connections,
    /// The subscribers by key. They are ordered, so that messages are sent in the same order every time.
    topics: HashMap<Vec<u8>, Subscribers>,
    /// The accepted topics of each peer with their keys, and the address of the peer.
    accepted: HashMap<Token, (Home, BTreeMap<Spelling, Vec<u8>>)>,
    /// The subscription that was received last, while it can be accepted.
    current: Option<(Token, Spelling)>,
    /// Topics of disconnected peers, whose cancellation the owner has not received yet.
    gone: VecDeque<Spelling>,
    missed: u64,
    ignored: u64,
}

/// A topic as a subscriber asked for it.
type Spelling = Arc<[u8]>;

/// The subscribers of one key. A peer has an entry for each of its spellings.
type Subscribers = BTreeSet<(Token, Spelling)>;

impl Publisher {
    pub(crate) fn new(options: SocketOptions, registry: Arc<Registry>) -> Self {
        Self {
            connections: Connections::new(Side::Publisher, options, registry),
            topics: HashMap::new(),
            accepted: HashMap::new(),
            current: None,
            gone: VecDeque::new(),
            missed: 0,
            ignored: 0,
        }
    }

    /// Returns the next subscription or cancellation.
    pub(crate) fn receive(&mut self) -> Option<Frames> {
        self.current = None;
        loop {
            if let Some(topic) = self.gone.pop_front() {
                return Some(vec![[&[0], &*topic].concat()]);
            }
            match self.connections.receive()? {
                (token, Arrival::Left) => self.forget(token),
                // Subscriptions and cancellations have one frame. All other messages are ignored.
                (token, Arrival::Message(frames)) => match frames.as_slice() {
                    [frame] if frame.first() == Some(&1) => {
                        if self.connections.peer(token).is_some() {
                            self.current = Some((token, frame[1..].into()));
                            return Some(frames);
                        }
                    }
                    [frame] if frame.first() == Some(&0) => {
                        if self.remove(token, &frame[1..]) {
                            return Some(frames);
                        }
                    }
                    _ => self.ignored += 1,
                },
            }
        }
    }

    /// Whether [`Publisher::receive`] has cancellations of disconnected peers.
    pub(crate) fn has_gone(&self) -> bool {
        !self.gone.is_empty()
    }

    /// Whether the subscription received last is of a peer without a key, in a system that has keys.
    pub(crate) fn is_of_stranger(&mut self) -> bool {
        let peer = self.current.as_ref().and_then(|(token, _)| self.connections.peer(*token));
        peer.is_none_or(|peer| peer.session.is_plain() && !peer.session.is_trusted())
    }

    /// Accepts the subscription received last under this key, if its peer is still connected. Returns false if the peer
    /// or its address has reached its limit.
    pub(crate) fn accept_topic(&mut self, key: &[u8]) -> bool {
        let Some((token, topic)) = self.current.take() else { return true };
        // The peer may have subscribed to it before.
        self.remove(token, &topic);
        let Some(home) = self.connections.peer(token).map(|peer| Home::from(peer.address)) else {
            return true;
        };
        let (_, accepted) = self.accepted.entry(token).or_insert_with(|| (home, BTreeMap::new()));
        if accepted.len() >= MOST_TOPICS || !self.connections.subscribe(home) {
            debug!(peer = token.0, "has reached its limit of subscriptions");
            return false;
        }
        accepted.insert(Arc::clone(&topic), key.to_vec());
        self.topics.entry(key.to_vec()).or_default().insert((token, topic));
        true
    }

    /// Queues a message for every peer that has a subscription under exactly its first frame, the key. Peers without room miss it.
    pub(crate) fn send(&mut self, mut frames: Frames) -> Result<(), SendError> {
        let key = frames.first().ok_or(SendError::Unroutable)?;
        let Some(subscribers) = self.topics.get(key) else { return Ok(()) };
        let (more, mut rest) = (frames.len() > 1, None);
        let topic_frame = |spelling: &[u8]| Arc::from(frame::beginning(spelling, more));
        let (mut last, mut topic): (&[u8], Arc<[u8]>) = (b"", topic_frame(b""));
        for (token, spelling) in each_once(subscribers) {
            // A disconnected peer is forgotten when the owner receives its cancellations.
            let Some((peer, has_room)) = self.connections.peer_and_room(*token) else { continue };
            if !has_room {
                self.missed += 1;
                continue;
            }
            let message = if peer.session.is_plain() {
                // Most subscribers use the same spelling.
                if *last != **spelling {
                    (last, topic) = (spelling, topic_frame(spelling));
                }
                let rest = rest.get_or_insert_with(|| Arc::new(frame::message(&frames[1..])));
                Outgoing { topic: Arc::clone(&topic), rest: Arc::clone(rest) }
            } else {
                frames[0] = spelling.to_vec();
                peer.session.encode(&frames).into()
            };
            self.connections.queue(*token, message);
        }
        self.connections.sent();
        Ok(())
    }

    /// Returns statistics about the subscribers.
    pub(crate) fn audience(&self) -> Audience {
        let connected = self.connections.audience();
        Audience {
            subscriptions: self.accepted.values().map(|(_, accepted)| accepted.len()).sum(),
            missed: self.missed,
            garbage: connected.garbage + self.ignored,
            ..connected
        }
    }

    fn forget(&mut self, token: Token) {
        let Some((home, accepted)) = self.accepted.remove(&token) else { return };
        self.connections.unsubscribe(home, accepted.len());
        for (topic, key) in accepted {
            self.unindex(&key, token, Arc::clone(&topic));
            self.gone.push_back(topic);
        }
    }

    /// Ends a subscription. Returns false if it was not accepted.
    fn remove(&mut self, token: Token, topic: &[u8]) -> bool {
        let Some((home, accepted)) = self.accepted.get_mut(&token) else { return false };
        let Some((topic, key)) = accepted.remove_entry(topic) else { return false };
        self.connections.unsubscribe(*home, 1);
        self.unindex(&key, token, topic);
        true
    }

    fn unindex(&mut self, key: &[u8], token: Token, topic: Spelling) {
        if let Some(subscribers) = self.topics.get_mut(key) {
            subscribers.remove(&(token, topic));
            if subscribers.is_empty() {
                self.topics.remove(key);
            }
        }
    }
}

/// Returns each peer once, with the first of its spellings. The others are skipped in one step, because a peer may have thousands.
fn each_once(subscribers: &Subscribers) -> impl Iterator<Item = &(Token, Spelling)> {
    let mut rest = subscribers.range(..);
    std::iter::from_fn(move || {
        let first @ (token, _) = rest.next()?;
        if rest.clone().next().is_some_and(|(next, _)| next == token) {
            rest = subscribers.range((Token(token.0 + 1), Spelling::default())..);
        }
        Some(first)
    })
}
