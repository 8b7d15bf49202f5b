//! The gateway reads a few sockets, and then does the work that they have caused, which includes freeing revoked memory. By default
//! tokio would read a thousand first, and each may start 128 requests over HTTP/2.

use std::io;
use std::net::SocketAddr;

use tokio::runtime::{Builder, Runtime};
use tokio::task::yield_now;
use tower::{Service, ServiceExt};

const SOCKETS_PER_TURN: usize = 8;
/// Enough for all the requests of that many sockets.
const TASKS_PER_TURN: u32 = 4096;

/// Returns the runtime of the web server.
pub(crate) fn runtime() -> io::Result<Runtime> {
    Builder::new_current_thread()
        .enable_all()
        .max_io_events_per_tick(SOCKETS_PER_TURN)
        .event_interval(TASKS_PER_TURN)
        .build()
}

/// Makes the server accept only a few connections in each turn, because a new connection is read without waiting for an event.
pub(super) fn accept_in_turns<S: Service<SocketAddr, Future: Send>>(
    make_service: S,
) -> impl Service<SocketAddr, Response = S::Response, Error = S::Error, Future: Send> {
    let mut accepted = 0;
    make_service.map_future(move |service| {
        accepted = (accepted + 1) % SOCKETS_PER_TURN;
        let ends_turn = accepted == 0;
        async move {
            if ends_turn {
                yield_now().await;
            }
            service.await
        }
    })
}
