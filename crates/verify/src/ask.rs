//! Sends requests to one servidor or broker directly.

use std::io;
use std::net::{SocketAddr, ToSocketAddrs};
use std::time::{Duration, Instant};

use papo_protocol::wire::request::Request;
use papo_transport::{HostPort, Kind, Net, OpenError, SocketId, SocketOptions, ZmqContext, ZmqNet};

/// A connection to one address that carries one request at a time.
pub struct Asker {
    net: ZmqNet,
    line: Line,
}

/// A socket to one address. It is opened when first needed, and again after a timeout: libzmq waits longer and longer between its
/// own attempts to connect, but a servidor that is back must be reached at once.
pub(crate) struct Line {
    address: HostPort,
    socket: Option<SocketId>,
}

impl Asker {
    /// Returns a connection that opens with the first request.
    ///
    /// # Errors
    /// If the system has no sockets left.
    pub fn new(context: &ZmqContext, address: HostPort) -> Result<Self, OpenError> {
        Ok(Self { net: ZmqNet::new(context)?, line: Line::new(address) })
    }

    /// Sends a request and returns the answer, or `None` if none arrives within `limit`.
    pub fn ask(&mut self, request: &Request, limit: Duration) -> Option<Vec<u8>> {
        self.put(request.encode(), limit)
    }

    /// Like [`Asker::ask`], for a request that is already encoded.
    pub fn put(&mut self, question: Vec<u8>, limit: Duration) -> Option<Vec<u8>> {
        self.put_frames(vec![question], limit)
    }

    /// Like [`Asker::put`], for a question of several frames.
    pub fn put_frames(&mut self, question: Vec<Vec<u8>>, limit: Duration) -> Option<Vec<u8>> {
        let deadline = Instant::now() + limit;
        let mut ready = Vec::new();
        let asked = self.line.ask(&mut self.net, question);
        loop {
            if asked && let Some(answer) = self.line.answer(&mut self.net) {
                return Some(answer);
            }
            let left = deadline.saturating_duration_since(Instant::now());
            if left.is_zero() {
                self.line.hang_up(&mut self.net);
                return None;
            }
            self.net.wait(Some(left), &mut ready);
        }
    }
}

impl Line {
    pub(crate) fn new(address: HostPort) -> Self {
        Self { address, socket: None }
    }

    /// Sends a request, which abandons the previous one. Returns false if that is not possible now.
    pub(crate) fn ask(&mut self, net: &mut ZmqNet, question: Vec<Vec<u8>>) -> bool {
        let Some(socket) = self.connected(net) else { return false };
        net.send(socket, question).is_ok()
    }

    /// Returns the answer if it has arrived.
    pub(crate) fn answer(&self, net: &mut ZmqNet) -> Option<Vec<u8>> {
        net.receive(self.socket?)?.pop()
    }

    pub(crate) fn hang_up(&mut self, net: &mut ZmqNet) {
        if let Some(socket) = self.socket.take() {
            net.close_after(socket, Duration::ZERO);
        }
    }

    /// Returns one of the name's current addresses at random.
    fn resolved(&self) -> io::Result<SocketAddr> {
        if let Some(address) = self.address.numeric() {
            return Ok(address);
        }
        let addresses: Vec<SocketAddr> =
            (self.address.host(), self.address.port()).to_socket_addrs()?.collect();
        fastrand::choice(addresses).ok_or_else(|| io::ErrorKind::NotFound.into())
    }

    fn connected(&mut self, net: &mut ZmqNet) -> Option<SocketId> {
        if self.socket.is_none() {
            let socket = net.open(Kind::Request, &SocketOptions::default());
            let socket = socket.map_err(|error| tracing::warn!(%error, "no socket")).ok()?;
            let connected = self.resolved().map_err(|error| error.to_string());
            let connected =
                connected.and_then(|at| net.connect(socket, at).map_err(|error| error.to_string()));
            if let Err(error) = connected {
                tracing::warn!(address = %self.address, error, "cannot connect");
                net.close_after(socket, Duration::ZERO);
                return None;
            }
            self.socket = Some(socket);
        }
        self.socket
    }
}
