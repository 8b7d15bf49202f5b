//! `/api/METHOD`: the part of Slack's Web API that tools and bots need, and Socket Mode.
//!
//! Each method becomes requests of Papo's own API under the sender's token, so it has no rights or limits of its own.

pub(super) mod archives;
mod arguments;
mod assistant;
mod call;
mod channels;
mod conversations;
mod error;
mod files;
mod history;
mod ids;
mod items;
mod mentions;
mod messages;
mod names;
mod parts;
mod reactions;
mod reading;
mod replies;
mod responses;
mod scheduled;
mod search;
mod shapes;
mod socket;
mod sources;
mod streams;
mod typed;
mod uploads;
mod usergroups;
mod users;
mod views;
mod warnings;

use std::time::SystemTime;

use axum::Json;
use axum::body::Body;
use axum::http::Method as Verb;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use papo_protocol::operation::ViewAction;
use papo_slack::manifest::SCOPES;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use strum::{EnumString, VariantNames};

use self::call::Call;
use self::error::Error;
pub(super) use self::responses::ResponseTicket;
pub(super) use self::streams::Journals;
use super::Web;
use super::language::Language;
use super::refused::Refused;
use crate::admission::body::{self, Unread};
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
    #[strum(serialize = "assistant.threads.setStatus")]
    SetThreadStatus,
    #[strum(serialize = "assistant.threads.setSuggestedPrompts")]
    SuggestPrompts,
    #[strum(serialize = "assistant.threads.setTitle")]
    SetThreadTitle,
    #[strum(serialize = "agents.sessions.setStatus")]
    SetSessionStatus,
    #[strum(serialize = "agents.sessions.rename")]
    RenameSession,
    #[strum(serialize = "views.open")]
    OpenView,
    #[strum(serialize = "views.push")]
    PushView,
    #[strum(serialize = "views.update")]
    UpdateView,
    #[strum(serialize = "views.publish")]
    PublishView,
    #[strum(serialize = "chat.meMessage")]
    PostAction,
    #[strum(serialize = "chat.scheduleMessage")]
    Schedule,
    #[strum(serialize = "chat.deleteScheduledMessage")]
    DeleteScheduled,
    #[strum(serialize = "chat.scheduledMessages.list")]
    ListScheduled,
    #[strum(serialize = "chat.startStream")]
    StartStream,
    #[strum(serialize = "chat.appendStream")]
    AppendStream,
    #[strum(serialize = "chat.stopStream")]
    StopStream,
    #[strum(serialize = "conversations.create")]
    CreateChannel,
    #[strum(serialize = "conversations.rename")]
    Rename,
    #[strum(serialize = "conversations.setTopic")]
    SetTopic,
    #[strum(serialize = "conversations.setPurpose")]
    SetPurpose,
    #[strum(serialize = "conversations.archive")]
    Archive,
    #[strum(serialize = "conversations.unarchive")]
    Unarchive,
    #[strum(serialize = "conversations.invite")]
    Invite,
    #[strum(serialize = "conversations.kick")]
    Kick,
    #[strum(serialize = "conversations.leave")]
    Leave,
    #[strum(serialize = "conversations.mark")]
    MarkRead,
    #[strum(serialize = "users.conversations")]
    ListJoined,
    #[strum(serialize = "users.profile.get")]
    Profile,
    #[strum(serialize = "users.lookupByEmail")]
    FindByAddress,
    #[strum(serialize = "users.getPresence")]
    Presence,
    #[strum(serialize = "users.setPresence")]
    SetPresence,
    #[strum(serialize = "usergroups.list")]
    ListHandles,
    #[strum(serialize = "usergroups.users.list")]
    ListHandleMembers,
    #[strum(serialize = "usergroups.users.update")]
    SetHandleMembers,
    #[strum(serialize = "pins.add")]
    Pin,
    #[strum(serialize = "pins.remove")]
    Unpin,
    #[strum(serialize = "pins.list")]
    ListPins,
    #[strum(serialize = "reactions.get")]
    ListReactions,
    #[strum(serialize = "files.info")]
    DescribeFile,
    #[strum(serialize = "files.delete")]
    DeleteFile,
    #[strum(serialize = "emoji.list")]
    ListEmoji,
    #[strum(serialize = "search.messages")]
    Search,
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
            warnings::explain(&mut answer, Language::of(&head.headers));
            // Papo has no scopes, but Errbot does not start without them.
            let scopes = (name == "auth.test").then(|| [("x-oauth-scopes", SCOPES.replace(' ', ","))]);
            (scopes, Json(answer)).into_response()
        })
    };
    response.unwrap_or_else(|error| error.respond(Language::of(&head.headers)))
}

async fn answer(web: &Web, visitor: Visitor, head: &Parts, name: &str, body: Body) -> Result<Value, Error> {
    let body = match body::read(body, BODY, Lease::of(&head.extensions)).await {
        Err(Unread::TooLarge) if name.starts_with("views.") => {
            return Err(Error::from(Unread::TooLarge).named("view_too_large"));
        }
        read => read?,
    };
    if name == responses::METHOD && head.method == Verb::POST {
        return responses::serve(web, visitor, head, body).await;
    }
    if name == "dialog.open" {
        return Err(views::refuse_dialog(&Call::read(web, visitor, head, body).await?).await);
    }
    // It only shows that the API is reached, and needs no token.
    if name == "api.test" {
        return Ok(json!({}));
    }
    let method = name.parse().map_err(|_| Error::unknown_method(Method::VARIANTS))?;
    if ![Verb::GET, Verb::POST].contains(&head.method) {
        return Err(Refused::method("GET, POST").into());
    }
    let call = Call::read(web, visitor, head, body.clone()).await?;
    match method {
        Method::TestAuth => users::test_auth(&call).await,
        Method::Post | Method::PostAction => messages::post(&call).await,
        Method::Update => messages::update(&call).await,
        Method::Delete => messages::delete(&call).await,
        Method::React => reactions::react(&call, false).await,
        Method::StartUpload => uploads::start(&call).await,
        Method::CompleteUpload => uploads::complete(&call).await,
        Method::Unreact => reactions::react(&call, true).await,
        Method::Schedule => Box::pin(scheduled::schedule(&call)).await,
        Method::DeleteScheduled => Box::pin(scheduled::delete(&call)).await,
        Method::ListScheduled => Box::pin(scheduled::list(&call)).await,
        Method::StartStream => Box::pin(streams::start(&call)).await,
        Method::AppendStream => Box::pin(streams::append(&call)).await,
        Method::StopStream => Box::pin(streams::stop(&call)).await,
        Method::Permalink => messages::permalink(&call).await,
        Method::PostEphemeral => responses::post_ephemeral(&call).await,
        Method::OpenSocket => socket::open(&call).await,
        Method::ListConversations => conversations::list(&call).await,
        Method::DescribeConversation => conversations::info(&call).await,
        Method::ListMembers => conversations::members(&call).await,
        Method::OpenConversation => conversations::open(&call).await,
        Method::Join => channels::join(&call).await,
        Method::History => history::history(&call).await,
        Method::Replies => history::replies(&call).await,
        Method::ListUsers => users::list(&call).await,
        Method::DescribeUser => users::info(&call).await,
        Method::DescribeBot => users::bot(&call).await,
        Method::OpenView => views::show(&call, ViewAction::Open, &body).await,
        Method::PushView => views::show(&call, ViewAction::Push, &body).await,
        Method::UpdateView => views::show(&call, ViewAction::Update, &body).await,
        Method::PublishView => views::show(&call, ViewAction::Publish, &body).await,
        Method::DescribeTeam => users::team(&call).await,
        Method::SetThreadStatus => assistant::set_status(&call).await,
        Method::SuggestPrompts => assistant::set_prompts(&call).await,
        Method::SetThreadTitle | Method::RenameSession => assistant::set_title(&call).await,
        Method::SetSessionStatus => assistant::set_session_status(&call).await,
        Method::CreateChannel => channels::create(&call).await,
        Method::Rename => channels::rename(&call).await,
        Method::SetTopic => channels::set_subject(&call, "topic").await,
        Method::SetPurpose => channels::set_subject(&call, "purpose").await,
        Method::Archive => channels::archive(&call).await,
        Method::Unarchive => channels::unarchive(&call).await,
        Method::Invite => channels::invite(&call).await,
        Method::Kick => channels::kick(&call).await,
        Method::Leave => channels::leave(&call).await,
        Method::MarkRead => conversations::mark(&call).await,
        Method::ListJoined => conversations::of_user(&call).await,
        Method::Profile => users::profile(&call).await,
        Method::FindByAddress => users::by_address(&call).await,
        Method::Presence => users::presence(&call).await,
        Method::SetPresence => users::set_presence(&call).await,
        Method::ListHandles => usergroups::list(&call).await,
        Method::ListHandleMembers => usergroups::users(&call).await,
        Method::SetHandleMembers => Box::pin(usergroups::update(&call)).await,
        Method::Pin => items::pin(&call, false).await,
        Method::Unpin => items::pin(&call, true).await,
        Method::ListPins => items::pins(&call).await,
        Method::ListReactions => items::reactions(&call).await,
        Method::DescribeFile => files::info(&call).await,
        Method::DeleteFile => files::delete(&call).await,
        Method::ListEmoji => files::emoji(&call).await,
        Method::Search => search::messages(&call).await,
    }
}

/// Opens the ticket in the query of a request.
fn ticket_in<T: DeserializeOwned>(web: &Web, head: &Parts, purpose: &str) -> Option<T> {
    let sealed = head.uri.query()?.split('&').find_map(|pair| pair.strip_prefix("ticket="))?;
    web.transfers.ticket_key.open_for(purpose, sealed, SystemTime::now())
}
