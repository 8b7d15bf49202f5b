//! The web server, which passes the connections that it admits to any router.

use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum_server::{Handle, Server};
use papo_service::{Failure, Shutdown};
use tokio::sync::watch;

use super::accept::LimitedAcceptor;
use super::limits::Limits;
use super::timeouts::Timeouts;
use super::{tls, turns};
use crate::GatewaySettings;
use crate::memory::Memory;
use crate::memory::figures::{BUFFER, HTTP2_STREAMS, HTTP2_WINDOW};

/// How long open requests may take after a shutdown was requested.
const GRACE: Duration = Duration::from_secs(3);

/// A server that does not serve yet.
pub(crate) struct WebServer {
    handle: Handle<SocketAddr>,
    pub(crate) limits: Arc<Limits>,
    /// Becomes true when the process must stop.
    pub(crate) stopping: watch::Receiver<bool>,
}

impl WebServer {
    pub(crate) fn new(settings: &GatewaySettings, memory: Arc<Memory>, shutdown: &Shutdown) -> Self {
        let handle = Handle::new();
        let (stop, stopping) = watch::channel(false);
        shutdown.on_request({
            let handle = handle.clone();
            move || {
                stop.send_replace(true);
                handle.graceful_shutdown(Some(GRACE));
            }
        });
        let limits = Arc::new(Limits::new(settings, memory, handle.clone()));
        Self { handle, limits, stopping }
    }

    /// Serves until a shutdown is requested. Calls `listening` once clients can connect.
    pub(crate) async fn serve(
        self,
        listener: TcpListener,
        settings: &GatewaySettings,
        router: Router,
        listening: impl FnOnce(),
    ) -> Result<(), Failure> {
        let acceptor =
            LimitedAcceptor { limits: Arc::clone(&self.limits), behind_proxy: settings.behind_proxy };
        let service = turns::accept_in_turns(router.into_make_service_with_connect_info::<SocketAddr>());
        let server =
            Timeouts::new(settings.behind_proxy).apply(axum_server::from_tcp(listener)?.handle(self.handle));
        let server = limit_buffers(server);
        let certificate = tls::certificate(settings).await?;
        listening();
        match certificate {
            Some(certificate) => server.acceptor(certificate.acceptor(acceptor)).serve(service).await?,
            None => server.acceptor(acceptor).serve(service).await?,
        }
        let _late = tokio::time::timeout(GRACE, self.limits.may_exit()).await;
        Ok(())
    }
}

/// The defaults allow megabytes for each slow connection, which matters once bodies are files.
fn limit_buffers(mut server: Server<SocketAddr>) -> Server<SocketAddr> {
    server.http_builder().http1().max_buf_size(BUFFER);
    server
        .http_builder()
        .http2()
        .max_send_buf_size(BUFFER)
        .initial_stream_window_size(HTTP2_WINDOW)
        .max_concurrent_streams(HTTP2_STREAMS);
    server
}
