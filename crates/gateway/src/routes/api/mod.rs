//! The HTTP API for programs: every service that a person can request (`calls`), their events (`events`), the bytes of files
//! (`files`), and the description of it all (`openapi`, and `docs` for people). Only `files` reads cookies.

mod call_room;
pub(super) mod calls;
mod docs;
mod event_schemas;
mod event_source;
mod events;
pub(super) mod files;
mod link_preview;
mod mail;
pub(super) mod manifest;
mod openapi;
pub(super) mod search_order;
mod sending;
mod warnings;

use axum::body::Body;
use axum::http::Method;
use axum::http::request::Parts;
use axum::response::Response;
use papo_protocol::wire::Service;
use papo_protocol::wire::limits::{REQUEST_BYTES, VIEW_REQUEST_BYTES};

pub(super) use self::event_source::EventSource;
pub(crate) use self::files::Transfers;
use super::Web;
use super::language::Language;
use super::refused::Refused;
use crate::admission::body::{self, Unread};
use crate::admission::visit::Visitor;
use crate::memory::Lease;

/// The paths that change something without a bearer or the code of a link.
pub(super) const LOGINS: [&str; 2] = ["/api/v1/login", "/api/v1/forgot_password"];
const PREFIX: &str = "/api/v1/";

/// Whether the path is for the bytes of a file.
pub(super) fn is_transfer(path: &str) -> bool {
    path == files::OWN_DATA
        || path.starts_with(files::TICKETS)
        || path.strip_prefix(files::PATH).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Answers a request for a path below `/api/`.
pub(super) async fn serve(web: &Web, visitor: Visitor, head: &Parts, body: Body) -> Response {
    // The rarer kinds are boxed, because the state of every request is as large as that of the largest kind, and is copied often.
    if is_transfer(head.uri.path()) {
        return Box::pin(files::serve(web, visitor, head, body)).await;
    }
    let service = head.uri.path().strip_prefix(PREFIX).and_then(Service::parse);
    // JSON inside a text has its quotes escaped, which the request for the chat has not.
    let limit =
        if service.is_some_and(Service::carries_view) { VIEW_REQUEST_BYTES * 3 / 2 } else { REQUEST_BYTES };
    // Read first even if the request is refused, or its connection could not be used again.
    let answer = match body::read(body, limit, Lease::of(&head.extensions)).await {
        Ok(body) => route(web, visitor, head, &body).await,
        Err(Unread::TooLarge) => Err(Refused::too_large(limit)),
        Err(unread) => Err(unread.into()),
    };
    answer.unwrap_or_else(|refused| refused.respond(Language::of(&head.headers)))
}

async fn route(web: &Web, visitor: Visitor, head: &Parts, body: &[u8]) -> Result<Response, Refused> {
    let is_get = [Method::GET, Method::HEAD].contains(&head.method);
    match head.uri.path().strip_prefix(PREFIX).unwrap_or_default() {
        "openapi.json" if is_get => Ok(openapi::serve()),
        docs::NAME if is_get => Ok(docs::serve(head.uri.query())),
        "events" if is_get => Box::pin(events::open(web, visitor, head)).await,
        "openapi.json" | docs::NAME | "events" => Err(Refused::method("GET")),
        call_room::NAME if head.method == Method::POST => {
            Box::pin(call_room::answer(web, visitor, head, body)).await
        }
        name @ (manifest::NAME | manifest::APPLY) if head.method == Method::POST => {
            Box::pin(manifest::answer(web, visitor, head, name, body)).await
        }
        link_preview::NAME if head.method == Method::POST => {
            Box::pin(link_preview::answer(web, visitor, head, body)).await
        }
        mail::FORGOT if head.method == Method::POST => {
            Box::pin(mail::forgot_password(web, visitor, head, body)).await
        }
        mail::STOP => Box::pin(mail::stop_mail(web, visitor, head, body)).await,
        call_room::NAME | manifest::NAME | manifest::APPLY | link_preview::NAME | mail::FORGOT => {
            Err(Refused::method("POST"))
        }
        name => match calls::offered(name) {
            Some(service) if head.method == Method::POST => {
                calls::answer(web, visitor, service, head, body).await
            }
            Some(_) => Err(Refused::method("POST")),
            None => Err(Refused::unknown_service()),
        },
    }
}
