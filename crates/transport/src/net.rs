use std::net::SocketAddr;
use std::time::Duration;

use crate::error::{BindError, ConnectError, OpenError, SendError};
use crate::keys::Admits;
use crate::waker::Waker;

/// One message, of at least one frame. Its frames arrive together or not at all.
pub type Frames = Vec<Vec<u8>>;

/// How long queued messages may still be sent after [`Net::close`].
pub const CLOSE_LINGER: Duration = Duration::from_secs(1);

/// The most topics that one subscriber of a [`Kind::ProxyOut`] may have. They take about 15 MB.
pub(crate) const MOST_TOPICS: usize = 30_000;

/// Identifies one socket of one [`Net`]. Ids are not reused after the socket is closed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, PartialOrd, Ord)]
pub struct SocketId(pub(crate) u32);

/// What a socket is for. The names are ZeroMQ's where ZeroMQ has one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Kind {
    /// Exchanges messages with many peers. A received message begins with an extra frame, the routing id of its sender.
    /// A sent message begins with the id of its receiver. An id is valid for one connection, and does not depend on the
    /// identity that the peer chose. This socket only listens.
    ///
    /// A request of a [`Kind::Request`] arrives as `[id, correlation, "", body..]`, and one of a plain REQ client as
    /// `[id, "", body..]`. The answer must repeat every frame up to the empty one. Otherwise it is dropped, and the
    /// client's libzmq gives up the link for good.
    Router,
    /// Sends to its connected peers in turn. While no peer is connected, sending fails with [`SendError::Full`]. When a
    /// peer disconnects, messages queued for it are dropped, never delivered late. Messages from it that were not
    /// received yet may be dropped too.
    Dealer,
    /// Sends a request and waits for one answer. A new request may be sent at any time and abandons the one before
    /// (`REQ_RELAXED`). An answer to an abandoned request is dropped (`REQ_CORRELATE`). Frames hold the body only.
    /// Unlike a dealer, this socket queues messages for a peer that is not connected yet.
    Request,
    /// Answers: each message received must be answered by one sent before the next is received. Frames hold
    /// the body only.
    Reply,
    /// Sends a message to every peer that subscribed to a prefix of its first frame. Sending never fails with
    /// [`SendError::Full`]: a subscriber whose queue is full misses the message. So may a subscriber whose connection
    /// is down. (For an address that this socket *connected* to, libzmq keeps a queue and delivers it late.)
    Publish,
    /// Receives what its subscriptions match.
    Subscribe,
    /// The proxy's socket for publishers. It is subscribed to everything, and only listens.
    ProxyIn,
    /// The proxy's socket for subscribers. It only listens.
    ///
    /// A subscription is received as one frame, `[1 + topic]`. It has no effect unless the owner accepts it with
    /// [`Net::subscribe`] before it receives anything else. When an accepted topic is cancelled, or its peer
    /// disconnects, the owner receives `[0 + topic]`. By then the subscription has ended.
    ///
    /// The owner accepts a topic under a key, so that a topic may have several spellings. A sent message begins with a
    /// key, and goes to every subscriber that was accepted under exactly this key. Each subscriber receives it once,
    /// with its own spelling of the topic in place of the key. A subscriber whose queue is full misses the message.
    ProxyOut,
}

/// Bounds of one socket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SocketOptions {
    /// Longest frame accepted from peers that connect to a bound address, in bytes. A peer that sends a longer one is
    /// disconnected and the message is lost, without notice to the owner of the socket or to the peer. An owner that
    /// wants to *answer* that a message is too long must set this higher than its own limit.
    pub max_message: usize,
    /// Messages queued per peer for sending.
    pub send_queue: usize,
    /// Messages queued per peer for receiving. Sockets that do without libzmq have one fixed limit instead. Beyond it
    /// they stop reading, and TCP slows the peers down.
    pub receive_queue: usize,
    /// Who may connect to a bound address, if there are keys.
    pub admits: Admits,
    /// How much of a listening socket one remote address may use.
    pub share: Share,
    /// The bytes of unfinished messages that all peers of a listening socket may hold together. Beyond it, the peer that holds the most
    /// is disconnected.
    pub unfinished_bytes: usize,
}

/// The most that all peers at one remote address may use of a socket together. Beyond it, connections and subscriptions
/// are refused, and messages are missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Share {
    /// Connections, including those that never finish their handshake.
    pub connections: usize,
    /// Subscriptions.
    pub topics: usize,
    /// Bytes that wait in queues because these peers have not read them yet, and those of messages that they have not finished.
    pub unread_bytes: usize,
}

impl Share {
    /// No limits, for services, which are trusted.
    pub const ALL: Self = Self { connections: usize::MAX, topics: usize::MAX, unread_bytes: usize::MAX };

    /// The share of clients. 0 connections mean no limit.
    pub const fn of_clients(connections: usize) -> Self {
        let connections = if connections == 0 { usize::MAX } else { connections };
        Self { connections, topics: 10 * MOST_TOPICS, unread_bytes: 32 << 20 }
    }
}

impl Default for SocketOptions {
    /// Frames of up to 1 MiB and queues of 1000 messages. Only services may connect, without further limits.
    fn default() -> Self {
        Self {
            max_message: 1 << 20,
            send_queue: 1000,
            receive_queue: 1000,
            admits: Admits::Services,
            share: Share::ALL,
            unfinished_bytes: usize::MAX,
        }
    }
}

/// Statistics about the peers of a socket that only listens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Audience {
    /// Peers that are connected.
    pub connected: usize,
    /// Connections refused since the socket was opened, because the process had no open file left or the address had reached its limit.
    pub refused: u64,
    /// Accepted topics, counted for each subscriber.
    pub subscriptions: usize,
    /// Messages that subscribers missed because there was no room, counted for each subscriber, since the socket was opened.
    pub missed: u64,
    /// Bytes that wait in queues because peers have not read them yet, added up over all peers. Subscribers share the
    /// memory of a message, so less may be in use. A peer that stopped reading shows in full.
    pub held_bytes: usize,
    /// Invalid input from peers: messages that were ignored, and violations of the protocol that ended the connection.
    pub garbage: u64,
}

/// The sockets of one thread.
///
/// Only [`Net::wait`] blocks. Addresses are numeric; [`crate::Resolver`] resolves names. Methods that return nothing
/// ignore the [`SocketId`] of a closed socket.
pub trait Net {
    /// Opens a socket.
    ///
    /// # Errors
    /// Returns an error if the process has too many sockets or files, or if the system refuses.
    fn open(&mut self, kind: Kind, options: &SocketOptions) -> Result<SocketId, OpenError>;

    /// Listens on an address, and returns the real one: port 0 becomes a free port.
    ///
    /// # Errors
    /// See [`BindError`]. The common one is [`BindError::InUse`].
    fn bind(&mut self, socket: SocketId, address: SocketAddr) -> Result<SocketAddr, BindError>;

    /// Connects in the background, and tries again while nothing listens there. Connecting to the same address twice has no further effect.
    ///
    /// If the peer violates the protocol (by speaking another one, or using another security mechanism), libzmq gives
    /// up the link for good, without notice. So a link that stays silent must be opened again: with
    /// [`crate::Links::reopen`], with [`crate::FanOut::reopen`], or by disconnecting and connecting. A peer that
    /// refuses the keys is tried again every second, and what was queued for it is lost.
    ///
    /// # Errors
    /// Returns an error if the address can never be connected to.
    fn connect(&mut self, socket: SocketId, address: SocketAddr) -> Result<(), ConnectError>;

    /// Ends a connection made by [`Net::connect`]. Messages queued for it may be lost.
    fn disconnect(&mut self, socket: SocketId, address: SocketAddr);

    /// Closes a socket. Queued messages may still be sent within [`CLOSE_LINGER`].
    fn close(&mut self, socket: SocketId) {
        self.close_after(socket, CLOSE_LINGER);
    }

    /// Closes a socket. Queued messages may still be sent within `linger`, in the background. The port of a listening
    /// socket is free soon after, but not immediately.
    fn close_after(&mut self, socket: SocketId, linger: Duration);

    /// On a [`Kind::Subscribe`], starts receiving messages that begin with `topic`. On a [`Kind::ProxyOut`], accepts
    /// the subscription received last, with `topic` as its key, unless its peer has disconnected. Does nothing on other
    /// kinds.
    ///
    /// Returns false if the subscription is refused because the peer has reached its limit.
    fn subscribe(&mut self, socket: SocketId, topic: &[u8]) -> bool;

    /// On a [`Kind::ProxyOut`], whether the subscription received last is of a peer without a key, in a system that has keys.
    fn subscriber_lacks_key(&mut self, socket: SocketId) -> bool;

    /// On a [`Kind::Subscribe`], undoes [`Net::subscribe`]. Does nothing on other kinds.
    fn unsubscribe(&mut self, socket: SocketId, topic: &[u8]);

    /// Queues a message, to be sent with the next [`Net::wait`] at the latest. Either the whole message is queued, or nothing.
    ///
    /// # Errors
    /// See [`SendError`], and [`Kind`] for the rules of each kind.
    fn send(&mut self, socket: SocketId, frames: Frames) -> Result<(), SendError>;

    /// Sends the queued messages now, not with the next [`Net::wait`]. The sockets of libzmq send on their own.
    fn flush(&mut self, socket: SocketId);

    /// Reads nothing from the peer with this id for 200 ms, so that TCP slows it down: refusing a flood message by message would
    /// take the time that others need. Messages that were read before still arrive. Only for a [`Kind::Router`].
    fn pause(&mut self, _: SocketId, _id: &[u8]) {}

    /// Returns the next message, or `None` if there is none now.
    fn receive(&mut self, socket: SocketId) -> Option<Frames>;

    /// Returns statistics about the peers of a socket that only listens. They are zero for other kinds, and in nets that do not count.
    fn audience(&self, _: SocketId) -> Audience {
        Audience::default()
    }

    /// Blocks until a socket is readable, the waker is used, or `timeout` has passed (`None`: no limit). Replaces the
    /// contents of `ready` with the readable sockets.
    ///
    /// Readiness is level-triggered: the next call reports a socket again if it has messages left. A report may be
    /// spurious, and then [`Net::receive`] returns `None`.
    fn wait(&mut self, timeout: Option<Duration>, ready: &mut Vec<SocketId>);

    /// Returns a waker, with which other threads can end the current or next [`Net::wait`].
    fn waker(&self) -> Waker;
}
