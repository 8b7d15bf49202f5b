//! The top layer: what each path answers.
//!
//! | folder | paths | for |
//! |---|---|---|
//! | `page` | `/`, `/chat` | browsers |
//! | `login` | `/session`, and those of single sign-on | browsers |
//! | `api` | `/api/v1/` | programs |
//! | `slack` | `/api/chat.postMessage` and the like | programs that were written for Slack |
//! | `hooks` | `/hooks/` | senders of alerts |
//! | `scim` | `/scim/` | identity providers |
//!
//! Every request passes `guard` first. The other files hold what several routes share. All these modules are private, so that no lower
//! layer can import from a route.

mod api;
mod credentials;
mod guard;
mod hooks;
mod language;
mod login;
mod naming;
mod page;
mod refused;
mod scim;
mod slack;
mod status;

use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;

use axum::extract::{Request, State};
use axum::response::Response;
use axum::routing::any;
use axum::{Extension, Router};
use axum_server::Handle;
use papo_service::{Failure, Shutdown};
use papo_wire::request::Registration;
use tokio::sync::{Semaphore, watch};

use self::api::Streams;
pub(crate) use self::api::Transfers;
use self::login::oidc;
pub(crate) use self::login::oidc::OidcSettings;
use self::page::Rendering;
use crate::admission::accept::LimitedAcceptor;
use crate::admission::limits::Limits;
use crate::admission::problems::ProblemLog;
use crate::admission::timeouts::Timeouts;
use crate::admission::visit::{Exposure, Visitor};
use crate::admission::{tls, turns};
use crate::feed::lookups::Lookups;
use crate::feed::people::People;
use crate::memory::buffers;
use crate::memory::sessions::Admission;
use crate::{CallUrl, GatewaySettings};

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
    page::routes()
        .merge(login::routes())
        .route("/api/{*rest}", any(serve_api))
        .route(scim::ROUTE, any(scim::serve))
        .merge(hooks::routes())
        .layer(axum::middleware::from_fn_with_state(web.clone(), guard::check))
        .with_state(web)
}

/// Papo's API and Slack's share one prefix.
async fn serve_api(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    request: Request,
) -> Response {
    let (head, body) = request.into_parts();
    match slack::method_in(head.uri.path()) {
        // Boxed, because the state of every request would otherwise be as large as that of this rarer kind.
        Some(method) => Box::pin(slack::serve(&web, visitor, &head, method, body)).await,
        None => api::serve(&web, visitor, &head, body).await,
    }
}
