//! `/mcp`: the Model Context Protocol, through which assistants search and read.
//!
//! This file admits a request as the API does, `rmcp` speaks the protocol, and [`server`] answers for the [`tools`].
//! There are no sessions, so any gateway can answer any request.

mod arguments;
mod budget;
mod paging;
mod server;
mod tools;

use std::sync::Arc;

use axum::body::Body;
use axum::extract::{Request, State};
use axum::http::header::{ACCEPT, CONTENT_TYPE, ORIGIN};
use axum::http::{HeaderValue, Method};
use axum::response::{IntoResponse, Response};
use axum::routing::any;
use axum::{Extension, Json, Router};
use papo_client::Reason;
use papo_protocol::wire::json::Bounds;
use papo_protocol::wire::limits::REQUEST_BYTES;
use rmcp::model::ErrorCode;
use rmcp::transport::streamable_http_server::session::never::NeverSessionManager;
use rmcp::transport::{StreamableHttpServerConfig, StreamableHttpService};
use serde_json::{Value, json};

use self::server::Server;
use super::api::calls;
use super::language::Language;
use super::refused::Refused;
use super::{Web, credentials};
use crate::admission::body;
use crate::admission::visit::Visitor;
use crate::memory::Lease;

/// People type the address with and without a last slash.
pub(super) const PATHS: [&str; 2] = ["/mcp", "/mcp/"];

/// `rmcp` keeps a parsed body until it has answered, so a body may have fewer values than in the API.
const BOUNDS: Bounds = Bounds { values: 500, ..Bounds::REQUEST };
/// The most memory that one parsed value takes, besides its text.
const VALUE_BYTES: usize = 700;
/// The tasks and queues that `rmcp` makes for each request.
const SERVICE_BYTES: usize = 96 * 1024;

pub(super) fn routes() -> Router<Web> {
    PATHS.into_iter().fold(Router::new(), |router, path| router.route(path, any(serve)))
}

/// Whether a web page may have sent this request to `/mcp`. The protocol demands that its origin is then checked. Desktop apps and
/// browser extensions have schemes of their own, such as `vscode-file`, which no page can send.
pub(super) fn is_from_page(request: &Request) -> bool {
    let is_of_page = |origin: &HeaderValue| {
        let parts = origin.to_str().unwrap_or_default().split_once("://");
        parts.is_none_or(|(scheme, _)| ["http", "https"].contains(&&*scheme.to_ascii_lowercase()))
    };
    PATHS.contains(&request.uri().path()) && request.headers().get(ORIGIN).is_some_and(is_of_page)
}

/// Answers with an error of JSON-RPC, whose sentence clients show.
pub(super) fn refuse(refused: Refused, language: Language) -> Response {
    let header = refused.header();
    let Refused { status, failure, .. } = refused;
    let code = if status.is_server_error() { ErrorCode::INTERNAL_ERROR } else { ErrorCode::INVALID_REQUEST };
    let data = json!({ "reason": failure.reason.as_str() });
    let error = json!({ "code": code, "message": language.explain(&failure), "data": data });
    (status, header, Json(json!({ "jsonrpc": "2.0", "error": error }))).into_response()
}

async fn serve(State(web): State<Web>, Extension(visitor): Extension<Visitor>, request: Request) -> Response {
    let language = Language::of(request.headers());
    answer(web, visitor, request).await.unwrap_or_else(|refused| refuse(refused, language))
}

async fn answer(web: Web, visitor: Visitor, request: Request) -> Result<Response, Refused> {
    let (mut head, body) = request.into_parts();
    let lease = Lease::of(&head.extensions);
    let body = body::read(body, REQUEST_BYTES, lease).await?;
    let bearer = credentials::bearer(&head.headers)?;
    web.limits.admit_call(visitor.home, bearer)?;
    if head.method != Method::POST {
        return Err(Refused::method("POST"));
    }
    // A client learns of a wrong token when it connects, and strangers never reach `rmcp`.
    credentials::prove(&web.people, bearer, None).await?;
    let body = message(&body)?.to_string();
    // The costliest value, an object, needs five bytes of the body. A handler also has two copies of the values.
    lease.add(SERVICE_BYTES + 3 * (body.len() + VALUE_BYTES * BOUNDS.values.min(body.len() / 5)));
    // `rmcp` demands these headers, but every body and every answer here is JSON.
    head.headers.insert(ACCEPT, HeaderValue::from_static("application/json, text/event-stream"));
    head.headers.insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
    // No browser adds a bearer by itself, so a rebound host name gains nothing.
    let config = StreamableHttpServerConfig::default()
        .disable_allowed_hosts()
        .with_legacy_session_mode(false)
        .with_json_response(true);
    let sessions = Arc::new(NeverSessionManager::default());
    let service = StreamableHttpService::new(move || Ok(Server(web.clone())), sessions, config);
    // Boxed, so that a request holds this state only once its lease counts it.
    Ok(Box::pin(service.handle(Request::from_parts(head, Body::from(body)))).await.into_response())
}

/// Checks that a body is a JSON object within [`BOUNDS`], and returns it as `rmcp` takes it.
fn message(body: &[u8]) -> Result<Value, Refused> {
    let most = BOUNDS.values;
    match BOUNDS.parse(body) {
        Ok(mut message) if message.is_object() => {
            if let Some(empty) =
                message.pointer_mut("/params/arguments").filter(|given| arguments::is_empty(given))
            {
                *empty = json!({});
            }
            Ok(message)
        }
        Err(error) if error.is_data() => Err(Refused::new(
            Reason::BadRequest,
            format!("The body has too many values: the limit is {most}."),
            format!("O corpo tem valores demais: o máximo é {most}."),
        )),
        _ => Err(calls::keys(body).err().unwrap_or_else(|| {
            Refused::new(
                Reason::BadRequest,
                "The body must be one message of JSON-RPC, without a byte order mark.",
                "O corpo deve ser uma mensagem de JSON-RPC, sem marca de ordem de bytes.",
            )
        })),
    }
}
