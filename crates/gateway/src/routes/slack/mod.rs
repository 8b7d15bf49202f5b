//! `/api/METHOD`: the part of Slack's Web API that tools and bots need, and Socket Mode.
//!
//! Each method becomes requests of Papo's own API under the sender's token, so it has no rights or limits of its own.

mod arguments;
mod call;
mod conversations;
mod error;
mod history;
mod ids;
mod messages;
mod names;
mod responses;
mod shapes;
mod socket;
mod uploads;
mod users;

use std::time::SystemTime;

use axum::Json;
use axum::body::Body;
use axum::http::Method as Verb;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use papo_slack::manifest::SCOPES;
use serde::de::DeserializeOwned;
use serde_json::Value;
use strum::{EnumString, VariantNames};

use self::call::Call;
use self::error::Error;
pub(super) use self::responses::ResponseTicket;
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
    #[strum(serialize = "reactions.remove")]
    Unreact,
    #[strum(serialize = "chat.getPermalink")]
    Permalink,
    #[strum(serialize = "chat.postEphemeral")]
    PostEphemeral,
    #[strum(serialize = "apps.connections.open")]
    OpenSocket,
    #[strum(serialize = "conversations.list")]
    ListConversations,
    #[strum(serialize = "conversations.info")]
    DescribeConversation,
    #[strum(serialize = "conversations.members")]
    ListMembers,
    #[strum(serialize = "conversations.open")]
    OpenConversation,
    #[strum(serialize = "conversations.join")]
    Join,
    #[strum(serialize = "conversations.history")]
    History,
    #[strum(serialize = "conversations.replies")]
    Replies,
    #[strum(serialize = "users.list")]
    ListUsers,
    #[strum(serialize = "users.info")]
    DescribeUser,
    #[strum(serialize = "bots.info")]
    DescribeBot,
    #[strum(serialize = "team.info")]
    DescribeTeam,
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
    let response = if name == socket::METHOD {
        socket::connect(web, visitor, head).await
    } else {
        answer(web, visitor, head, name, body).await.map(|mut answer| {
            answer["ok"] = true.into();
            // Papo has no scopes, but Errbot does not start without them.
            let scopes = (name == "auth.test").then(|| [("x-oauth-scopes", SCOPES.replace(' ', ","))]);
            (scopes, Json(answer)).into_response()
        })
    };
    response.unwrap_or_else(|error| error.respond(Language::of(&head.headers)))
}

async fn answer(web: &Web, visitor: Visitor, head: &Parts, name: &str, body: Body) -> Result<Value, Error> {
    let body = body::read(body, BODY, Lease::of(&head.extensions)).await?;
    if name == responses::METHOD && head.method == Verb::POST {
        return responses::serve(web, visitor, head, body).await;
    }
    if name.starts_with("views.") || name == "dialog.open" {
        return Err(responses::refuse_modal(&Call::read(web, visitor, head, body).await?).await);
    }
    let method = name.parse().map_err(|_| Error::unknown_method(Method::VARIANTS))?;
    if ![Verb::GET, Verb::POST].contains(&head.method) {
        return Err(Refused::method("GET, POST").into());
    }
    let call = Call::read(web, visitor, head, body).await?;
    match method {
        Method::TestAuth => users::test_auth(&call).await,
        Method::Post => messages::post(&call).await,
        Method::Update => messages::update(&call).await,
        Method::Delete => messages::delete(&call).await,
        Method::React => messages::react(&call, false).await,
        Method::StartUpload => uploads::start(&call).await,
        Method::CompleteUpload => uploads::complete(&call).await,
        Method::Unreact => messages::react(&call, true).await,
        Method::Permalink => messages::permalink(&call).await,
        Method::PostEphemeral => responses::post_ephemeral(&call).await,
        Method::OpenSocket => socket::open(&call).await,
        Method::ListConversations => conversations::list(&call).await,
        Method::DescribeConversation => conversations::info(&call).await,
        Method::ListMembers => conversations::members(&call).await,
        Method::OpenConversation => conversations::open(&call).await,
        Method::Join => conversations::join(&call).await,
        Method::History => history::history(&call).await,
        Method::Replies => history::replies(&call).await,
        Method::ListUsers => users::list(&call).await,
        Method::DescribeUser => users::info(&call).await,
        Method::DescribeBot => users::bot(&call).await,
        Method::DescribeTeam => users::team(&call).await,
    }
}

/// Opens the ticket in the query of a request.
fn ticket_in<T: DeserializeOwned>(web: &Web, head: &Parts, purpose: &str) -> Option<T> {
    let sealed = head.uri.query()?.split('&').find_map(|pair| pair.strip_prefix("ticket="))?;
    web.transfers.ticket_key.open_for(purpose, sealed, SystemTime::now())
}
