//! Logging in and out. The browser gets a cookie that proves the session. The page cannot read it.

use axum::Json;
use axum::extract::{Query, State};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use axum_extra::extract::CookieJar;
use papo_client::operation::{Logout, OperationReply};
use papo_client::{Answer, Ask, Failure, Reason, RequestId, RequestOutcome, Saved, Secret, Service, json};
use papo_wire::request::Registration;
use serde::Deserialize;
use serde_json::{Value, json};

use super::Web;
use super::cookie::{self, Proof};
use crate::people::Person;

/// The body of a login request.
#[derive(Deserialize)]
pub(super) struct Login {
    user: String,
    password: Secret,
    #[serde(default)]
    register: bool,
    invitation: Option<Secret>,
    request_id: String,
}

/// The body of a request to change the password.
#[derive(Deserialize)]
pub(super) struct Change {
    password: Secret,
}

/// Selects the sessions to end.
#[derive(Deserialize)]
pub(super) struct Which {
    /// Present to end all sessions of the user instead of only this one.
    all: Option<String>,
}

/// Why a request for a session failed.
pub(super) struct Refused(Failure);

/// Returns the browser's user, and renews the session.
pub(super) async fn renew(State(web): State<Web>, headers: HeaderMap, jar: CookieJar) -> Response {
    match enter(&web, &jar).await {
        Ok((_, proof, done)) => welcome(&web, &headers, jar, &proof, &done),
        Err(Refused(why)) if why.reason == Reason::InvalidSession => {
            let registration: &str = web.registration.into();
            let body = json!({ "registration": registration, "reason": why.reason.as_str() });
            (StatusCode::UNAUTHORIZED, cookie::forget(jar), Json(body)).into_response()
        }
        Err(refused) => refused.into_response(),
    }
}

/// Logs a user in with a password, or registers a new user.
pub(super) async fn begin(
    State(web): State<Web>,
    headers: HeaderMap,
    jar: CookieJar,
    Json(login): Json<Login>,
) -> Result<Response, Refused> {
    let Login { user, password, register, invitation, request_id } = login;
    if register && invitation.is_none() && web.registration != Registration::Open {
        return Err(Refused(Failure::new(Service::parse("login"), Reason::InvitationRequired)));
    }
    let register = register || invitation.is_some();
    let ask = Ask::Login { user: user.clone(), saved: None, password: Some(password), invitation, register };
    let done = settle(&mut web.people.join(false), RequestId::from(request_id.as_str()), ask).await?;
    let proof =
        Proof { user: done.user.clone().unwrap_or(user), token: done.session.clone().unwrap_or_default() };
    Ok(welcome(&web, &headers, jar, &proof, &done))
}

/// Changes the user's password. This ends the user's other sessions.
pub(super) async fn change(
    State(web): State<Web>,
    headers: HeaderMap,
    jar: CookieJar,
    Json(Change { password }): Json<Change>,
) -> Result<Response, Refused> {
    let (mut person, Proof { user, .. }, _) = enter(&web, &jar).await?;
    let done = settle(&mut person, RequestId::random(), Ask::SetPassword(password)).await?;
    let proof = Proof { user, token: done.session.clone().unwrap_or_default() };
    Ok(welcome(&web, &headers, jar, &proof, &done))
}

/// Ends the session.
pub(super) async fn end(
    State(web): State<Web>,
    Query(Which { all }): Query<Which>,
    jar: CookieJar,
) -> Result<Response, Refused> {
    let ended = match enter(&web, &jar).await {
        Ok((mut person, ..)) => {
            let logout = Logout { all: all.is_some(), session_id: 0 };
            settle(&mut person, RequestId::random(), logout.into()).await.map(drop)
        }
        Err(refused) => Err(refused),
    };
    match ended {
        // The session has already ended.
        Err(Refused(why)) if why.reason != Reason::InvalidSession => Err(Refused(why)),
        _ => Ok((StatusCode::NO_CONTENT, cookie::forget(jar)).into_response()),
    }
}

/// Resumes the session that the browser's cookie proves.
async fn enter(web: &Web, jar: &CookieJar) -> Result<(Person, Proof, OperationReply), Refused> {
    let nobody = || Refused(Failure::new(Service::parse("login"), Reason::InvalidSession));
    let proof = Proof::read(jar).ok_or_else(nobody)?;
    let mut person = web.people.join(false);
    let done = settle(&mut person, RequestId::random(), proof.ask(Saved::default())).await;
    // The servidor refuses a name without a valid session as taken, which means here that the session is invalid.
    let done =
        done.map_err(|Refused(why)| if why.reason.is_worth_a_retry() { Refused(why) } else { nobody() })?;
    let token = done.session.clone().unwrap_or(proof.token);
    Ok((person, Proof { token, ..proof }, done))
}

impl Proof {
    /// Returns the request that resumes this session at `positions`.
    pub(super) fn ask(&self, positions: Saved) -> Ask {
        let saved = Saved { token: self.token.clone(), ..positions };
        Ask::Login {
            user: self.user.clone(),
            saved: Some(saved),
            password: None,
            invitation: None,
            register: false,
        }
    }
}

async fn settle(person: &mut Person, id: RequestId, ask: Ask) -> Result<OperationReply, Refused> {
    let unavailable = || Refused(Failure::new(None, Reason::Unavailable));
    match person.settle(id, ask).await.ok_or_else(unavailable)?.outcome {
        RequestOutcome::Stored(Answer::Done(_, done)) => Ok(done),
        RequestOutcome::Stored(_) => Err(unavailable()),
        RequestOutcome::Refused(why) | RequestOutcome::Unknown(why) | RequestOutcome::Failed(why) => {
            Err(Refused(why))
        }
    }
}

fn welcome(web: &Web, headers: &HeaderMap, jar: CookieJar, proof: &Proof, done: &OperationReply) -> Response {
    let registration: &str = web.registration.into();
    let body = json!({ "user": proof.user, "admin": done.admin, "registration": registration });
    (jar.add(proof.write(web.is_secure(headers))), Json(body)).into_response()
}

impl IntoResponse for Refused {
    fn into_response(self) -> Response {
        let status = match self.0.reason {
            Reason::InvalidSession | Reason::WrongPassword => StatusCode::UNAUTHORIZED,
            Reason::RateLimited => StatusCode::TOO_MANY_REQUESTS,
            reason if reason.is_worth_a_retry() => StatusCode::SERVICE_UNAVAILABLE,
            _ => StatusCode::BAD_REQUEST,
        };
        (status, Json(Value::Object(json::failure_keys(&self.0)))).into_response()
    }
}
