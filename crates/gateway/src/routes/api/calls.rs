//! `POST /api/v1/SERVICE`: one request to the chat, and its reply.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use axum::Json;
use axum::http::HeaderMap;
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use papo_client::query::{Audience, Query};
use papo_client::{Answer, Expectation, Failure, Operation, Reason, Refusal, Service};
use papo_protocol::HOOK_PREFIX;
use papo_protocol::wire::json::{self, Bounds};
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Request, RequestExtras};
use papo_protocol::wire::text;
use serde_json::{Map, Value};

pub(in crate::routes) use super::sending::add_url;
use super::sending::{self, Attempt};
use super::{files, search_order, warnings};
use crate::admission::body::decoding;
use crate::admission::visit::{Visit, Visitor};
use crate::feed::people::People;
use crate::routes::credentials::{add_ended_tokens, bearer, owner, prove, succeeded};
use crate::routes::language::Language;
use crate::routes::login::second_factor;
use crate::routes::posting::Additions;
use crate::routes::refused::Refused;
use crate::routes::{Web, user_agent};

const IDEMPOTENCY_KEY: &str = "idempotency-key";
pub(in crate::routes) const LOGIN: &str = "login";

/// The services that people can request, by name. Those of operators, servidores and gateways are missing.
pub(super) static OFFERED: LazyLock<BTreeMap<&str, Service>> = LazyLock::new(|| {
    Service::all()
        .filter(|service| service.is_for_people())
        .map(|service| (service.as_str(), service))
        .collect()
});

pub(in crate::routes) fn offered(name: &str) -> Option<Service> {
    OFFERED.get(name).copied()
}

/// The service that answers a request. Over HTTP, `audit` has the defaults of `audit_trail`.
fn answering(service: Service, keys: &Map<String, Value>) -> Service {
    let other = match service.as_str() {
        "audit" => offered("audit_trail"),
        _ if search_order::is_ranked(service, keys) => offered(search_order::RANKED),
        _ => None,
    };
    other.unwrap_or(service)
}

pub(super) async fn answer(
    web: &Web,
    visitor: Visitor,
    service: Service,
    head: &Parts,
    body: &[u8],
) -> Result<Response, Refused> {
    let headers = &head.headers;
    let given = keys(body);
    let is_plain = given.as_ref().is_ok_and(|given| warnings::is_plain_message(service, given));
    let data = given.and_then(|given| data_of(headers, given));
    let has_password = |data: &Map<_, _>| data.get("password").is_some_and(|it: &Value| !it.is_null());
    let has_id = data.as_ref().is_ok_and(|data| data.get("request_id").is_some_and(Value::is_string));
    let reply = if service.as_str() == LOGIN && data.as_ref().map_or(true, has_password) {
        web.limits.admit_login(visitor.home)?;
        let data = data?;
        let extras = session_extras(headers, &data);
        Box::pin(log_in(web, service, data, extras)).await
    } else {
        let bearer = bearer(headers).map_err(|refused| match service.as_str() {
            LOGIN => Refused::new(
                Reason::PasswordRequired,
                "A login needs `user` and `password`, or a bearer.",
                "Um login pede `user` e `password`, ou um token.",
            ),
            _ => refused,
        })?;
        web.limits.admit_call(visitor.home, bearer)?;
        let data = data?;
        let (extras, additions) = (session_extras(headers, &data), Additions::of(&data));
        let mut attempt = Attempt::new(answering(service, &data), data, bearer)?;
        let request = &attempt.request;
        warnings::refuse_unknown(head, body, request)?;
        // Hashing a password costs as much as a login, and a code can be guessed like one.
        if request.new.is_some() || request.password.is_some() || request.code.is_some() {
            web.limits.admit_login(visitor.home)?;
        }
        let concerns_sessions =
            |operation: &Operation| operation.facts().gives_a_session || operation.ends_tokens();
        let sent = if request.body.operation().is_some_and(concerns_sessions) {
            Box::pin(call(&web.people, Request { extras, ..request.clone() }, bearer)).await
        } else {
            attempt.send(web, bearer, &additions).await
        };
        match sent {
            Err(refused) => Err(Box::pin(files::name_limit(web, bearer, refused)).await),
            Ok(reply) => Ok((attempt.request, reply)),
        }
    };
    match reply {
        Ok((request, reply)) => {
            let mut answer = json::reply(&reply);
            let root = Visit::new(web.exposure, headers, &head.uri).root();
            add_url(&mut answer, &root);
            if let Ok(Answer::Done(_, done)) = &reply.answer {
                add_ended_tokens(&mut answer, done);
            }
            second_factor::add_host(&mut answer, &root);
            if is_plain {
                warnings::add_of_query(&mut answer, head, &[]);
            } else {
                // Parsed again, because the keys may be far larger than the body, and a request can wait for seconds.
                warnings::add(&mut answer, head, &keys(body)?, Some(&request));
            }
            Ok(Json(answer).into_response())
        }
        Err(refused)
            if refused.failure.reason == Reason::Unknown && has_id && !refused.failure.is_read_only() =>
        {
            Err(Refused::new(
                Reason::Unknown,
                "It is unknown whether the request took effect. Repeat it with the same Idempotency-Key.",
                "Não se sabe se o pedido teve efeito. Repita-o com a mesma Idempotency-Key.",
            ))
        }
        Err(refused)
            if service.as_str() == "delete_messages"
                && refused.failure.reason == Refusal::NoSuchUser.into() =>
        {
            let language = Language::of(headers);
            let warning = language.pick(
                "The messages of a deleted account cannot be deleted together. Send `delete_messages` before `forget`.",
                "As mensagens de uma conta apagada não podem ser apagadas de uma vez. Envie `delete_messages` antes de `forget`.",
            );
            Ok(refused.respond_with(language, &[("warnings", [warning].into())]))
        }
        Err(refused) => Err(refused),
    }
}

/// Returns the service that has answered a read, and the API's answer, for a route that has admitted the request itself.
pub(in crate::routes) async fn read(
    people: &People,
    service: Service,
    head: &Parts,
    keys: &Map<String, Value>,
) -> Result<(Service, Value), Refused> {
    let bearer = bearer(&head.headers)?;
    let service = answering(service, keys);
    let request = request(service, keys.clone(), bearer)?;
    let mut answer = json::reply(&call(people, request.clone(), bearer).await?);
    warnings::add(&mut answer, head, keys, Some(&request));
    Ok((service, answer))
}

/// Returns the keys of a request, with its id, and without any session.
pub(in crate::routes) fn data(headers: &HeaderMap, body: &[u8]) -> Result<Map<String, Value>, Refused> {
    data_of(headers, keys(body)?)
}

fn data_of(headers: &HeaderMap, mut data: Map<String, Value>) -> Result<Map<String, Value>, Refused> {
    data.remove("session");
    if let Some(id) = idempotency_key(headers)? {
        data.insert("request_id".to_owned(), id.into());
    }
    Ok(data)
}

/// Returns the keys of a body as they were given.
pub(in crate::routes) fn keys(body: &[u8]) -> Result<Map<String, Value>, Refused> {
    // Windows' editors and PowerShell begin files with a byte order mark.
    Ok(match body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body).trim_ascii_end() {
        [] => Map::new(),
        // As a `Value`, because the errors of other types would quote the body.
        body => match decoding(|| Bounds::REQUEST.parse(body))? {
            Ok(Value::Object(data)) => data,
            Ok(_) => {
                let english = "The body must be a JSON object.";
                return Err(Refused::new(Reason::BadRequest, english, "O corpo deve ser um objeto JSON."));
            }
            Err(error) if error.is_data() => {
                let most = Bounds::REQUEST.values;
                return Err(Refused::new(
                    Reason::BadRequest,
                    format!("The body has too many values: the limit is {most}."),
                    format!("O corpo tem valores demais: o máximo é {most}."),
                ));
            }
            Err(error) => {
                let (line, column) = (error.line(), error.column());
                return Err(Refused::new(
                    Reason::BadRequest,
                    format!("The body is not valid JSON: {error}."),
                    format!("O corpo não é JSON válido: há um erro na linha {line}, coluna {column}."),
                ));
            }
        },
    })
}

/// Returns the request id that the client has chosen in the header, if any.
pub(in crate::routes) fn idempotency_key(headers: &HeaderMap) -> Result<Option<String>, Refused> {
    headers.get(IDEMPOTENCY_KEY).map(|key| request_id(key.as_bytes())).transpose()
}

/// The header's standard puts the key in quotes, but most clients do not. A key that cannot be an id is hashed, never cut.
fn request_id(key: &[u8]) -> Result<String, Refused> {
    let key = key.strip_prefix(b"\"").and_then(|key| key.strip_suffix(b"\"")).unwrap_or(key);
    match str::from_utf8(key) {
        Ok("") => {
            let english = "The header Idempotency-Key is empty.";
            Err(Refused::new(Reason::BadRequest, english, "O cabeçalho Idempotency-Key está vazio."))
        }
        Ok(key) if text::is_request_id(key) => Ok(key.to_owned()),
        _ => Ok(blake3::hash(key).to_string()),
    }
}

pub(super) fn takes_present_password(service: Service) -> bool {
    ["password", "drop_password", "enable_second_factor", "disable_second_factor", "request_email"]
        .contains(&service.as_str())
}

/// Returns a request whose only proof is the bearer.
pub(in crate::routes) fn request(
    service: Service,
    data: Map<String, Value>,
    bearer: &str,
) -> Result<Request, Refused> {
    match checked_request(service, data, bearer)? {
        (request, None) => Ok(request),
        (_, Some(_)) => Err(Failure::new(service, Refusal::BadExpectation.into()).into()),
    }
}

/// The same for a route that passes `expect` on.
pub(super) fn checked_request(
    service: Service,
    mut data: Map<String, Value>,
    bearer: &str,
) -> Result<(Request, Option<Expectation>), Refused> {
    data.insert("session".to_owned(), bearer.into());
    let request = decoding(|| json::request(service, &data))??;
    if request.body.needs_trust() {
        return Err(Failure::new(service, Refusal::Denied.into()).into());
    }
    let sets_password = matches!(request.body, Body::Write(Operation::SetPassword(_)));
    let new = request.new.filter(|_| sets_password);
    // Here the password is needed besides the session, and does not replace it.
    let password = request.password.filter(|_| takes_present_password(service));
    // Servidores treat a request without `register` as if registration were closed, and then administrators may not invite.
    let register = !matches!(request.body, Body::Write(Operation::Login(_) | Operation::SetPassword(_)));
    let invitation = request.invitation.filter(|_| takes_link(service));
    // The gateway decides the extras itself. Without `asked_as`, a read goes under the name for which 0.5.0 too answers with all keys.
    let (expect, extras) = (request.extras.expect, RequestExtras::default());
    Ok((Request { password, invitation, register, new, extras, ..request }, expect))
}

/// Whether somebody with a session gives this service the code of a link.
fn takes_link(service: Service) -> bool {
    matches!(service.as_str(), "accept_invitation" | "setup" | "confirm_email")
}

/// What goes with a request that gives or ends sessions.
fn session_extras(headers: &HeaderMap, data: &Map<String, Value>) -> RequestExtras {
    let mut extras = user_agent::extras(headers);
    extras.keep_tokens = data.get("keep_tokens") == Some(&Value::Bool(true));
    extras
}

/// Logs in with a password. A bearer is ignored: it may be the expired session that this login replaces.
async fn log_in(
    web: &Web,
    service: Service,
    data: Map<String, Value>,
    extras: RequestExtras,
) -> Result<(Request, Reply), Refused> {
    let mut request = Request { extras, ..decoding(|| json::request(service, &data))?? };
    if request.register && request.invitation.is_none() && !web.registration.is_open(&web.people).await? {
        if data.get("register") == Some(&Value::Bool(true)) {
            return Err(Failure::new(service, Reason::InvitationRequired).into());
        }
        request.register = false;
    }
    // The parsed keys may be far larger than the body, and a login can wait for seconds.
    drop(data);
    succeeded(web.people.call(request.clone()).await).map(|reply| (request, reply))
}

pub(in crate::routes) async fn call(
    people: &People,
    request: Request,
    bearer: &str,
) -> Result<Reply, Refused> {
    let (names_author, conversation) = (request.author.is_some(), sending::conversation(&request));
    match call_proven(people, request, bearer).await {
        // Servidores do not tell an invalid session from that of somebody else.
        Err(refused) if names_author && refused.failure.reason == Reason::InvalidSession => {
            prove(people, bearer, None).await?;
            Err(Refused::new(
                Refusal::Denied.into(),
                "The body names another author than the bearer. Leave out `user`, `src` or `by`.",
                "O corpo indica outro autor que não o dono do token. Omita `user`, `src` ou `by`.",
            ))
        }
        Ok(mut reply) => {
            // A servidor names no link if this repeats a request of long ago. A hook may not read it.
            if let (Ok(Answer::Done(_, done)), Some(of)) = (&mut reply.answer, conversation)
                && done.link.is_none()
                && !bearer.starts_with(HOOK_PREFIX)
            {
                done.link = sending::stored(people, bearer, of, reply.index).await.map(|it| it.link());
            }
            Ok(reply)
        }
        refused => refused,
    }
}

/// Sends a request. The bearer is checked separately only where a servidor might not demand it.
async fn call_proven(people: &People, mut request: Request, bearer: &str) -> Result<Reply, Refused> {
    let reply = match &request.body {
        Body::Write(Operation::Login(_) | Operation::SetPassword(_)) => {
            prove_before_setup(people, bearer, &request).await?;
            // A retry finds the session ended, and needs the name to see that the new password is set.
            if request.new.is_some() && request.author.is_none() {
                request.author = owner(people, bearer).await?;
            }
            people.call(request).await
        }
        Body::Features | Body::Write(Operation::EnableSecondFactor(_)) => {
            prove_before_setup(people, bearer, &request).await?;
            people.call(request).await
        }
        Body::Write(_) | Body::Invitation { .. } => people.call(request).await,
        // Servidores check its session themselves, and no other proof could be had without a majority.
        Body::Read(Query::ClusterHealth(_)) => people.call(request).await,
        // Without keys, servidores cannot tell a gateway from an operator's tool.
        Body::Read(query) if query.facts().audience == Audience::Backups => {
            return Err(Failure::new(request.service(), Refusal::Denied.into()).into());
        }
        Body::Read(query) if query.facts().audience == Audience::Authenticated => people.call(request).await,
        _ => {
            let (proof, reply) =
                tokio::join!(prove(people, bearer, request.author.clone()), people.call(request));
            proof?;
            reply
        }
    };
    succeeded(reply)
}

/// Like [`prove`], but also accepts the session of somebody who has yet to turn on the second factor that the chat requires.
async fn prove_before_setup(people: &People, bearer: &str, request: &Request) -> Result<(), Refused> {
    match prove(people, bearer, request.author.clone()).await {
        Err(refused) if refused.failure.reason != Refusal::SecondFactorRequired.into() => Err(refused),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn only_the_services_of_people_are_offered() {
        let mut missing: Vec<_> =
            Service::all().map(Service::as_str).filter(|it| offered(it).is_none()).collect();
        missing.sort_unstable();
        assert_eq!(
            missing,
            [
                "accept_clock",
                "add_preview",
                "chunk",
                "declare",
                "download",
                "export",
                "forgot_password",
                "greeting",
                "import",
                "inspect_team",
                "make_public",
                "report",
                "restore",
                "retire_archive",
                "save_markers",
                "setup_link",
                "sso_claims",
                "sso_dismiss",
                "sso_email",
                "sso_groups",
                "sso_login",
                "status",
                "stop_mail",
                "takeout"
            ]
        );
    }

    #[test]
    fn every_key_becomes_an_id_of_its_own() {
        let id = |key: &str| request_id(key.as_bytes()).ok();
        assert_eq!([id("a-1"), id("\"a-1\"")], [Some("a-1".to_owned()), Some("a-1".to_owned())]);
        assert_eq!([id(""), id("\"\"")], [None, None]);
        let long = "k".repeat(200);
        assert_ne!(id(&format!("{long}1")), id(&format!("{long}2")));
    }

    fn json() -> impl Strategy<Value = String> {
        let key = "user|src|by|session|password|code|new|invitation|register|channel|message|dst|target|seen|request_id";
        let value = r#""ana"|""|"\\ud800"|"\\u0000"|-1|7|1e99|0.5|null|true|\[\[\]\]|\{\}|\[|"#;
        proptest::string::string_regex(&format!(r#"\{{("({key})":({value}),){{0,6}}"x":1\}}"#)).unwrap()
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn any_key_is_a_valid_id(key in prop::collection::vec(any::<u8>(), 3..100)) {
            prop_assert!(text::is_request_id(&request_id(&key).unwrap()));
        }

        #[test]
        fn no_body_replaces_the_bearer(body in json()) {
            for service in OFFERED.values() {
                match data(&HeaderMap::new(), body.as_bytes()).and_then(|data| request(*service, data, "mine")) {
                    Ok(request) => {
                        prop_assert_eq!(request.session.as_deref(), Some("mine"));
                        prop_assert!(request.password.is_none() || takes_present_password(*service));
                        prop_assert!(request.invitation.is_none() || takes_link(*service));
                    }
                    Err(refused) => prop_assert_eq!(refused.failure.reason, Reason::BadRequest),
                }
            }
        }
    }
}
