//! The web server: the page's files, sessions, and WebSockets.

mod accept;
mod compatibility;
mod cookie;
mod emoji;
mod fallback;
mod files;
mod guard;
mod limits;
mod presence;
mod relay;
mod rendering;
mod sessions;
mod socket;
mod tls;
mod tree;

use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::DefaultBodyLimit;
use axum::routing::{any, get};
use axum_server::Handle;
use papo_service::{Failure, Shutdown};
use papo_wire::request::Registration;
use tokio::sync::watch;

use self::accept::LimitedAcceptor;
use self::limits::Limits;
use self::rendering::Rendering;
use crate::GatewaySettings;
use crate::people::People;

/// How long a new connection may take to send its first request.
const FIRST_REQUEST: Duration = Duration::from_secs(10);
/// The maximum size of a request's body in bytes. Only logins have one.
const BODY: usize = 16 * 1024;
/// How long open requests may take after a shutdown was requested.
const GRACE: Duration = Duration::from_secs(3);

/// The state shared by all requests.
#[derive(Clone)]
struct Web {
    people: People,
    registration: Registration,
    behind_proxy: bool,
    /// Whether browsers connect directly over TLS.
    has_certificate: bool,
    limits: Arc<Limits>,
    rendering: Rendering,
    /// Becomes true when the process must stop.
    stopping: watch::Receiver<bool>,
}

/// Serves browsers until a shutdown is requested. Calls `listening` once they can connect.
pub(crate) async fn serve(
    listener: TcpListener,
    settings: &GatewaySettings,
    people: People,
    shutdown: &Shutdown,
    listening: impl FnOnce(),
) -> Result<(), Failure> {
    let handle = Handle::new();
    let (stop, stopping) = watch::channel(false);
    shutdown.on_request({
        let handle = handle.clone();
        move || {
            stop.send_replace(true);
            handle.graceful_shutdown(Some(GRACE));
        }
    });
    let web = Web {
        people,
        registration: settings.registration(),
        behind_proxy: settings.behind_proxy,
        has_certificate: settings.certificate.is_some(),
        limits: Arc::new(Limits::new(settings, handle.clone())),
        rendering: Rendering::default(),
        stopping,
    };
    let acceptor = LimitedAcceptor { limits: Arc::clone(&web.limits), behind_proxy: web.behind_proxy };
    let service = router(web).into_make_service_with_connect_info::<SocketAddr>();
    let mut server = axum_server::from_tcp(listener)?.handle(handle).first_request_timeout(FIRST_REQUEST);
    server.http_builder().http1().header_read_timeout(FIRST_REQUEST);
    let certificate = tls::certificate(settings).await?;
    listening();
    match certificate {
        Some(certificate) => server.acceptor(certificate.acceptor(acceptor)).serve(service).await?,
        None => server.acceptor(acceptor).serve(service).await?,
    }
    Ok(())
}

fn router(web: Web) -> Router {
    Router::new()
        .route(
            "/session",
            get(sessions::renew).post(sessions::begin).put(sessions::change).delete(sessions::end),
        )
        .route("/chat", any(socket::open))
        .route("/version", get(files::version))
        .route("/emoji.json", get(emoji::serve))
        .fallback(files::serve)
        .layer(DefaultBodyLimit::max(BODY))
        .layer(axum::middleware::from_fn_with_state(web.clone(), guard::check))
        .with_state(web)
}
