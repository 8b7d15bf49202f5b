//! Single sign-on with OpenID Connect.
//!
//! The gateway sends the browser to the provider, redeems the code that it brings back, and tells the servidores who that is. They
//! believe a gateway's key, and no client's. Whatever happens, the browser ends on the page.

mod account;
mod attempt;
mod claims;
mod confirmation;
mod discovery;
mod failure;
mod http;
mod json;
mod keys;
mod page;
mod provider;
mod renewal;
mod settings;
mod signature;
mod token;

use std::sync::Arc;
use std::time::Duration;

use axum::extract::{RawQuery, State};
use axum::http::{HeaderMap, Uri};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use axum::{Extension, Json, Router};
use papo_protocol::wire::request::RequestExtras;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::time::{Instant, timeout_at};
use url::{Url, form_urlencoded};

use self::attempt::Attempt;
use self::failure::{Cause, Failure};
use self::page::{Page, way_back};
pub(in crate::routes) use self::provider::Provider;
use self::renewal::Renewal;
pub(crate) use self::settings::OidcSettings;
use super::cookie::{Cookies, OwnCookies};
use super::sessions;
use crate::admission::visit::Visitor;
use crate::routes::{Web, user_agent};

/// The longest time for a request. The guard gives up a little later, with an empty page.
const PATIENCE: Duration = Duration::from_secs(18);

/// The body of a request to connect an account, or to renew a session.
#[derive(Deserialize)]
struct Connect {
    page: String,
}

/// Why a browser visits the provider.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Login,
    Connect,
    Renew,
}

/// Returns the provider, if one is configured. The gateway starts whether it answers or not, and only logs which.
pub(in crate::routes) fn start(
    settings: &OidcSettings,
) -> Result<Option<Arc<Provider>>, papo_service::Failure> {
    let provider = Provider::new(settings).map_err(papo_service::Failure::config)?.map(Arc::new);
    if let Some(provider) = provider.clone() {
        if settings.group.as_deref() == Some(settings::EVERYBODY) {
            tracing::warn!(
                "--oidc-group=* lets in everybody whom the provider knows, which at a public provider means strangers. For Google, use --oidc-groups-claim=hd with your domain as the group"
            );
        }
        tokio::spawn(async move {
            match provider.check().await {
                Ok(_) => tracing::info!(issuer = provider.issuer.as_str(), "single sign-on is ready"),
                Err(failure) => {
                    tracing::warn!(detail = failure.to_string(), "single sign-on does not work yet");
                }
            }
        });
    }
    Ok(provider)
}

pub(super) fn routes() -> Router<Web> {
    Router::new()
        .route("/oidc/provider", get(describe))
        .route("/oidc/login", get(login))
        .route("/oidc/connect", post(connect))
        .route("/oidc/renew", post(renew))
        .route("/oidc/probe.js", get(renewal::probe))
        .route(
            "/oidc/confirm",
            get(confirmation::show).post(confirmation::accept).delete(confirmation::cancel),
        )
        .route("/oidc/callback", get(callback))
}

/// Tells the page what to offer: `null` without a provider.
async fn describe(State(web): State<Web>) -> Json<Option<Value>> {
    Json(web.oidc.as_ref().map(|provider| json!({ "label": provider.settings.label })))
}

/// Sends the browser to the provider.
async fn login(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    uri: Uri,
    headers: HeaderMap,
) -> Response {
    let page = Page::of_request(web.exposure, &headers, &uri, parameter(uri.query(), "page"));
    match begin(&web, visitor, &headers, page.clone(), Purpose::Login).await {
        Ok((cookie, address)) => (cookie, Redirect::to(address.as_str())).into_response(),
        Err(failure) => Redirect::to(&way_back(page.as_ref().ok(), Some(failure.report()))).into_response(),
    }
}

/// Returns the address at which a person connects their account to the provider. It is a POST, so no link can begin that.
async fn connect(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    uri: Uri,
    headers: HeaderMap,
    Json(Connect { page }): Json<Connect>,
) -> Response {
    let page = Page::of_request(web.exposure, &headers, &uri, Some(page));
    begin(&web, visitor, &headers, page, Purpose::Connect).await.map(send_address).into_response()
}

/// Returns the address at which the provider renews the browser's session. If the provider is down, the page learns it without leaving.
async fn renew(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    uri: Uri,
    headers: HeaderMap,
    Json(Connect { page }): Json<Connect>,
) -> Response {
    let page = Page::of_request(web.exposure, &headers, &uri, Some(page));
    begin(&web, visitor, &headers, page, Purpose::Renew).await.map(send_address).into_response()
}

fn send_address((cookie, address): (HeaderMap, Url)) -> Response {
    (cookie, Json(json!({ "address": address }))).into_response()
}

/// Returns the cookie of a new attempt, and the address at the provider.
async fn begin(
    web: &Web,
    visitor: Visitor,
    headers: &HeaderMap,
    page: Result<Page, Failure>,
    purpose: Purpose,
) -> Result<(HeaderMap, Url), Failure> {
    let deadline = Instant::now() + PATIENCE;
    let provider = admit(web, visitor)?;
    let mut attempt = Attempt::new(page?);
    let cookies = Cookies::read(headers);
    if !cookies.is_empty() {
        let present = async { sessions::present(web, &cookies).await.map_err(|why| account::explain(&why)) };
        let (own, valid) = within(deadline, Cause::Unavailable, present).await?;
        attempt.has_shared_cookie = own.has_shared;
        match purpose {
            Purpose::Login => {}
            Purpose::Connect => attempt.connects = valid.map(|proof| proof.token),
            Purpose::Renew => {
                attempt.renews = Renewal::new(valid, cookies.of(&own.chat));
            }
        }
    }
    if purpose != Purpose::Login && attempt.connects.is_none() && attempt.renews.is_none() {
        return Err(Cause::SessionEnded.because("the browser has no session to connect or to renew"));
    }
    let address = within(deadline, Cause::ProviderDown, provider.login_address(&attempt)).await?;
    Ok((attempt.store(headers, visitor.is_secure), address))
}

/// Receives the browser from the provider, and sends it on to the page. The page's own requests carry the `Strict` session cookie again.
async fn callback(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> Response {
    let attempt = parameter(query.as_deref(), "state").and_then(|state| Attempt::find(&headers, &state));
    let finished =
        finish(&web, visitor, attempt.as_ref(), query.as_deref(), user_agent::extras(&headers)).await;
    let is_renewal = attempt.as_ref().is_some_and(|attempt| attempt.renews.is_some());
    let (mut cookies, outcome) = finished.unwrap_or_else(|failure| {
        (HeaderMap::new(), if is_renewal { renewal::outcome(&failure) } else { Some(failure.report()) })
    });
    for (name, value) in &attempt.as_ref().map(Attempt::forget).unwrap_or_default() {
        cookies.append(name, value.clone());
    }
    (cookies, Redirect::to(&way_back(attempt.as_ref().map(|attempt| &attempt.page), outcome))).into_response()
}

/// Returns the session's cookies, and what the page is told.
async fn finish(
    web: &Web,
    visitor: Visitor,
    attempt: Option<&Attempt>,
    query: Option<&str>,
    extras: RequestExtras,
) -> Result<(HeaderMap, Option<&'static str>), Failure> {
    let deadline = Instant::now() + PATIENCE;
    let provider = admit(web, visitor)?;
    let attempt = attempt.ok_or_else(|| {
        Cause::StateLost
            .because("the browser has no cookie of this login: it has expired, was used, or is blocked")
    })?;
    let identity = within(deadline, Cause::ProviderDown, provider.identify(attempt, code(query)?)).await?;
    if let Some(session) = &attempt.connects {
        account::dismiss(web, provider, &identity, deadline).await;
        return Ok((confirmation::ask(provider, &identity, session, visitor.is_secure)?, Some("confirm")));
    }
    let enter = async {
        // First, so that no new session reads a channel that the person has lost. A login that is then refused counts too.
        account::tell_groups(web, provider, &identity).await?;
        match &attempt.renews {
            Some(renewal) => renewal.enter(web, provider, &identity, extras).await,
            None => account::enter(web, provider, &identity, extras).await,
        }
    };
    let entered = within(deadline, Cause::Unavailable, enter).await;
    if entered.is_err() {
        account::dismiss(web, provider, &identity, deadline).await;
    }
    let entered = entered?;
    // The login may have made or claimed the account only now.
    if let Err(failure) =
        within(deadline, Cause::Unavailable, account::tell_groups(web, provider, &identity)).await
    {
        tracing::warn!(
            detail = failure.to_string(),
            "this person gets the channels of their groups at the next login"
        );
    }
    let own = OwnCookies { chat: entered.chat, has_shared: attempt.has_shared_cookie };
    let cookies = own.store_under(attempt.page.cookie_path(), &entered.proof, visitor.is_secure);
    Ok((cookies, entered.is_new.then_some("registered")))
}

/// Counts a step of a login, since each one makes requests to the provider.
fn admit(web: &Web, visitor: Visitor) -> Result<&Provider, Failure> {
    if !web.limits.admits_login(visitor.home) {
        return Err(Cause::RateLimited.because("too many logins from one address"));
    }
    web.oidc.as_deref().ok_or_else(|| Cause::NotConfigured.because("this gateway has no --oidc-issuer"))
}

/// Returns the code in the provider's answer, or why there is none.
fn code(query: Option<&str>) -> Result<String, Failure> {
    let Some(error) = parameter(query, "error").filter(|error| !error.is_empty()) else {
        return parameter(query, "code")
            .ok_or_else(|| Cause::Misconfigured.because("the authorization endpoint has sent no code"));
    };
    let cause = match error.as_str() {
        "server_error" | "temporarily_unavailable" => Cause::ProviderDown,
        "invalid_client"
        | "invalid_request"
        | "invalid_scope"
        | "unauthorized_client"
        | "unsupported_response_type" => Cause::Misconfigured,
        _ => Cause::Refused,
    };
    let description = parameter(query, "error_description").unwrap_or_default();
    Err(cause.because(format!("the authorization endpoint answers {error}: {description}")))
}

/// axum's `Query` would answer a repeated parameter with an error of its own, outside the page.
fn parameter(query: Option<&str>, name: &str) -> Option<String> {
    form_urlencoded::parse(query?.as_bytes())
        .find(|(key, _)| key == name)
        .map(|(_, value)| value.into_owned())
}

async fn within<T>(
    deadline: Instant,
    cause: Cause,
    step: impl Future<Output = Result<T, Failure>>,
) -> Result<T, Failure> {
    let part = if cause == Cause::ProviderDown { "the provider" } else { "the servidores" };
    timeout_at(deadline, step)
        .await
        .map_err(|_| cause.because(format!("no result from {part} within {PATIENCE:?}")))?
}
