//! `forgot_password` and `stop_mail`, for people who have no session. Their answers say nothing of the chat, not even its index.

use std::time::Duration;

use axum::Json;
use axum::extract::Query;
use axum::http::request::Parts;
use axum::http::{Method, Uri};
use axum::response::{IntoResponse, Redirect, Response};
use papo_client::Service;
use papo_client::query::{ForgotPassword, StopMail};
use papo_protocol::wire::request::{Body, Request};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use tokio::time::sleep;

use super::{calls, warnings};
use crate::admission::body::decoding;
use crate::admission::visit::Visitor;
use crate::routes::Web;
use crate::routes::credentials::succeeded;
use crate::routes::refused::Refused;

pub(super) const FORGOT: &str = ForgotPassword::WIRE_NAME;
pub(super) const STOP: &str = StopMail::WIRE_NAME;

/// How long the answer to `forgot_password` waits. A mail is usually in the log by then.
const PAUSE: Duration = Duration::from_millis(500);
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');

pub(super) async fn forgot_password(
    web: &Web,
    visitor: Visitor,
    head: &Parts,
    body: &[u8],
) -> Result<Response, Refused> {
    web.limits.admit_login(visitor.home)?;
    let (request, answer) = parse(FORGOT, &["account", "language"], head, calls::keys(body)?)?;
    // Only a known account causes a write, which can be slow or fail. So a request for nobody decides the answer.
    succeeded(web.people.call(Request::new(Body::read(ForgotPassword::default()))).await)?;
    tokio::spawn(web.people.call(request));
    sleep(PAUSE).await;
    Ok(Json(answer).into_response())
}

pub(super) async fn stop_mail(
    web: &Web,
    visitor: Visitor,
    head: &Parts,
    body: &[u8],
) -> Result<Response, Refused> {
    let link = link_in(&head.uri);
    if head.method != Method::POST {
        // Scanners open the links of a mail, so only a press on the page stops anything.
        let is_get = [Method::GET, Method::HEAD].contains(&head.method);
        let link = link.filter(|_| is_get).ok_or_else(|| Refused::method("POST"))?;
        // The address is relative, because a proxy may serve the chat under a path.
        let page = format!("../../#parar={}", utf8_percent_encode(&link, RESERVED));
        return Ok(Redirect::to(&page).into_response());
    }
    web.limits.admit_login(visitor.home)?;
    let (request, answer) = match link {
        // The body is a form that always says the same (RFC 8058).
        Some(link) => (Request::new(Body::read(StopMail::new(&link))), json!({ "status": "OK" })),
        None => parse(STOP, &["link"], head, calls::keys(body)?)?,
    };
    succeeded(web.people.call(request).await)?;
    Ok(Json(answer).into_response())
}

fn link_in(uri: &Uri) -> Option<String> {
    #[derive(Deserialize)]
    struct Keys {
        link: String,
    }
    Query::<Keys>::try_from_uri(uri).ok().map(|keys| keys.0.link)
}

/// Returns the request, and the answer for its success. Keys such as `seen` are ignored, because they would probe the chat.
fn parse(
    name: &str,
    known: &[&str],
    head: &Parts,
    keys: Map<String, Value>,
) -> Result<(Request, Value), Refused> {
    let service = Service::parse(name).ok_or_else(Refused::unknown_service)?;
    let (taken, ignored) = keys.into_iter().partition(|(key, _)| known.contains(&key.as_str()));
    let mut answer = json!({ "status": "OK" });
    warnings::add(&mut answer, head, &ignored, None);
    Ok((decoding(|| papo_protocol::wire::json::request(service, &taken))??, answer))
}
