//! `POST /api/v1/call_room`: a new room at the meeting service. Nothing is stored or posted.

use axum::Json;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use papo_client::Reason;
use serde_json::json;

use super::{calls, warnings};
use crate::admission::visit::Visitor;
use crate::routes::Web;
use crate::routes::credentials::{bearer, prove};
use crate::routes::refused::Refused;

pub(super) const NAME: &str = "call_room";

pub(super) async fn answer(
    web: &Web,
    visitor: Visitor,
    head: &Parts,
    body: &[u8],
) -> Result<Response, Refused> {
    let bearer = bearer(&head.headers)?;
    web.limits.admit_call(visitor.home, bearer)?;
    calls::data(&head.headers, body)?;
    let index = prove(&web.people, bearer, None).await?.index;
    let url = web.call_url.as_ref().ok_or_else(|| {
        Refused::new(
            Reason::UnknownService,
            "This chat has no meeting service. Its operator can set one with --call-url.",
            "Este chat não tem serviço de chamadas. Quem o opera pode definir um com --call-url.",
        )
    })?;
    let mut answer = json!({ "status": "OK", "index": index, "url": url.new_room() });
    warnings::add(&mut answer, head, &calls::keys(body)?, None);
    Ok(Json(answer).into_response())
}
