use std::net::SocketAddr;
use std::sync::Arc;
use std::time::{Duration, Instant};

use mio::event::Event;

use super::context::ZmqContext;
use super::options;
use super::socket::Socket;
use crate::error::{BindError, ConnectError, OpenError, SendError};
use crate::keys::{Admits, Keys};
use crate::net::{Audience, Frames, Kind, Net, SocketId, SocketOptions};
use crate::poller::Poller;
use crate::waker::Waker;
use crate::zmtp::{Connections, Dialer, Door, Publisher, Router, Side};

/// The ZeroMQ sockets of one thread.
///
/// [`Net::wait`] polls the descriptors of all sockets with one system call. It checks a socket itself only if its
/// descriptor is readable, or if the socket was used since the last check.
pub struct ZmqNet {
    context: ZmqContext,
    poller: Poller,
    /// Ascending by id.
    slots: Vec<Slot>,
    /// Closed sockets that may still send, until that time.
    lingering: Vec<(Box<Dialer>, Instant)>,
    next: u32,
    is_inline: bool,
}

struct Slot {
    id: SocketId,
    admits: Admits,
    socket: Either,
}

enum Either {
    Libzmq(Box<Socket>),
    Dialer(Box<Dialer>),
    Router(Box<Router>),
    ProxyIn(Box<Connections>),
    ProxyOut(Box<Publisher>),
}

impl ZmqNet {
    /// Returns a net without sockets.
    ///
    /// # Errors
    /// Returns an error if the process has too many open files.
    pub fn new(context: &ZmqContext) -> Result<Self, OpenError> {
        Ok(Self {
            context: context.clone(),
            poller: Poller::new()?,
            slots: Vec::new(),
            lingering: Vec::new(),
            next: 0,
            is_inline: false,
        })
    }

    /// Returns a net for an event loop. Its dealers, publishers and subscribers do without libzmq's I/O thread, which saves a
    /// wake-up for each message. They differ from those of [`ZmqNet::new`] in these ways:
    ///
    /// * They connect, read and send only while the loop [waits](Net::wait) or [flushes](Net::flush), and they cannot listen.
    /// * A closed one lingers during later waits, and while the net is being dropped.
    /// * They leave the matching of topics to their peers, so a message may still arrive just after its topic was cancelled.
    ///
    /// # Errors
    /// Returns an error if the process has too many open files.
    pub fn inline(context: &ZmqContext) -> Result<Self, OpenError> {
        let mut net = Self::new(context)?;
        net.is_inline = true;
        Ok(net)
    }

    fn dialer(&self, side: Side, options: &SocketOptions) -> Either {
        let keys = self.context.keys.as_deref().map(Keys::of_client);
        let (registry, refusals) = (Arc::clone(&self.poller.registry), self.context.refusals.clone());
        Either::Dialer(Box::new(Dialer::new(side, options, keys, registry, refusals)))
    }

    /// Lets closed sockets send, and drops those that are done. Returns when to do so again at the latest.
    fn linger(&mut self, now: Instant) -> Option<Instant> {
        self.lingering.retain_mut(|(dialer, until)| {
            dialer.connections.drive(now);
            now < *until && !dialer.connections.wind_down()
        });
        self.lingering
            .iter()
            .flat_map(|(dialer, until)| dialer.connections.deadline(now).into_iter().chain([*until]))
            .min()
    }

    /// Polls once, and tells each socket of its events. Returns whether the waker was used.
    fn poll(&mut self, timeout: Option<Duration>) -> bool {
        self.poller.poll(timeout, |event| {
            let _is_known = self.slots.iter_mut().any(|slot| slot.socket.note(event))
                || self.lingering.iter_mut().any(|(dialer, _)| dialer.connections.note(event));
        })
    }

    fn socket(&mut self, id: SocketId) -> Option<&mut Either> {
        let at = self.position(id)?;
        Some(&mut self.slots[at].socket)
    }

    fn position(&self, id: SocketId) -> Option<usize> {
        self.slots.binary_search_by_key(&id, |slot| slot.id).ok()
    }
}

impl Drop for ZmqNet {
    fn drop(&mut self) {
        self.slots.clear();
        while let Some(next) = self.linger(Instant::now()) {
            self.poll(Some(next.saturating_duration_since(Instant::now())));
        }
    }
}

impl Net for ZmqNet {
    fn open(&mut self, kind: Kind, options: &SocketOptions) -> Result<SocketId, OpenError> {
        let registry = Arc::clone(&self.poller.registry);
        let socket = match options::zmq_type(kind) {
            Some(zmq::DEALER) if self.is_inline => self.dialer(Side::Dealer, options),
            Some(zmq::PUB) if self.is_inline => self.dialer(Side::Publisher, options),
            Some(zmq::SUB) if self.is_inline => self.dialer(Side::Subscriber, options),
            None if kind == Kind::Router => Either::Router(Box::new(Router::new(options.clone(), registry))),
            None if kind == Kind::ProxyIn => {
                Either::ProxyIn(Box::new(Connections::new(Side::Subscriber, options.clone(), registry)))
            }
            None => Either::ProxyOut(Box::new(Publisher::new(options.clone(), registry))),
            Some(zmq_type) => {
                let socket = self.context.context.socket(zmq_type).map_err(open_error)?;
                let mut socket =
                    Socket::new(&self.context, socket, kind, options, registry).map_err(open_error)?;
                socket.register()?;
                Either::Libzmq(Box::new(socket))
            }
        };
        let id = SocketId(self.next);
        self.next += 1;
        self.slots.push(Slot { id, admits: options.admits, socket });
        Ok(id)
    }

    fn bind(&mut self, socket: SocketId, address: SocketAddr) -> Result<SocketAddr, BindError> {
        let at = self.position(socket).ok_or(BindError::Closed(address))?;
        let Slot { admits, socket, .. } = &mut self.slots[at];
        let door = match &self.context.keys {
            None => Door::open(),
            Some(keys) => keys.door(*admits).ok_or(BindError::NoSecretKey(address))?,
        };
        let refusals = self.context.refusals.clone();
        let bound = match socket {
            Either::Libzmq(socket) if door.secrets.is_empty() => socket.bind(address),
            Either::Libzmq(_) => return Err(BindError::OnlyInTheClear(address)),
            Either::Dialer(_) => return Err(BindError::OnlyConnects(address)),
            Either::Router(router) => router.connections.bind(address, door, refusals),
            Either::ProxyIn(connections) => connections.bind(address, door, refusals),
            Either::ProxyOut(publisher) => publisher.connections.bind(address, door, refusals),
        };
        bound.map_err(|source| BindError::new(address, source))
    }

    fn connect(&mut self, socket: SocketId, address: SocketAddr) -> Result<(), ConnectError> {
        let keys = self.context.keys.clone();
        let socket = self.socket(socket).ok_or(ConnectError::Closed(address))?;
        if address.port() == 0 {
            return Err(ConnectError::BadAddress(address));
        }
        match socket {
            Either::Libzmq(socket) => socket.connect(address, keys.as_deref()),
            Either::Dialer(dialer) => {
                dialer.connect(address);
                Ok(())
            }
            Either::Router(_) | Either::ProxyIn(_) | Either::ProxyOut(_) => {
                Err(ConnectError::OnlyListens(address))
            }
        }
    }

    fn disconnect(&mut self, socket: SocketId, address: SocketAddr) {
        match self.socket(socket) {
            Some(Either::Libzmq(socket)) => socket.disconnect(address),
            Some(Either::Dialer(dialer)) => dialer.disconnect(address),
            _ => {}
        }
    }

    fn close_after(&mut self, socket: SocketId, linger: Duration) {
        let Some(at) = self.position(socket) else { return };
        match self.slots.remove(at).socket {
            Either::Libzmq(socket) => {
                socket.set_linger(i32::try_from(linger.as_millis()).unwrap_or(i32::MAX));
            }
            Either::Dialer(dialer) => {
                self.lingering.push((dialer, Instant::now() + linger));
                self.linger(Instant::now());
            }
            // The system still sends what it has accepted. A peer that is further behind misses the rest.
            Either::Router(router) => { router }.connections.flush(),
            Either::ProxyIn(_) => {}
            Either::ProxyOut(publisher) => { publisher }.connections.flush(),
        }
    }

    fn subscribe(&mut self, socket: SocketId, topic: &[u8]) -> bool {
        match self.socket(socket) {
            Some(Either::Libzmq(socket)) => socket.subscribe(topic),
            Some(Either::Dialer(dialer)) => dialer.subscribe(topic),
            Some(Either::ProxyOut(publisher)) => return publisher.accept_topic(topic),
            Some(Either::Router(_) | Either::ProxyIn(_)) | None => {}
        }
        true
    }

    fn subscriber_lacks_key(&mut self, socket: SocketId) -> bool {
        match self.socket(socket) {
            Some(Either::ProxyOut(publisher)) => publisher.is_of_stranger(),
            _ => true,
        }
    }

    fn unsubscribe(&mut self, socket: SocketId, topic: &[u8]) {
        match self.socket(socket) {
            Some(Either::Libzmq(socket)) => socket.unsubscribe(topic),
            Some(Either::Dialer(dialer)) => dialer.unsubscribe(topic),
            _ => {}
        }
    }

    fn send(&mut self, socket: SocketId, frames: Frames) -> Result<(), SendError> {
        match self.socket(socket).ok_or(SendError::Closed)? {
            Either::Libzmq(socket) => socket.send(&frames),
            Either::Dialer(dialer) => dialer.send(&frames),
            Either::Router(router) => router.send(&frames),
            Either::ProxyIn(_) => Err(SendError::Unroutable),
            Either::ProxyOut(publisher) => publisher.send(frames),
        }
    }

    fn flush(&mut self, socket: SocketId) {
        if let Some(connections) = self.socket(socket).and_then(Either::connections) {
            connections.flush();
        }
    }

    fn pause(&mut self, socket: SocketId, id: &[u8]) {
        if let Some(Either::Router(router)) = self.socket(socket) {
            router.pause(id);
        }
    }

    fn receive(&mut self, socket: SocketId) -> Option<Frames> {
        let at = self.position(socket)?;
        match &mut self.slots[at].socket {
            Either::Libzmq(socket) => socket.receive(),
            Either::Dialer(dialer) => dialer.connections.message(),
            Either::Router(router) => router.receive(),
            Either::ProxyIn(connections) => connections.message(),
            Either::ProxyOut(publisher) => publisher.receive(),
        }
    }

    fn audience(&self, socket: SocketId) -> Audience {
        match self.position(socket).map(|at| &self.slots[at].socket) {
            Some(Either::Router(router)) => router.audience(),
            Some(Either::ProxyIn(connections)) => connections.audience(),
            Some(Either::ProxyOut(publisher)) => publisher.audience(),
            Some(Either::Libzmq(_) | Either::Dialer(_)) | None => Audience::default(),
        }
    }

    fn wait(&mut self, timeout: Option<Duration>, ready: &mut Vec<SocketId>) {
        ready.clear();
        let mut now = Instant::now();
        let deadline = timeout.and_then(|timeout| now.checked_add(timeout));
        loop {
            let mut next = deadline.into_iter().chain(self.linger(now)).min();
            for Slot { socket, .. } in &mut self.slots {
                // All sockets are polled even if some are ready, so that a busy socket cannot hide the others.
                let due = if socket.settle(now) { Some(now) } else { socket.deadline(now) };
                next = next.into_iter().chain(due).min();
            }
            let woken = self.poll(next.map(|next| next.saturating_duration_since(now)));
            now = Instant::now();
            for Slot { id, socket, .. } in &mut self.slots {
                if let Some(connections) = socket.connections() {
                    connections.drive(now);
                }
                if socket.settle(now) {
                    ready.push(*id);
                }
            }
            if woken || !ready.is_empty() || deadline.is_some_and(|deadline| deadline <= now) {
                return;
            }
        }
    }

    fn waker(&self) -> Waker {
        self.poller.waker()
    }
}

impl Either {
    fn connections(&mut self) -> Option<&mut Connections> {
        match self {
            Self::Libzmq(_) => None,
            Self::Dialer(dialer) => Some(&mut dialer.connections),
            Self::Router(router) => Some(&mut router.connections),
            Self::ProxyIn(connections) => Some(connections),
            Self::ProxyOut(publisher) => Some(&mut publisher.connections),
        }
    }

    /// Returns when there is work to do that no descriptor announces.
    fn deadline(&mut self, now: Instant) -> Option<Instant> {
        match self {
            Self::Libzmq(socket) => socket.deadline(),
            Self::Dialer(dialer) => dialer.deadline(now),
            listening => listening.connections()?.deadline(now),
        }
    }

    /// Returns false if the event concerns another socket.
    fn note(&mut self, event: &Event) -> bool {
        match self {
            Self::Libzmq(socket) => socket.note(event.token()),
            own => own.connections().is_some_and(|connections| connections.note(event)),
        }
    }

    /// Sends and connects what is due. Returns whether there is input.
    fn settle(&mut self, now: Instant) -> bool {
        if let Some(connections) = self.connections() {
            connections.flush();
        }
        match self {
            Self::Libzmq(socket) => {
                socket.retry_refused();
                return socket.is_unsure() && socket.has_input();
            }
            Self::Dialer(dialer) => dialer.advance(now),
            Self::ProxyOut(publisher) if publisher.has_gone() => return true,
            _ => {}
        }
        self.connections().is_some_and(|connections| connections.has_input())
    }
}

fn open_error(error: zmq::Error) -> OpenError {
    match error {
        zmq::Error::EMFILE => OpenError::TooMany,
        other => OpenError::Refused(other.into()),
    }
}
