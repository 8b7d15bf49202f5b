//! Counts the connections of each address before anything is read from them, so that one address cannot use up all.

use std::future::{Ready, ready};
use std::io;
use std::sync::Arc;

use axum::Extension;
use axum::middleware::AddExtension;
use axum_server::accept::Accept;
use tokio::net::TcpStream;
use tower::Layer;

use super::limits::{Limits, Place};
use super::meter::{Meter, Metered};
use crate::memory::Tables;

/// Closes connections of addresses that have too many, and those for which there is no memory.
#[derive(Clone)]
pub(super) struct LimitedAcceptor {
    pub(super) limits: Arc<Limits>,
    /// All connections come from the address of the proxy, so only pages are counted, by the address that the proxy names.
    pub(super) behind_proxy: bool,
}

impl<S> Accept<TcpStream, S> for LimitedAcceptor {
    type Stream = Metered;
    /// The service holds the place until the connection ends, or becomes a WebSocket.
    type Service = AddExtension<AddExtension<AddExtension<S, Option<Arc<Place>>>, Arc<Meter>>, Arc<Tables>>;
    type Future = Ready<io::Result<(Self::Stream, Self::Service)>>;

    fn accept(&self, stream: TcpStream, service: S) -> Self::Future {
        // Otherwise an event would wait until the one before it is acknowledged.
        let _gone = stream.set_nodelay(true);
        ready(self.place(&stream).map(|place| {
            let meter = Arc::<Meter>::default();
            let service = Extension(Arc::clone(&meter)).layer(Extension(place).layer(service));
            let service = Extension(Arc::<Tables>::default()).layer(service);
            (Metered::new(stream, meter), service)
        }))
    }
}

impl LimitedAcceptor {
    fn place(&self, stream: &TcpStream) -> io::Result<Option<Arc<Place>>> {
        if self.limits.is_overrun() {
            return Err(io::ErrorKind::ConnectionRefused.into());
        }
        if self.behind_proxy {
            return Ok(None);
        }
        let place = self.limits.take_place(stream.peer_addr()?.into());
        place.map(|place| Some(Arc::new(place))).ok_or_else(|| io::ErrorKind::ConnectionRefused.into())
    }
}
