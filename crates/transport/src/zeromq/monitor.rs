use std::net::SocketAddr;
use std::os::fd::RawFd;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};

use tracing::debug;
use zmq::{DONTWAIT, SocketEvent};

use super::context::ZmqContext;
use crate::refusals::Refusals;

/// The most monitors of one context. Each takes two open files, and two of the 1023 sockets that libzmq allows. Only
/// tools open more sockets than this, and they replace those that stay silent.
const MOST: usize = 64;

/// Learns from libzmq which peers refuse the keys of one socket.
pub(super) struct Monitor {
    events: zmq::Socket,
    fd: RawFd,
    endpoint: String,
    refusals: Refusals,
    monitors: Arc<AtomicUsize>,
}

impl Monitor {
    /// Returns `None` if the context has no keys, or too many monitors.
    pub(super) fn start(context: &ZmqContext, socket: &zmq::Socket) -> zmq::Result<Option<Self>> {
        static NEXT: AtomicU64 = AtomicU64::new(0);
        if !context.has_keys() || context.monitors.load(Ordering::Relaxed) >= MOST {
            return Ok(None);
        }
        let endpoint = format!("inproc://monitor-{}", NEXT.fetch_add(1, Ordering::Relaxed));
        let events = context.context.socket(zmq::PAIR)?;
        events.set_linger(0)?;
        let fd = events.get_fd()?;
        socket.monitor(&endpoint, SocketEvent::HANDSHAKE_FAILED_AUTH.to_raw().into())?;
        events.connect(&endpoint)?;
        let (refusals, monitors) = (context.refusals.clone(), Arc::clone(&context.monitors));
        monitors.fetch_add(1, Ordering::Relaxed);
        let monitor = Self { events, fd, endpoint, refusals, monitors };
        // The descriptor only announces what comes after a read that found nothing.
        monitor.refused_by();
        Ok(Some(monitor))
    }

    /// Returns a descriptor that is readable when [`Monitor::refused_by`] must be called.
    pub(super) fn fd(&self) -> RawFd {
        self.fd
    }

    /// Reports and returns the addresses that have refused the keys since the last call.
    pub(super) fn refused_by(&self) -> Vec<SocketAddr> {
        let events = std::iter::from_fn(|| self.events.recv_multipart(DONTWAIT).ok());
        let addresses = events.filter_map(|frames| {
            let endpoint = str::from_utf8(frames.get(1)?).ok()?;
            endpoint.strip_prefix("tcp://")?.parse::<SocketAddr>().ok()
        });
        addresses.inspect(|address| self.refusals.were_refused(*address)).collect()
    }

    /// Must be called before the socket is closed: libzmq's I/O thread would wait for ever to deliver an event that
    /// nobody reads.
    pub(super) fn stop(self, socket: &zmq::Socket) {
        self.monitors.fetch_sub(1, Ordering::Relaxed);
        // The zmq crate can only replace a monitor. libzmq ends the old one even if the new one fails.
        if let Err(error) = socket.monitor(&format!("{}-stopped", self.endpoint), 0) {
            debug!(%error, "cannot replace a monitor");
        }
    }
}
