//! `POST /session/SERVICE`: a page's requests about the second factor, and those with a code, a password or an invitation.
//!
//! The WebSocket carries no codes, and stays closed to people who must turn the factor on. The guard treats these requests like
//! logins: it checks their origin, and limits their rate.

use axum::Json;
use axum::body::Bytes;
use axum::extract::{Path, State};
use axum::http::{HeaderMap, Uri};
use axum::response::{IntoResponse, Response};
use papo_protocol::wire::json;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use qrcode::QrCode;
use qrcode::render::svg;
use serde_json::Value;

use super::cookie::Cookies;
use super::sessions;
use crate::admission::visit::Visit;
use crate::routes::Web;
use crate::routes::api::calls;
use crate::routes::language::Language;
use crate::routes::refused::Refused;

/// None of these returns a session, which scripts must never see.
const SERVICES: [&str; 11] = [
    "second_factor",
    "enable_second_factor",
    "disable_second_factor",
    "require_second_factor",
    "token",
    "read_token",
    "drop_password",
    "accept_invitation",
    "setup",
    "request_email",
    "confirm_email",
];

pub(super) async fn serve(
    State(web): State<Web>,
    Path(service): Path<String>,
    uri: Uri,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    match answer(&web, &service, &uri, &headers, &body).await {
        Ok(reply) => Json(reply).into_response(),
        Err(refused) => refused.respond(Language::of(&headers)),
    }
}

async fn answer(
    web: &Web,
    name: &str,
    uri: &Uri,
    headers: &HeaderMap,
    body: &[u8],
) -> Result<Value, Refused> {
    let service =
        calls::offered(name).filter(|_| SERVICES.contains(&name)).ok_or_else(Refused::unknown_service)?;
    let session = sessions::proof(web, &Cookies::read(headers)).await.map_err(|refused| refused.0)?.token;
    let request = calls::request(service, calls::data(headers, body)?, &session)?;
    let mut reply = json::reply(&calls::call(&web.people, request, &session).await?);
    add_host(&mut reply, &Visit::new(web.exposure, headers, uri).root());
    if let Some(code) = reply["uri"].as_str().and_then(|uri| QrCode::new(uri).ok()) {
        reply["qr"] = code.render::<svg::Color<'_>>().module_dimensions(1, 1).build().into();
    }
    Ok(reply)
}

/// Adds the chat's address to the label of an answer's `otpauth:` address. Some apps replace an entry that has the same label.
pub(in crate::routes) fn add_host(answer: &mut Value, root: &str) {
    let uri = answer["uri"].as_str().filter(|uri| uri.starts_with("otpauth:"));
    let Some((label, keys)) = uri.and_then(|uri| uri.split_once('?')) else { return };
    let Some((_, site)) = root.split_once("://") else { return };
    // Apps take a colon for the end of the issuer, even an encoded one.
    let site = site.trim_end_matches('/').replace([':', '/'], "-");
    answer["uri"] = format!("{label}%40{}?{keys}", utf8_percent_encode(&site, NON_ALPHANUMERIC)).into();
}
