//! A client's connection to a broker, without the ZeroMQ library, or to a gateway's API.
//!
//! The library makes a dozen system calls for each request, and this two. Clients usually have machines of their own. Here they share
//! one with Papo, and should take little from it.

use std::io::{self, ErrorKind, Read, Write};
use std::net::SocketAddr;

use mio::net::TcpStream;
use mio::{Interest, Registry, Token};
use papo_kit::zmtp::{Incoming, greeting, ready_as, request};

/// Where clients connect, and what they speak there.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Server {
    /// A request is the payload of a REQ socket.
    Broker(SocketAddr),
    /// A request is one of HTTP, with its head.
    Gateway(SocketAddr),
}

/// What has arrived of the next answer.
enum Received {
    Zmtp(Incoming),
    Http(Vec<u8>),
}

/// A connection with one request at a time.
pub(crate) struct Connection {
    stream: TcpStream,
    incoming: Received,
    unsent: Vec<u8>,
}

impl Connection {
    pub(crate) fn open(server: Server, registry: &Registry, token: Token) -> io::Result<Self> {
        let (address, incoming, unsent) = match server {
            Server::Broker(address) => {
                (address, Received::Zmtp(Incoming::default()), [greeting(), ready_as(b"REQ")].concat())
            }
            Server::Gateway(address) => (address, Received::Http(Vec::new()), Vec::new()),
        };
        let stream = std::net::TcpStream::connect(address)?;
        stream.set_nodelay(true)?;
        stream.set_nonblocking(true)?;
        let mut stream = TcpStream::from_std(stream);
        registry.register(&mut stream, token, Interest::READABLE | Interest::WRITABLE)?;
        Ok(Self { stream, incoming, unsent })
    }

    pub(crate) fn send(&mut self, payload: &[u8]) -> io::Result<()> {
        match self.incoming {
            Received::Zmtp(_) => self.unsent.extend(request(payload)),
            Received::Http(_) => self.unsent.extend(payload),
        }
        self.flush()
    }

    /// Sends as much as the system accepts.
    pub(crate) fn flush(&mut self) -> io::Result<()> {
        while !self.unsent.is_empty() {
            match self.stream.write(&self.unsent) {
                Ok(count) => drop(self.unsent.drain(..count)),
                Err(error) if error.kind() == ErrorKind::WouldBlock => break,
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Reads everything that has arrived, and returns the answer if it is complete.
    pub(crate) fn receive(&mut self, buffer: &mut [u8]) -> io::Result<Option<Vec<u8>>> {
        loop {
            match self.stream.read(buffer) {
                Ok(0) => return Err(ErrorKind::UnexpectedEof.into()),
                Ok(count) => {
                    match &mut self.incoming {
                        Received::Zmtp(incoming) => incoming.push(&buffer[..count]),
                        Received::Http(bytes) => bytes.extend(&buffer[..count]),
                    }
                    // The read was shorter than the buffer, so no more data is available.
                    if count < buffer.len() {
                        break;
                    }
                }
                Err(error) if error.kind() == ErrorKind::WouldBlock => break,
                Err(error) => return Err(error),
            }
        }
        Ok(match &mut self.incoming {
            Received::Zmtp(incoming) => incoming.take(),
            Received::Http(bytes) => is_whole(bytes).then(|| std::mem::take(bytes)),
        })
    }
}

/// Whether an HTTP response has the whole body that it announces.
pub(crate) fn is_whole(response: &[u8]) -> bool {
    let missing = || {
        let (head, body) = str::from_utf8(response).ok()?.split_once("\r\n\r\n")?;
        let length: usize =
            head.lines().find_map(|line| line.strip_prefix("content-length: "))?.parse().ok()?;
        Some(length.saturating_sub(body.len()))
    };
    missing() == Some(0)
}
