//! Logging in and out. The browser gets a cookie that proves the session. The page cannot read it.

use std::time::Duration;

use axum::extract::{Query, State};
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use papo_client::operation::{self, Logout, OperationReply, SetPassword};
use papo_client::query::{LoginRules, QueryReply};
use papo_client::{
    Answer, Ask, Failure, Reason, Refusal, RequestId, RequestOutcome, Saved, Secret, Service, json,
};
use papo_protocol::log::NameKind;
use papo_protocol::wire::check;
use papo_protocol::wire::limits::REQUEST_ID_BYTES;
use papo_protocol::wire::request::{Body, Request, RequestExtras};
use papo_protocol::{DeviceLabel, SessionClaims, check_new_password};
use papo_service::wall_time;
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::time::timeout;

use super::cookie::{Cookies, OwnCookies, Proof};
use super::greeting;
use super::sign_on_session::SignOnSession;
use crate::admission::visit::Visitor;
use crate::feed::people::Person;
use crate::routes::credentials::add_ended_tokens;
use crate::routes::validation::{invalid, validate};
use crate::routes::{Web, user_agent};

/// How long a browser without a cookie waits for the chat's id and rules. It can show the login form without them.
pub(super) const GLANCE: Duration = Duration::from_secs(2);

/// The body of a login request.
#[derive(Deserialize)]
pub(super) struct Login {
    user: String,
    password: Secret,
    #[serde(default)]
    register: bool,
    invitation: Option<Secret>,
    code: Option<Secret>,
    request_id: String,
}

/// The body of a request to change the password.
#[derive(Deserialize)]
pub(super) struct Change {
    password: Secret,
    /// The present password. It is optional here so that its absence is refused with a reason.
    current: Option<Secret>,
    code: Option<Secret>,
    #[serde(default)]
    keep_tokens: bool,
}

/// Selects the sessions to end.
#[derive(Deserialize)]
pub(super) struct Which {
    /// Present to end all sessions of the user instead of only this one.
    all: Option<String>,
    /// Present if the user's tokens go on all the same.
    keep_tokens: Option<String>,
}

/// Why a request for a session failed.
pub(in crate::routes) struct Refused(pub(in crate::routes) Failure);

/// A session that a cookie has proven.
struct Resumed {
    person: Person,
    /// With the renewed token.
    proof: Proof,
    done: OperationReply,
}

/// Returns the browser's user, and renews the session.
pub(super) async fn renew(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    headers: HeaderMap,
) -> Result<Response, Refused> {
    let cookies = Cookies::read(&headers);
    let find = async {
        if cookies.is_empty() {
            return Ok(None);
        }
        enter(&web, &cookies).await.map(Some)
    };
    let (found, registration) = tokio::join!(find, registration(&web));
    let mut body = json!({ "registration": registration, "reason": Reason::InvalidSession.as_str() });
    let (chat, forget) = match found? {
        None => (timeout(GLANCE, chat_id(&web)).await.ok().and_then(Result::ok), HeaderMap::new()),
        Some((own, Some(Resumed { proof, done, .. }))) => {
            return Ok(welcome(&web, visitor, &own, &proof, &done, registration));
        }
        Some((own, None)) => match expired_sign_on(&web, cookies.of(&own.chat)) {
            // The cookie stays, because it names the session that a renewal continues.
            Some(session) => {
                body["sign_on"] = session;
                (Some(own.chat), HeaderMap::new())
            }
            None => (Some(own.chat.clone()), own.forget()),
        },
    };
    if let Some(chat) = chat {
        body["chat"] = chat.into();
        let (passwords_off, greeting) = tokio::join!(are_passwords_off(&web), greeting::ask(&web, None));
        if passwords_off {
            body["passwords_off"] = true.into();
        }
        if greeting.resets {
            body["resets"] = true.into();
        }
        if greeting.empty {
            body["empty"] = true.into();
        }
    }
    Ok((StatusCode::UNAUTHORIZED, forget, Json(body)).into_response())
}

/// Describes a session that the chat refuses, if the provider can renew it.
fn expired_sign_on(web: &Web, proof: Option<&Proof>) -> Option<Value> {
    SignOnSession::of(&proof?.token).filter(|_| web.oidc.is_some())?.describe_expired(wall_time())
}

/// Logs a user in with a password, or registers a new user.
pub(super) async fn begin(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    headers: HeaderMap,
    Json(login): Json<Login>,
) -> Result<Response, Refused> {
    let Login { user, password, register, invitation, code, request_id } = login;
    if register && invitation.is_none() && !web.registration.is_open(&web.people).await.map_err(Refused)? {
        return Err(Refused::by("login", Reason::InvitationRequired));
    }
    let register = register || invitation.is_some();
    if register {
        check_new_password(&user, password.reveal()).map_err(|why| Refused::by("login", why.into()))?;
    }
    let cookies = Cookies::read(&headers);
    // Checked first, because an invitation that resets a password ends that session.
    let is_older_valid = resume(&web, cookies.of_older_gateway(), cookies.device).await?.is_some();
    let id = page_id(&request_id);
    let done = if code.is_some() {
        let request = Request {
            password: Some(password),
            invitation,
            register,
            code,
            request_id: Some(id.to_string()),
            extras: from_page(cookies.device),
            ..Request::new(Body::Write(operation::Login::default().into()))
        };
        call(&web, &user, request).await?
    } else {
        let ask =
            Ask::Login { user: user.clone(), saved: None, password: Some(password), invitation, register };
        settle(&mut web.people.join(false), id, ask, from_page(cookies.device)).await?
    };
    let proof =
        Proof { user: done.user.clone().unwrap_or(user), token: done.session.clone().unwrap_or_default() };
    let own = cookies.own(done.cluster.clone().ok_or_else(Refused::unavailable)?, is_older_valid);
    Ok(welcome(&web, visitor, &own, &proof, &done, registration(&web).await))
}

/// Changes the user's password. This ends the user's other sessions.
pub(super) async fn change(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    headers: HeaderMap,
    Json(Change { password, current, code, keep_tokens }): Json<Change>,
) -> Result<Response, Refused> {
    let cookies = Cookies::read(&headers);
    let (own, resumed) = enter(&web, &cookies).await?;
    let Proof { user, token } = resumed.ok_or_else(Refused::no_session)?.proof;
    let current = current.ok_or_else(|| Refused::by("password", Reason::PasswordRequired))?;
    check_new_password(&user, password.reveal()).map_err(|why| Refused::by("password", why.into()))?;
    check_password(&web, &user, &current, user_agent::extras(&headers)).await?;
    let request = Request {
        session: Some(token),
        password: Some(current),
        new: Some(password),
        code,
        extras: RequestExtras { keep_tokens, ..from_page(cookies.device) },
        ..Request::new(Body::Write(SetPassword::default().into()))
    };
    let done = call(&web, &user, request).await?;
    let proof = Proof { user, token: done.session.clone().unwrap_or_default() };
    Ok(welcome(&web, visitor, &own, &proof, &done, registration(&web).await))
}

/// Checks a password by logging in, since the request `password` ignores it if the account has none.
async fn check_password(
    web: &Web,
    user: &str,
    password: &Secret,
    extras: RequestExtras,
) -> Result<(), Refused> {
    let password = Some(password.clone());
    let ask = Ask::Login { user: user.to_owned(), saved: None, password, invitation: None, register: false };
    let mut person = web.people.join(false);
    match settle(&mut person, RequestId::random(), ask, extras).await {
        Ok(_) => {
            // If the change fails, this session would be listed as a device that nobody has.
            let logout = settle(&mut person, RequestId::random(), Logout::default().into(), extras);
            drop(timeout(GLANCE, logout).await);
            Ok(())
        }
        Err(Refused(why)) if why.reason != Refusal::CodeRequired.into() => Err(Refused(why)),
        // Only a right password is asked for a code.
        Err(_) => Ok(()),
    }
}

/// The id of a request for a page's session. The browser's id is hashed, since it may be any text.
fn page_id(id: &str) -> RequestId {
    let mut id = blake3::hash(id.as_bytes()).to_string();
    id.truncate(REQUEST_ID_BYTES);
    RequestId::from(id.as_str())
}

fn from_page(device: DeviceLabel) -> RequestExtras {
    RequestExtras { from_page: true, device, ..RequestExtras::default() }
}

/// Ends the session.
pub(super) async fn end(
    State(web): State<Web>,
    Query(Which { all, keep_tokens }): Query<Which>,
    headers: HeaderMap,
) -> Result<Response, Refused> {
    let cookies = Cookies::read(&headers);
    if cookies.is_empty() {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    let (own, resumed) = enter(&web, &cookies).await?;
    if let Some(Resumed { mut person, .. }) = resumed {
        let logout = Logout { all: all.is_some(), session_id: 0 };
        let extras = RequestExtras { keep_tokens: keep_tokens.is_some(), ..RequestExtras::default() };
        match settle(&mut person, RequestId::random(), logout.into(), extras).await {
            Err(Refused(why)) if why.reason != Reason::InvalidSession => return Err(Refused(why)),
            // The session has ended, now or just before.
            _ => {}
        }
    }
    Ok((StatusCode::NO_CONTENT, own.forget()).into_response())
}

/// Returns the proof that a WebSocket logs in with. Asks the chat only if the cookies differ.
pub(in crate::routes) async fn proof(web: &Web, cookies: &Cookies) -> Result<Proof, Refused> {
    match cookies.only() {
        Some(proof) => Ok(proof.clone()),
        None if cookies.is_empty() => Err(Refused::no_session()),
        None => enter(web, cookies).await?.1.map(|resumed| resumed.proof).ok_or_else(Refused::no_session),
    }
}

/// Returns this chat's cookies, and the proof of its session if that is valid.
pub(super) async fn present(web: &Web, cookies: &Cookies) -> Result<(OwnCookies, Option<Proof>), Failure> {
    let (own, resumed) = enter(web, cookies).await.map_err(|Refused(why)| why)?;
    Ok((own, resumed.map(|resumed| resumed.proof)))
}

/// Finds this chat's cookies, and resumes the session that they prove.
async fn enter(web: &Web, cookies: &Cookies) -> Result<(OwnCookies, Option<Resumed>), Refused> {
    let chat = chat_id(web).await?;
    // This gateway writes both cookies alike. So if an older one has changed its cookie, that is the later login.
    if let Some(resumed) = resume(web, cookies.of_older_gateway(), cookies.device).await? {
        return Ok((cookies.own(chat, true), Some(resumed)));
    }
    let resumed = resume(web, cookies.of(&chat), cookies.device).await?;
    Ok((cookies.own(chat, false), resumed))
}

/// Returns `None` if there is no proof, or if this chat does not accept it.
async fn resume(web: &Web, proof: Option<&Proof>, device: DeviceLabel) -> Result<Option<Resumed>, Refused> {
    let Some(mut proof) = proof.cloned() else { return Ok(None) };
    let mut person = web.people.join(false);
    match settle(&mut person, RequestId::random(), proof.ask(Saved::default()), from_page(device)).await {
        Ok(done) => {
            proof.token = done.session.clone().unwrap_or(proof.token);
            Ok(Some(Resumed { person, proof, done }))
        }
        Err(Refused(why)) if why.reason.is_worth_a_retry() => Err(Refused(why)),
        // The servidor refuses a name without a valid session as taken, which means here that the session is invalid.
        Err(_) => Ok(None),
    }
}

/// Asks each time, because a restore from a backup changes the id while the gateway runs.
async fn chat_id(web: &Web) -> Result<String, Refused> {
    match answer(&mut web.people.join(false), RequestId::random(), Ask::Status, RequestExtras::default())
        .await?
    {
        Answer::Status(status) if !status.cluster.is_empty() => Ok(status.cluster),
        _ => Err(Refused::unavailable()),
    }
}

/// This only arranges the login form, so a chat that is too slow to answer counts as having passwords.
async fn are_passwords_off(web: &Web) -> bool {
    let request = Request::new(Body::Read(LoginRules::default().into()));
    let answer = timeout(GLANCE, web.people.call(request)).await.map(|reply| reply.answer);
    matches!(answer, Ok(Ok(Answer::Read(QueryReply::LoginRules(rules)))) if rules.off)
}

/// This only arranges the page, so a chat that is too slow to answer counts as needing invitations.
async fn registration(web: &Web) -> &'static str {
    match timeout(GLANCE, web.registration.is_open(&web.people)).await {
        Ok(Ok(true)) => "open",
        _ => "invite",
    }
}

impl Proof {
    /// Returns the request that resumes this session at `positions`.
    pub(in crate::routes) fn ask(&self, positions: Saved) -> Ask {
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

/// Sends a write that an [`Ask`] cannot express.
async fn call(web: &Web, user: &str, request: Request) -> Result<OperationReply, Refused> {
    let request = check::takes(NameKind::User, user)
        .map_err(invalid)
        .and_then(|author| validate(&Request { author: Some(author), ..request }))
        .map_err(|refused| Refused(refused.failure))?;
    match web.people.call(request).await.answer.map_err(Refused)? {
        Answer::Done(_, done) => Ok(done),
        _ => Err(Refused::unavailable()),
    }
}

async fn settle(
    person: &mut Person,
    id: RequestId,
    ask: Ask,
    extras: RequestExtras,
) -> Result<OperationReply, Refused> {
    match answer(person, id, ask, extras).await? {
        Answer::Done(_, done) => Ok(done),
        _ => Err(Refused::unavailable()),
    }
}

async fn answer(
    person: &mut Person,
    id: RequestId,
    ask: Ask,
    extras: RequestExtras,
) -> Result<Answer, Refused> {
    match person.settle(id, ask, extras).await.ok_or_else(Refused::unavailable)?.outcome {
        RequestOutcome::Stored(answer) => Ok(answer),
        RequestOutcome::Refused(why) | RequestOutcome::Unknown(why) | RequestOutcome::Failed(why) => {
            Err(Refused(why))
        }
    }
}

fn welcome(
    web: &Web,
    visitor: Visitor,
    own: &OwnCookies,
    proof: &Proof,
    done: &OperationReply,
    registration: &str,
) -> Response {
    let mut body = json!({
        "user": proof.user, "admin": done.admin, "guest": done.guest, "second_factor_required": done.second_factor_required,
        "registration": registration, "chat": own.chat,
    });
    add_ended_tokens(&mut body, done);
    // A name can pass to another person, who must not get the drafts that a browser has kept under it.
    if let Some(account) = SessionClaims::claimed_user(&proof.token) {
        body["account"] = account.into();
    }
    if let Some((provider, session)) = web.oidc.as_ref().zip(SignOnSession::of(&proof.token)) {
        body["sign_on"] = session.describe(provider.session_age(), wall_time());
    }
    if let Some(url) = &web.call_url {
        body["call_url"] = url.template().into();
    }
    if let Some(calls) = &web.calls {
        body["calls"] = json!(calls.offer);
    }
    // The command may name folders of the machine. Members get it only in a chat without a proxy, which is usually a trial.
    let may_know = done.admin || (!done.guest && web.exposure.proxy_hops.is_none());
    if let Some(command) = web.share_command.as_deref().filter(|_| may_know) {
        body["share_command"] = command.into();
    }
    if web.exposure.limits_names() {
        body["allowed_names"] = web.allowed_names.list().into();
    }
    (own.store(proof, visitor.is_secure), Json(body)).into_response()
}

impl Refused {
    fn by(service: &str, reason: Reason) -> Self {
        Self(Failure::new(Service::parse(service), reason))
    }

    fn unavailable() -> Self {
        Self(Failure::new(None, Reason::Unavailable))
    }

    fn no_session() -> Self {
        Self::by("login", Reason::InvalidSession)
    }
}

impl IntoResponse for Refused {
    fn into_response(self) -> Response {
        let status = match self.0.reason {
            Reason::InvalidSession
            | Reason::WrongPassword
            | Reason::Refused(Refusal::CodeRequired | Refusal::WrongCode | Refusal::CodeUsed) => {
                StatusCode::UNAUTHORIZED
            }
            Reason::RateLimited | Reason::Refused(Refusal::TooManyCodes) => StatusCode::TOO_MANY_REQUESTS,
            Reason::Refused(Refusal::ReadOnlyToken) => StatusCode::FORBIDDEN,
            reason if reason.is_worth_a_retry() => StatusCode::SERVICE_UNAVAILABLE,
            _ => StatusCode::BAD_REQUEST,
        };
        (status, Json(Value::Object(json::failure_keys(&self.0)))).into_response()
    }
}
