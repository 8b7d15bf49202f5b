//! Middleware for all requests: chooses the checks of [`admission`](crate::admission) that a path needs, and refuses in the form that
//! its clients expect. It also adds security headers.

use std::net::SocketAddr;
use std::sync::LazyLock;
use std::time::Duration;

use axum::extract::{ConnectInfo, Request, State};
use axum::http::header::{self, HeaderName, HeaderValue};
use axum::http::{Method, StatusCode, Version};
use axum::middleware::Next;
use axum::response::{IntoResponse, Redirect, Response};
use papo_client::{Reason, Refusal};
use papo_transport::Home;
use papo_web_app::SCRIPT_HASHES;
use tokio::time::timeout;

use super::language::Language;
use super::login::SESSION;
use super::page::CHAT;
use super::refused::Refused;
use super::{Web, api, call, mcp, scim, slack};
use crate::admission::forwarded::Forwarded;
use crate::admission::problems::{Problem, RETRY_SECONDS};
use crate::admission::visit::{Visit, Visitor};
use crate::memory::Charge;

/// The page may only load its own files, and other sites may not embed it. The hashes are those of the scripts in `index.html`.
static POLICY: LazyLock<String> = LazyLock::new(|| {
    format!(
        "default-src 'none'; script-src 'self' {SCRIPT_HASHES}; style-src 'self'; img-src 'self' data: blob:; media-src 'self' blob:; \
         connect-src 'self'; manifest-src 'self'; worker-src 'self'; base-uri 'none'; \
         form-action 'self'; frame-ancestors 'none'; require-trusted-types-for 'script'"
    )
});

/// JSON loads nothing. The page's policy would be half of the API's usual answer.
const JSON_POLICY: &str = "default-src 'none'; frame-ancestors 'none'";

/// The headers of every response that does not set them itself.
fn default_headers(response: &Response) -> [(HeaderName, &'static str); 5] {
    let is_json = response.headers().get(header::CONTENT_TYPE).is_some_and(|it| it == "application/json");
    [
        (header::CONTENT_SECURITY_POLICY, if is_json { JSON_POLICY } else { POLICY.as_str() }),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::REFERRER_POLICY, "no-referrer"),
        (HeaderName::from_static("cross-origin-opener-policy"), "same-origin"),
        // A shared cache would give one person's cookie to the next.
        (header::CACHE_CONTROL, "no-store"),
    ]
}

/// Browsers use only HTTPS for this host, for 180 days.
const HSTS: HeaderValue = HeaderValue::from_static("max-age=15552000");

/// The longest time for a request, including its body. The chat answers logins within 15 s, or not at all.
const PATIENCE: Duration = Duration::from_secs(20);

/// The sender of a request to the API, to a hook, to SCIM or to MCP.
#[derive(Clone, Copy)]
struct Program {
    language: Language,
    form: fn(Refused, Language) -> Response,
}

impl Program {
    fn of(request: &Request) -> Option<Self> {
        let form = match request.uri().path() {
            path if slack::method_in(path).is_some() => slack::refuse,
            path if path.starts_with("/api/") => Refused::respond,
            // Hooks answer in plain text, as Slack does.
            path if path.starts_with("/hooks/") => Refused::respond_in_text,
            path if path.starts_with(scim::PATH) => scim::refuse,
            path if mcp::PATHS.contains(&path) => mcp::refuse,
            _ => return None,
        };
        Some(Self { language: Language::of(request.headers()), form })
    }

    fn respond(self, refused: Refused) -> Response {
        (self.form)(refused, self.language)
    }
}

/// Refuses requests from other sites' pages, and clients that exceed their limits.
pub(super) async fn check(
    State(web): State<Web>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    mut request: Request,
    next: Next,
) -> Response {
    if web.exposure.proxy_hops.is_none() && Forwarded::is_present(request.headers()) {
        web.problems.report(Problem::UntrustedProxy, request.headers());
    }
    let visit = Visit::new(web.exposure, request.headers(), request.uri());
    let visitor =
        Visitor { home: visit.client().unwrap_or_else(|| peer.ip()).into(), is_secure: visit.is_secure() };
    let pins_https = visit.pins_https();
    let program = Program::of(&request);
    let event_source = api::EventSource::of(&request);
    let refusal = match program {
        Some(program) => program_refusal(&web, &request, &visit).map(|refused| program.respond(refused)),
        None => refusal(&web, &request, &visit, visitor.home),
    };
    let charge = Charge::begin(&web.memory, web.exposure.proxy_hops.is_some(), visitor.home, &mut request);
    let mut response = if let Some(mut refusal) = refusal {
        // Otherwise the idle connections of those who were turned away would keep the gateway full.
        if refusal.status() == StatusCode::SERVICE_UNAVAILABLE && request.version() < Version::HTTP_2 {
            refusal.headers_mut().insert(header::CONNECTION, HeaderValue::from_static("close"));
        }
        refusal
    } else {
        request.extensions_mut().insert(visitor);
        // A transfer lasts as long as it moves, and has its own time limits.
        let patience = if api::is_transfer(request.uri().path()) { Duration::MAX } else { PATIENCE };
        tokio::select! {
            // The handler first: while it still reads the body, it knows that nothing has taken effect.
            biased;
            response = timeout(patience, next.run(request)) => response.unwrap_or_else(|_| too_slow(program)),
            () = charge.lease.revoked() => no_memory(program),
        }
    };
    if let Some(source) = event_source {
        response = source.keep_trying(response).await;
    }
    for (name, value) in default_headers(&response) {
        response.headers_mut().entry(name).or_insert(HeaderValue::from_static(value));
    }
    if pins_https {
        response.headers_mut().insert(header::STRICT_TRANSPORT_SECURITY, HSTS);
    }
    charge.end(response, program.is_none()).await
}

fn too_slow(program: Option<Program>) -> Response {
    let refused = Refused::new(
        Reason::Unknown,
        "The request took too long. It may have taken effect.",
        "O pedido demorou demais. Ele pode ter tido efeito.",
    );
    let status = StatusCode::REQUEST_TIMEOUT;
    program.map_or_else(|| status.into_response(), |it| it.respond(refused.with_status(status)))
}

fn no_memory(program: Option<Program>) -> Response {
    let refused = Refused::new(
        Reason::Unknown,
        "The gateway has no memory for so many requests at once. This one may have taken effect.",
        "O gateway não tem memória para tantos pedidos ao mesmo tempo. Este pode ter tido efeito.",
    );
    program.map_or_else(|| Problem::GatewayFull.into_response(), |it| it.respond(refused))
}

/// Programs prove themselves with tokens, which no browser adds by itself, so they may use any host name.
fn program_refusal(web: &Web, request: &Request, visit: &Visit<'_>) -> Option<Refused> {
    let is_login_of_page =
        api::LOGINS.contains(&request.uri().path()) && request.headers().contains_key(header::ORIGIN);
    let is_other_site = || visit.is_foreign() || visit.may_be_rebound(&web.allowed_names);
    if visit.https_address().is_some() {
        // A client that follows redirects would go on sending its token unencrypted, and nobody would notice.
        Some(Refused::new(
            Refusal::Denied.into(),
            "This chat is served only over HTTPS.",
            "Este chat só atende por HTTPS.",
        ))
    } else if is_login_of_page && is_other_site() {
        Some(Refused::new(
            Refusal::Denied.into(),
            "Pages of other sites may not log in here. Send no Origin header.",
            "Páginas de outros sites não podem entrar aqui. Não envie o cabeçalho Origin.",
        ))
    } else if mcp::is_from_page(request) && is_other_site() {
        Some(Refused::new(
            Refusal::Denied.into(),
            "Pages of other sites may not use MCP here. Send no Origin header.",
            "Páginas de outros sites não podem usar o MCP aqui. Não envie o cabeçalho Origin.",
        ))
    } else if web.limits.is_full() {
        web.memory.count_refusal();
        web.problems.report(Problem::GatewayFull, request.headers());
        Some(Refused::gateway_full())
    } else {
        None
    }
}

fn refusal(web: &Web, request: &Request, visit: &Visit<'_>, home: Home) -> Option<Response> {
    let refuse = |problem| {
        web.problems.report(problem, request.headers());
        Some(problem.into_response())
    };
    let (path, method) = (request.uri().path(), request.method());
    let is_session = path.strip_prefix(SESSION).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    // The files are public, and a page that loads can explain what is wrong.
    let is_guarded = is_session || path == CHAT || call::is_door(path);
    if let Some(address) = visit.https_address() {
        // Temporary, because browsers would remember a permanent redirect after the operator has corrected a mistake.
        if is_guarded {
            refuse(Problem::HttpsRequired)
        } else {
            Some(Redirect::temporary(&address).into_response())
        }
    } else if is_guarded && visit.is_foreign() {
        refuse(Problem::ForeignOrigin)
    } else if is_guarded && visit.may_be_rebound(&web.allowed_names) {
        refuse(Problem::UnknownHost)
    } else if web.limits.is_full() {
        web.memory.count_refusal();
        refuse(Problem::GatewayFull).map(|json| if is_guarded { json } else { full_page() })
    } else if is_session && method != Method::GET && !web.limits.admits_login(home) {
        Some(
            (StatusCode::TOO_MANY_REQUESTS, [(header::RETRY_AFTER, "1")], "too many logins\n")
                .into_response(),
        )
    } else {
        None
    }
}

/// What a browser shows if there is no room even to load the page. It reloads by itself.
fn full_page() -> Response {
    let text = "O chat tem conexões demais agora. Esta página tenta de novo sozinha.\n\
                The chat has too many connections right now. This page tries again by itself.\n";
    let again = [(header::RETRY_AFTER, RETRY_SECONDS), (header::REFRESH, RETRY_SECONDS)];
    (StatusCode::SERVICE_UNAVAILABLE, again, text).into_response()
}
