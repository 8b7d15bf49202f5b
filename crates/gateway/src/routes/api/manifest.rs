//! `POST /api/v1/slack_manifest`: the commands of a Slack app, and what Papo lacks of it. Nothing is stored.

use axum::Json;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use papo_client::Reason;
use papo_slack::manifest::Manifest;
use serde_json::{Value, json};

use super::{calls, warnings};
use crate::admission::body::parse_in_turn;
use crate::admission::visit::Visitor;
use crate::routes::Web;
use crate::routes::credentials::{bearer, prove};
use crate::routes::refused::Refused;

pub(in crate::routes) const NAME: &str = "slack_manifest";

pub(super) async fn answer(
    web: &Web,
    visitor: Visitor,
    head: &Parts,
    body: &[u8],
) -> Result<Response, Refused> {
    let bearer = bearer(&head.headers)?;
    web.limits.admit_call(visitor.home, bearer)?;
    let index = prove(&web.people, bearer, None).await?.index;
    let mut keys = calls::keys(body)?;
    let text = keys.remove("manifest").as_ref().and_then(Value::as_str).unwrap_or_default().to_owned();
    let manifest = parse_in_turn(&web.memory, move || Manifest::read(&text)).await?;
    let manifest =
        manifest.map_err(|error| Refused::new(Reason::BadRequest, error.to_string(), error.description()))?;
    let mut answer = json!(manifest);
    answer["status"] = "OK".into();
    answer["index"] = index.into();
    warnings::add(&mut answer, head, &keys, None);
    Ok(Json(answer).into_response())
}
