//! `/api/METHOD`: the part of Slack's Web API that tools post with.
//!
//! Each method becomes requests of Papo's own API under the sender's token, so it has no rights or limits of its own.

mod call;
mod error;
mod ids;
mod messages;
mod uploads;

use axum::Json;
use axum::body::Body;
use axum::http::Method as Verb;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use serde_json::{Value, json};
use strum::{EnumString, VariantNames};

use self::call::Call;
use self::error::Error;
use super::Web;
use super::language::Language;
use super::refused::Refused;
use crate::admission::body;
use crate::admission::visit::Visitor;
use crate::memory::Lease;

/// The most bytes of a body, as for a hook.
const BODY: usize = 1024 * 1024;

#[derive(Clone, Copy, EnumString, VariantNames)]
enum Method {
    #[strum(serialize = "auth.test")]
    TestAuth,
    #[strum(serialize = "chat.postMessage")]
    Post,
    #[strum(serialize = "chat.update")]
    Update,
    #[strum(serialize = "chat.delete")]
    Delete,
    #[strum(serialize = "reactions.add")]
    React,
    #[strum(serialize = "files.getUploadURLExternal")]
    StartUpload,
    #[strum(serialize = "files.completeUploadExternal")]
    CompleteUpload,
}

/// Returns the name in a path that has the form of Slack's, such as `/api/chat.postMessage`.
pub(super) fn method_in(path: &str) -> Option<&str> {
    let name = path.strip_prefix("/api/")?.trim_matches('/');
    (name.contains('.') && !name.contains('/') && name != "openapi.json").then_some(name)
}

/// Reports a failure in Slack's form.
pub(super) fn refuse(refused: Refused, language: Language) -> Response {
    Error::from(refused).respond(language)
}

pub(super) async fn serve(web: &Web, visitor: Visitor, head: &Parts, name: &str, body: Body) -> Response {
    match answer(web, visitor, head, name, body).await {
        Ok(mut answer) => {
            answer["ok"] = true.into();
            Json(answer).into_response()
        }
        Err(error) => error.respond(Language::of(&head.headers)),
    }
}

async fn answer(web: &Web, visitor: Visitor, head: &Parts, name: &str, body: Body) -> Result<Value, Error> {
    let body = body::read(body, BODY, Lease::of(&head.extensions)).await?;
    let method = name.parse().map_err(|_| Error::unknown_method(Method::VARIANTS))?;
    if ![Verb::GET, Verb::POST].contains(&head.method) {
        return Err(Refused::method("GET, POST").into());
    }
    let call = Call::read(web, visitor, head, body).await?;
    match method {
        Method::TestAuth => test_auth(&call).await,
        Method::Post => messages::post(&call).await,
        Method::Update => messages::update(&call).await,
        Method::Delete => messages::delete(&call).await,
        Method::React => messages::react(&call).await,
        Method::StartUpload => uploads::start(&call).await,
        Method::CompleteUpload => uploads::complete(&call).await,
    }
}

async fn test_auth(call: &Call<'_>) -> Result<Value, Error> {
    let login = call.log_in().await?;
    let (user, cluster) = (&login["user"], &login["cluster"]);
    Ok(json!({
        "url": call.root(),
        "team": "Papo",
        "team_id": cluster,
        "user": user,
        "user_id": user,
        "bot_id": user,
        "is_enterprise_install": false,
    }))
}
