//! The top layer: what each path answers.
//!
//! | folder | paths | for |
//! |---|---|---|
//! | `page` | `/`, `/chat` | browsers |
//! | `login` | `/session`, and those of single sign-on | browsers |
//! | `call` | `/call/` | browsers in a call |
//! | `api` | `/api/v1/` | programs |
//! | `slack` | `/api/chat.postMessage` and the like, `/archives/` | programs that were written for Slack |
//! | `hooks` | `/hooks/` | senders of alerts |
//! | `scim` | `/scim/` | identity providers |
//! | `mcp` | `/mcp` | assistants |
//!
//! Every request passes `guard` first. The other files hold what several routes share. All these modules are private, so that no lower
//! layer can import from a route.

mod api;
mod call;
mod credentials;
mod guard;
mod hooks;
mod language;
mod login;
mod mcp;
mod naming;
mod opening;
mod page;
mod posting;
mod preload;
mod previews;
mod refused;
mod scim;
mod slack;
mod status;
mod user_agent;
mod validation;

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::response::Response;
use axum::routing::any;
use axum::{Extension, Router};
use papo_service::Failure;
use tokio::sync::watch;

pub(crate) use self::api::Transfers;
pub use self::call::CallLibrary;
use self::login::oidc;
pub(crate) use self::login::oidc::OidcSettings;
use self::page::Rendering;
use crate::admission::WebServer;
use crate::admission::limits::Limits;
use crate::admission::names::AllowedNames;
use crate::admission::problems::ProblemLog;
use crate::admission::visit::{Exposure, Visitor};
use crate::feed::Feed;
use crate::feed::people::People;
use crate::memory::Memory;
use crate::{CallUrl, GatewaySettings};

/// The state shared by all requests.
type Web = Arc<Shared>;

struct Shared {
    people: People,
    registration: login::registration::WebRegistration,
    call_url: Option<Arc<CallUrl>>,
    /// `None` without LiveKit.
    calls: Option<call::Calls>,
    share_command: Option<String>,
    page_url: Option<String>,
    exposure: Exposure,
    allowed_names: AllowedNames,
    problems: Arc<ProblemLog>,
    memory: Arc<Memory>,
    limits: Arc<Limits>,
    transfers: Arc<Transfers>,
    wrong_tokens: Arc<hooks::WrongTokens>,
    feed: Arc<Feed>,
    rendering: Rendering,
    journals: slack::Journals,
    oidc: Option<Arc<oidc::Provider>>,
    /// `None` if previews of links are off.
    sites: Option<previews::Sites>,
    /// Becomes true when the process must stop.
    stopping: watch::Receiver<bool>,
}

/// Returns all routes. Call it within the web server's runtime.
pub(crate) fn router(
    settings: &GatewaySettings,
    memory: Arc<Memory>,
    server: &WebServer,
    people: People,
    transfers: Transfers,
) -> Result<Router, Failure> {
    let web = Arc::new(Shared {
        feed: Arc::new(Feed::new(people.clone(), &memory)),
        people,
        registration: settings.into(),
        call_url: settings.call_url.clone().map(Arc::new),
        calls: call::Calls::new(settings)?,
        share_command: settings.share_command.clone(),
        page_url: settings.page_url.clone(),
        exposure: settings.into(),
        allowed_names: AllowedNames::new(settings.page_url.as_deref()),
        problems: Arc::default(),
        journals: slack::Journals::default(),
        limits: Arc::clone(&server.limits),
        memory,
        transfers: Arc::new(transfers),
        wrong_tokens: Arc::new(hooks::WrongTokens::new()),
        rendering: Rendering::default(),
        oidc: oidc::start(&settings.oidc)?,
        sites: settings.link_previews.then(|| {
            previews::Sites::new(&settings.link_preview_hosts, &settings.link_preview_excluded_hosts)
        }),
        stopping: server.stopping.clone(),
    });
    let router = page::routes()
        .merge(login::routes())
        .merge(call::routes())
        .route("/api/{*rest}", any(serve_api))
        .merge(slack::archives::routes())
        .route(scim::ROUTE, any(scim::serve))
        .merge(hooks::routes())
        .merge(mcp::routes())
        .merge(preload::routes())
        .layer(axum::middleware::from_fn_with_state(web.clone(), guard::check));
    Ok(router.with_state(web))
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
