//! The web server: the page's files, sessions, WebSockets, and the API for programs.

mod accept;
mod admission;
mod api;
mod arrivals;
mod body;
mod budget;
mod buffers;
// Cargo runs no tests of a build script.
#[cfg(test)]
#[path = "../../build/bundle.rs"]
mod bundle;
mod changes;
mod charge;
mod compatibility;
mod cookie;
mod counts;
mod emoji;
mod fan_out;
mod files;
mod forwarded;
mod guard;
mod highlight;
mod hooks;
mod http2;
mod language;
mod limits;
mod links;
mod lookups;
mod meter;
mod naming;
mod oidc;
mod presence;
mod problems;
mod relay;
mod rendering;
mod scim;
mod sessions;
mod socket;
mod status;
mod timeouts;
mod tls;
mod tree;
mod turns;
mod visit;
mod websocket;

use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::middleware::from_fn;
use axum::routing::{any, get, post};
use axum_server::Handle;
use papo_service::{Failure, Shutdown};
use papo_wire::request::Registration;
use tokio::sync::{Semaphore, watch};

use self::accept::LimitedAcceptor;
pub(crate) use self::admission::Admission;
use self::api::Streams;
pub(crate) use self::api::Transfers;
use self::limits::Limits;
use self::lookups::Lookups;
pub(crate) use self::oidc::OidcSettings;
use self::problems::ProblemLog;
use self::rendering::Rendering;
use self::timeouts::Timeouts;
pub(crate) use self::turns::runtime;
use self::visit::Exposure;
use crate::people::People;
use crate::{CallUrl, GatewaySettings};

/// The path for logging in and out.
const SESSION: &str = "/session";
/// The path of the WebSocket.
const CHAT: &str = "/chat";
/// How long open requests may take after a shutdown was requested.
const GRACE: Duration = Duration::from_secs(3);

/// The state shared by all requests.
type Web = Arc<Shared>;

struct Shared {
    people: People,
    registration: Registration,
    call_url: Option<Arc<CallUrl>>,
    exposure: Exposure,
    problems: Arc<ProblemLog>,
    admission: Arc<Admission>,
    limits: Arc<Limits>,
    streams: Arc<Streams>,
    transfers: Arc<Transfers>,
    wrong_tokens: Arc<hooks::WrongTokens>,
    /// The turn to parse the payload of a hook.
    parsing: Arc<Semaphore>,
    lookups: Lookups,
    rendering: Rendering,
    oidc: Option<Arc<oidc::Provider>>,
    /// Becomes true when the process must stop.
    stopping: watch::Receiver<bool>,
}

/// Serves browsers until a shutdown is requested. Calls `listening` once they can connect.
pub(crate) async fn serve(
    listener: TcpListener,
    settings: &GatewaySettings,
    people: People,
    transfers: Transfers,
    admission: Admission,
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
    let web = Arc::new(Shared {
        lookups: Lookups::new(people.clone()),
        people,
        registration: settings.registration(),
        call_url: settings.call_url.clone().map(Arc::new),
        exposure: settings.into(),
        problems: Arc::default(),
        limits: Arc::new(Limits::new(settings, Arc::clone(&admission.room), handle.clone())),
        admission: Arc::new(admission),
        streams: Arc::new(Streams::new(settings.streams_per_account)),
        transfers: Arc::new(transfers),
        wrong_tokens: Arc::new(hooks::WrongTokens::new()),
        parsing: Arc::new(Semaphore::new(1)),
        rendering: Rendering::default(),
        oidc: oidc::start(&settings.oidc)?,
        stopping,
    });
    let acceptor = LimitedAcceptor { limits: Arc::clone(&web.limits), behind_proxy: settings.behind_proxy };
    let service = turns::accept_in_turns(router(web).into_make_service_with_connect_info::<SocketAddr>());
    let server = Timeouts::new(settings.behind_proxy).apply(axum_server::from_tcp(listener)?.handle(handle));
    let server = buffers::limit(server);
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
            SESSION,
            get(sessions::renew).post(sessions::begin).put(sessions::change).delete(sessions::end),
        )
        .route(&format!("{SESSION}/{{service}}"), post(api::second_factor::serve))
        .merge(oidc::routes())
        .route_layer(from_fn(body::read_ahead))
        .route(CHAT, any(socket::open))
        .route(api::ROUTE, any(api::serve))
        .route(scim::ROUTE, any(scim::serve))
        .route("/version", get(files::version))
        .route("/emoji.json", get(emoji::serve))
        .merge(hooks::routes())
        .fallback(files::serve)
        .layer(axum::middleware::from_fn_with_state(web.clone(), guard::check))
        .with_state(web)
}
