//! The bearer of a request.

use axum::http::HeaderMap;
use axum::http::header::AUTHORIZATION;
use papo_client::operation::Login;
use papo_client::{Answer, PageRange, Reason};
use papo_protocol::log::Name;
use papo_protocol::operation::OperationReply;
use papo_protocol::wire::limits::SESSION_BYTES;
use papo_protocol::wire::names;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Conversation, Request};
use serde_json::Value;

use super::refused::Refused;
use crate::feed::people::People;

/// Returns the token or session in `Authorization`.
pub(super) fn bearer(headers: &HeaderMap) -> Result<&str, Refused> {
    as_bearer(bearer_as_sent(headers))
}

/// The same, unchecked and with any prefix.
pub(super) fn bearer_as_sent(headers: &HeaderMap) -> Option<&str> {
    let parts = headers.get(AUTHORIZATION).and_then(|header| header.to_str().ok()?.split_once(' '));
    parts.filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer")).map(|(_, token)| token)
}

/// Returns the token after one of the prefixes that Slack's programs expect, if it has one.
pub(super) fn after_slack_prefix(token: &str) -> Option<&str> {
    ["xoxb-", "xapp-"].iter().find_map(|prefix| token.trim().strip_prefix(prefix))
}

/// Checks the form of a token or session, wherever it was sent.
pub(super) fn as_bearer(token: Option<&str>) -> Result<&str, Refused> {
    match token.map(|token| after_slack_prefix(token).unwrap_or(token).trim()) {
        None | Some("") => Err(Refused::new(
            Reason::InvalidSession,
            "This needs a token or a session, in the header `Authorization: Bearer TOKEN`.",
            "Isto pede um token ou uma sessão, no cabeçalho `Authorization: Bearer TOKEN`.",
        )),
        // It would publish in the hook's channel, whichever the request names.
        Some(token) if token.starts_with("hook_") => Err(Refused::new(
            Reason::InvalidSession,
            "The token of a webhook works only at /hooks/TOKEN.",
            "O token de um webhook só funciona em /hooks/TOKEN.",
        )),
        Some(token) if token.len() > SESSION_BYTES => Err(Refused::invalid_bearer()),
        Some(token) => Ok(token),
    }
}

/// Checks that the bearer is valid, and that it is the author's if there is one. The reply has the chat's index and time.
pub(super) async fn prove(people: &People, bearer: &str, author: Option<Name>) -> Result<Reply, Refused> {
    // An empty page of one's private messages: servidores demand a session for that.
    let body = Body::history(Conversation::Inbox, PageRange::new(None, Some(1)), 1);
    succeeded(people.call(Request { author, session: Some(bearer.to_owned()), ..Request::new(body) }).await)
}

/// Returns the name of the bearer's account.
pub(super) async fn owner(people: &People, bearer: &str) -> Result<Option<Name>, Refused> {
    let login = Request::new(Body::Write(Login::default().into()));
    Ok(match succeeded(people.call(Request { session: Some(bearer.to_owned()), ..login }).await)?.answer {
        Ok(Answer::Done(_, done)) => done.user.and_then(|user| names::refer(&user).ok()),
        _ => None,
    })
}

/// Lists the labels of the tokens that a request has ended, if there are any.
pub(super) fn add_ended_tokens(answer: &mut Value, done: &OperationReply) {
    let labels = done.ended_tokens();
    if !labels.is_empty() {
        answer["ended_tokens"] = labels.into();
    }
}

/// Turns a failure into an error.
pub(super) fn succeeded(reply: Reply) -> Result<Reply, Refused> {
    match reply.answer {
        Ok(_) => Ok(reply),
        Err(failure) if failure.reason == Reason::InvalidSession => Err(Refused::invalid_bearer()),
        Err(failure) => Err(failure.into()),
    }
}
