//! Keeps a standard `EventSource` trying. It gives up for good at any status but 200, and reconnects when a stream ends.

use axum::body::to_bytes;
use axum::extract::Request;
use axum::http::header::{ACCEPT, CONTENT_LENGTH, CONTENT_TYPE, RETRY_AFTER};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode};
use axum::response::Response;
use papo_protocol::wire::limits::REQUEST_BYTES;
use serde_json::{Value, json};

use super::PREFIX;
use super::events::last_event_id;
use crate::feed::position::Position;
use crate::routes::status;

const MEDIA_TYPE: &str = "text/event-stream";

/// A request for events whose sender takes nothing but a stream.
pub(in crate::routes) struct EventSource {
    /// Where it must begin later, if it has no id yet.
    beginning: Option<Position>,
}

impl EventSource {
    pub(in crate::routes) fn of(request: &Request) -> Option<Self> {
        let (path, headers) = (request.uri().path(), request.headers());
        (path.strip_prefix(PREFIX) == Some("events")
            && request.method() == Method::GET
            && Self::has_sent(headers))
        .then(|| Self { beginning: last_event_id(headers).is_none().then(Position::waiting) })
    }

    /// A client that also accepts JSON expects failures in that form.
    pub(super) fn has_sent(headers: &HeaderMap) -> bool {
        let mut types =
            headers.get_all(ACCEPT).iter().filter_map(|it| it.to_str().ok()).map(str::to_ascii_lowercase);
        types.next().is_some_and(|it| it.contains(MEDIA_TYPE) && !it.contains("json"))
    }

    /// Turns a passing failure into a stream that names it, and ends.
    pub(in crate::routes) async fn keep_trying(self, response: Response) -> Response {
        if !status::is_passing(response.status()) {
            return response;
        }
        let (mut head, body) = response.into_parts();
        let body = to_bytes(body, REQUEST_BYTES).await.unwrap_or_default();
        let failure: Value = serde_json::from_slice(&body).unwrap_or_default();
        let cause = json!({ "service": "waiting", "reason": failure["reason"], "description": failure["description"] });
        let seconds = head.headers.get(RETRY_AFTER).and_then(|it| it.to_str().ok()).unwrap_or("1");
        let stream = match self.beginning {
            // Some clients remember an id only if its event has data.
            Some(id) => format!("retry: {seconds}000\nid: {id}\nevent: waiting\ndata: {cause}\n\n"),
            // Some would take an empty line for an event, and forget their id.
            None => format!("retry: {seconds}000\n: {cause}\n"),
        };
        head.status = StatusCode::OK;
        head.headers.remove(CONTENT_LENGTH);
        head.headers.insert(CONTENT_TYPE, HeaderValue::from_static(MEDIA_TYPE));
        Response::from_parts(head, stream.into())
    }
}
