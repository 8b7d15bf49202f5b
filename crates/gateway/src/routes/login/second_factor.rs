//! `POST /session/SERVICE`: a page's requests about the second factor, and those with a code.
//!
//! The WebSocket carries no codes, and stays closed to people who must turn the factor on. The guard treats these requests like
//! logins: it checks their origin, and limits their rate.

use axum::Json;
use axum::body::Bytes;
use axum::extract::{Path, State};
use axum::http::HeaderMap;
use axum::response::{IntoResponse, Response};
use papo_wire::json;
use qrcode::QrCode;
use qrcode::render::svg;
use serde_json::Value;

use super::cookie::Cookies;
use super::sessions;
use crate::routes::Web;
use crate::routes::api::calls;
use crate::routes::language::Language;
use crate::routes::refused::Refused;

/// None of these returns a session, which scripts must never see.
const SERVICES: [&str; 5] =
    ["second_factor", "enable_second_factor", "disable_second_factor", "require_second_factor", "token"];

pub(super) async fn serve(
    State(web): State<Web>,
    Path(service): Path<String>,
    headers: HeaderMap,
    body: Bytes,
) -> Response {
    match answer(&web, &service, &headers, &body).await {
        Ok(reply) => Json(reply).into_response(),
        Err(refused) => refused.respond(Language::of(&headers)),
    }
}

async fn answer(web: &Web, name: &str, headers: &HeaderMap, body: &[u8]) -> Result<Value, Refused> {
    let service =
        calls::offered(name).filter(|_| SERVICES.contains(&name)).ok_or_else(Refused::unknown_service)?;
    let session = sessions::proof(web, &Cookies::read(headers)).await.map_err(|refused| refused.0)?.token;
    let request = calls::request(service, calls::data(headers, body)?, &session)?;
    let mut reply = json::reply(&calls::call(&web.people, request, &session).await?);
    if let Some(code) = reply["uri"].as_str().and_then(|uri| QrCode::new(uri).ok()) {
        reply["qr"] = code.render::<svg::Color<'_>>().module_dimensions(1, 1).build().into();
    }
    Ok(reply)
}
